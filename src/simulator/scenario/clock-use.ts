// A conservative analysis of what can depend on the clock. A false positive only costs time.
import { mayReadClock } from '../../servers/postgres/sql/traits.ts';
import { usesAutoCommit } from './consumer-defaults.ts';
import type { BranchSpec, Scenario } from './scenario.ts';
import type { ActorSpec, ProcessSpec } from './setup.ts';

/** Built-in relays and services compare and store timestamps themselves, and a module may. */
export function hasBuiltInClock({ consumer, programOptions, module }: ProcessSpec): boolean {
  return module !== undefined || (!consumer && programOptions.code === undefined);
}

/** Whether the SQL that the author wrote may read the clock. */
export function sqlMayReadClock(scenario: Scenario, branch: BranchSpec): boolean {
  return listSql(scenario, branch).some(mayReadClock);
}

const intervalPattern = /'(\d+) *(?=([smh]))(?:s|secs?|seconds?|m|mins?|minutes?|h|hours?)'/g;
const unitMilliseconds: Readonly<Record<string, number>> = { s: 1000, m: 60_000, h: 3_600_000 };

/** Finds simple literals such as `'10 minutes'` in the author's SQL, and returns them in milliseconds. */
export function findSqlIntervals(scenario: Scenario, branch: BranchSpec): number[] {
  const matches = listSql(scenario, branch).flatMap((sql) => [...sql.toLowerCase().matchAll(intervalPattern)]);
  return matches.map(([, count, unit = '']) => Number(count) * (unitMilliseconds[unit] ?? 0));
}

function listSql(scenario: Scenario, branch: BranchSpec): string[] {
  const { databases = scenario.databases, processes = scenario.processes } = branch;
  return [
    ...databases.flatMap(({ schema }) => (schema.kind === 'custom' ? schema.sql : [])),
    ...processes.flatMap(({ programOptions }) => programOptions.code ?? []),
    ...processes.flatMap(({ module }) => [...(module?.statements ?? [])]),
    ...branch.steps.flatMap((step) => (step.action === 'sql' ? step.statement.source : [])),
    ...branch.customInvariants.map(({ sql }) => sql),
  ];
}

/** Whether waiting can finish work, for example because a lease expires or a timer fires. */
export function mayProgressWithTime(scenario: Scenario, branch: BranchSpec): boolean {
  return hasTimers(scenario, branch) || sqlMayReadClock(scenario, branch);
}

/** Whether anything but the author's SQL may depend on time. */
export function hasTimers(scenario: Scenario, branch: BranchSpec): boolean {
  const { databases = scenario.databases, processes = scenario.processes, actors = scenario.actors } = branch;
  const hasKafkaTimer = (spec: ActorSpec | ProcessSpec) =>
    spec.consumer?.partitions === null || usesAutoCommit(scenario, spec) || 'transactional.id' in spec.producer;
  return (
    scenario.processes.some((spec) => hasBuiltInClock(spec) || spec.externalHandler) ||
    [...processes, ...actors].some(hasKafkaTimer) ||
    databases.some(({ replica }) => replica !== null)
  );
}

/** Whether modules run, and all that depends on time in them and in the other programs is inside kafkajs or pg. */
export function hasOnlyClientTimers(scenario: Scenario, branch: BranchSpec): boolean {
  const { processes = scenario.processes } = branch;
  const modules = processes.flatMap(({ module }) => module ?? []);
  const usesTime = modules.some(({ behaviors }) => behaviors.has('own-timer') || behaviors.has('reads-clock'));
  if (modules.length === 0 || usesTime || sqlMayReadClock(scenario, branch)) return false;
  // The Kafka client of a function is ours, and has the timers that the scenario gives it.
  const others = processes.flatMap(({ module, ...spec }) => {
    if (module?.isEntry) return [];
    // Like a function, this code reads no clock, and does not auto-commit by default.
    return module ? { ...spec, programOptions: { code: 'commit offset' } } : spec;
  });
  return !mayProgressWithTime({ ...scenario, processes: others }, { ...branch, processes: others });
}
