import type { ProgramVariant } from '../../programs/program.js';
import type { Scenario } from '../../scenario/scenario.js';
import { defaultVariantName } from '../../scenario/variants.js';
import { processVariant } from './variant.js';

export interface RunningVariant {
  readonly program: string;
  readonly variant: ProgramVariant;
  readonly processes: string[];
}

/** Groups the processes by the variant they run. `override` is the value of `--variant`. */
export function runningVariants({ processes }: Scenario, override: string | null): RunningVariant[] {
  const running = new Map<ProgramVariant, RunningVariant>();
  for (const spec of processes) {
    const { variant } = processVariant(spec, override ?? undefined);
    const entry = running.get(variant) ?? { program: spec.program, variant, processes: [] };
    entry.processes.push(spec.name);
    running.set(variant, entry);
  }
  return [...running.values()];
}

/** Whether the scenario runs this variant by default or lists it under `violates`. */
export function hasExpectationsFor({ processes, branches }: Scenario, variant: string): boolean {
  if (variant === defaultVariantName || processes.some((process) => process.variant === variant)) return true;
  return branches.some(({ end }) => Object.hasOwn(end.violates?.byVariant ?? {}, variant));
}

/** The names of the processes whose variant `override` changes. */
export function overriddenProcesses({ processes }: Scenario, override: string | null): ReadonlySet<string> {
  const changed = processes.filter(
    (spec) => processVariant(spec, override ?? undefined).variant.name !== processVariant(spec, undefined).variant.name,
  );
  return new Set(changed.map(({ name }) => name));
}

/** Whether `override` is a variant that the scenario defines, with different steps. */
export function isScenarioVariant({ variants }: Scenario, override: string | null): boolean {
  return variants?.some(({ name }) => name === override) === true;
}

export function runsDefaultVariants(scenario: Scenario, override: string | null): boolean {
  return overriddenProcesses(scenario, override).size === 0 && !isScenarioVariant(scenario, override);
}
