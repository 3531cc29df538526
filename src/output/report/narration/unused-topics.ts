import type { Run } from '../../../simulator/engine/run.js';
import { eventsOf } from '../../../simulator/trace/steps.js';
import { topicsOf } from '../../../simulator/trace/world-event.js';

/** The topics that the run leaves alone while it uses others, such as those of other branches. */
export function unusedTopicsOf({ trace, world }: Pick<Run, 'trace' | 'world'>): string[] {
  const [appended, operations] = [eventsOf(trace, 'record-appended'), eventsOf(trace, 'operation')];
  const stored = new Set(appended.map(({ event }) => event));
  // A send that never succeeds does not say which topic it was for.
  const isUnplaced = operations.some(
    ({ name, server, subject }) => name === 'produce' && server !== 'done' && !stored.has(subject),
  );
  if (appended.length === 0 || isUnplaced) return [];
  const acting = new Set(operations.map(({ actor }) => world.processes.get(actor)?.group));
  const used = new Set([
    ...appended.map(({ record }) => record.topic),
    ...eventsOf(trace, 'offset-committed').map(({ topic }) => topic),
    ...[...world.groups.values()].filter(({ name }) => acting.has(name)).flatMap(topicsOf),
  ]);
  return [...world.partitions.keys()].filter((topic) => !used.has(topic));
}
