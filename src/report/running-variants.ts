import { variantOf } from '../engine/participants/variant.js';
import type { ProgramVariant } from '../programs/program.js';
import type { Scenario } from '../scenario/scenario.js';

export interface RunningVariant {
  readonly program: string;
  readonly variant: ProgramVariant;
  readonly processes: string[];
}

/** Each variant that runs, with its processes; `override` replaces those of the scenario. */
export function runningVariants({ processes }: Scenario, override: string | null): RunningVariant[] {
  const running = new Map<ProgramVariant, RunningVariant>();
  for (const spec of processes) {
    const { variant } = variantOf(spec, override ?? undefined);
    const entry = running.get(variant) ?? { program: spec.program, variant, processes: [] };
    entry.processes.push(spec.name);
    running.set(variant, entry);
  }
  return [...running.values()];
}

/** Whether the scenario says what comes of a variant. */
export function isAnnounced({ processes, branches }: Scenario, variant: string): boolean {
  if (processes.some((process) => process.variant === variant)) return true;
  return branches.some(({ end }) => Object.hasOwn(end.violates?.byVariant ?? {}, variant));
}

/** The processes that `override` gives another variant than the scenario does. */
export function changedProcesses({ processes }: Scenario, override: string | null): ReadonlySet<string> {
  const changed = processes.filter(
    (spec) => variantOf(spec, override ?? undefined).variant.name !== variantOf(spec, undefined).variant.name,
  );
  return new Set(changed.map(({ name }) => name));
}
