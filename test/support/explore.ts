import type { Exploration, ExploreOptions } from '../../src/explore/exploration.ts';
import { explore } from '../../src/explore/explore.ts';
import type { DatabaseServer } from '../../src/servers/postgres/database.ts';
import type { BaseScenario } from '../../src/simulator/scenario/generate/scenario-yaml.ts';
import { loadValidScenario } from './play.ts';

export interface Wanted
  extends Pick<ExploreOptions, 'bound' | 'chooser' | 'signal' | 'sharedReplies' | 'maxDepth'>,
    Partial<Omit<BaseScenario, 'source'>> {
  /** The maximum number of schedules to run. */
  readonly schedules?: number;
}

/** Explores a scenario given as text; by default its first branch. */
export function explored(server: DatabaseServer, source: string, wanted: Wanted): Promise<Exploration> {
  const { schedules = Number.POSITIVE_INFINITY, bound, chooser, signal, sharedReplies, maxDepth, ...rest } = wanted;
  const scenario = loadValidScenario(source);
  const branch = scenario.branches[0]?.name ?? null;
  const world = { source, scenario, branch, variant: null, processes: 1, ...rest };
  return explore(world, server, {
    bound,
    chooser,
    signal,
    sharedReplies,
    maxDepth,
    shouldStop: ({ executedSchedules }) => executedSchedules >= schedules,
  });
}

/** A history consumer and one event for each of the listed partitions. */
export function historyWorld(partitions: readonly number[]): string {
  const value = (id: number) =>
    `{event_id: e${id}, ticket_id: k, from_status: a, to_status: b, changed_at: "2026-10-03T08:00:00Z"}`;
  return `id: small
databases: {history: {schema: history}}
topics: {t: {partitions: 2}}
events:
${partitions.map((partition, id) => `  e${id}: {topic: t, partition: ${partition}, value: ${value(id)}}`).join('\n')}
groups: {g: {topic: t, reset: earliest}}
processes: {p: {program: history, group: g, database: history}}
invariants: [one-row-per-event, marker-with-row, no-lost-event, contiguous-checkpoint, honest-outcome, repository-contract]
steps:
${partitions.map((_, id) => `  - publisher: {produce: e${id}}`).join('\n')}
  - run: p
`;
}
