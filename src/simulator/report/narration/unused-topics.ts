import type { Run } from '../../engine/run.ts';
import { eventsOf } from '../../trace/steps.ts';
import { topicsOf } from '../../trace/world-event.ts';

/** Finds the topics that the run does not use, such as those of other branches, provided that it uses some topic. */
export function findUnusedTopics({ trace, world }: Pick<Run, 'trace' | 'world'>): string[] {
  const appended = eventsOf(trace, 'record-appended');
  const operations = eventsOf(trace, 'operation');
  const storedEvents = new Set(appended.map(({ event }) => event));
  // The trace does not record the topic of a send that never succeeded.
  const hasUnknownTopic = operations.some(
    ({ name, server, subject }) => name === 'produce' && server !== 'done' && !storedEvents.has(subject),
  );
  if (appended.length === 0 || hasUnknownTopic) return [];
  const activeGroups = new Set(operations.map(({ actor }) => world.processes.get(actor)?.group));
  const usedTopics = new Set([
    ...appended.map(({ record }) => record.topic),
    ...eventsOf(trace, 'offset-committed').map(({ topic }) => topic),
    ...[...world.groups.values()].filter(({ name }) => activeGroups.has(name)).flatMap(topicsOf),
  ]);
  return [...world.partitions.keys()].filter((topic) => !usedTopics.has(topic));
}
