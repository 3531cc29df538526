import { declaredName } from '../../../common/model/instance-name.ts';
import { programOf } from '../../programs/registry.ts';
import { type Scenario, withBranchCode } from '../scenario.ts';
import type { ProcessSpec } from '../setup.ts';

export interface InstanceCounts {
  /** The minimum number of processes that do the same work. Extra instances are added to reach it. */
  readonly processes: number;
  /** The number of instances of some processes, in place of `processes`. */
  readonly instances?: ReadonlyMap<string, number> | undefined;
}

/** Groups the processes that are instances of one program. Different code is a different program. */
export function groupInstances(processes: readonly ProcessSpec[]): ProcessSpec[][] {
  const groups = new Map<string, ProcessSpec[]>();
  for (const spec of processes) {
    const { program, database, consumer, topic, programOptions } = spec;
    const code = programOptions.code?.trim();
    const key = JSON.stringify([program, database, consumer?.group, topic, code, spec.module?.name]);
    groups.set(key, [...(groups.get(key) ?? []), spec]);
  }
  return [...groups.values()];
}

/** Whether `processes` applies to the program. A built-in service always runs once. */
export function isScalable(spec: ProcessSpec): boolean {
  if (spec.module) return true;
  return !programOf(spec).request || spec.programOptions.code !== undefined;
}

/** Names the extra instances that share the work of `spec`. Only the first process with that work is cloned. */
export function nameExtraInstances(
  spec: ProcessSpec,
  base: InstanceCounts & { readonly scenario: Scenario; readonly branch: string | null },
): string[] {
  const { scenario, instances } = base;
  const { processes, actors } = withBranchCode(
    scenario,
    scenario.branches.find(({ name }) => name === base.branch),
  );
  // A branch can give the instances of one process different code, so several programs may share a name prefix.
  const takenNames = new Set(
    [...processes, ...actors].flatMap((participant) => [participant.name, declaredName(participant)]),
  );
  for (const [first, ...peers] of groupInstances(processes)) {
    if (!first) continue;
    const prefix = declaredName(first);
    const count = instances?.get(prefix) ?? (isScalable(first) ? base.processes : 1);
    const names: string[] = [];
    for (let number = 2; 1 + peers.length + names.length < count; number++) {
      const name = `${prefix}-${number}`;
      if (!takenNames.has(name)) names.push(name);
      takenNames.add(name);
    }
    if (first.name === spec.name) return names;
  }
  return [];
}
