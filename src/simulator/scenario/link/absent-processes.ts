import type { ParsedScenario } from '../grammar/scenario.ts';
import type { BranchSpec } from '../scenario.ts';
import type { ProcessSpec } from '../setup.ts';

/** Marks the processes that some branch first names with `start`, unless their key `running` says otherwise. */
export function markAbsentProcesses(
  processes: readonly ProcessSpec[],
  branches: readonly BranchSpec[],
  parsed: ParsedScenario,
): ProcessSpec[] {
  const allBranches = branches.flatMap((branch) => [branch, ...(branch.byVariant?.values() ?? [])]);
  const absent = new Set(allBranches.flatMap(listFirstStarted));
  for (const { name, value } of parsed.processes ?? []) {
    if (value.running?.value === true) absent.delete(name.value);
    if (value.running?.value === false) absent.add(name.value);
  }
  return processes.map((spec) => (absent.has(spec.name) ? { ...spec, isAbsent: true } : spec));
}

function listFirstStarted({ steps }: BranchSpec): string[] {
  const isFirstStarted = new Map<string, boolean>();
  for (const step of steps)
    if ('actor' in step && !isFirstStarted.has(step.actor)) isFirstStarted.set(step.actor, step.action === 'start');
  return [...isFirstStarted].flatMap(([name, isStarted]) => (isStarted ? name : []));
}
