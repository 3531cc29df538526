import type { ProgramVariant } from '../../programs/program.ts';
import type { Scenario } from '../../scenario/scenario.ts';
import { defaultVariantName } from '../../scenario/variants.ts';
import { processVariant } from './variant.ts';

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

/** Whether `override` changes neither a process's variant nor the steps. */
export function runsDefaultVariants({ processes, variants }: Scenario, override: string | null): boolean {
  if (variants?.some(({ name }) => name === override)) return false;
  return processes.every(
    (spec) => processVariant(spec, override ?? undefined).variant.name === processVariant(spec, undefined).variant.name,
  );
}
