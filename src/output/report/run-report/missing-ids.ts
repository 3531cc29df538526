import type { Run } from '../../../simulator/engine/run.js';
import { findMissingIds } from '../../../simulator/invariants/missing-ids.js';
import type { Formatter } from '../formatter.js';

/**
 * Names the topics without event ids. The warning at load time cannot see records whose values come
 * from rows or other records.
 */
export function missingIdTexts({ world, branch }: Run, { words }: Formatter): string[] {
  const topics = [...world.partitions].map(([name, partitions]) => {
    const stored = partitions.flatMap(({ records }) => records);
    const hasIds = stored.some(({ event }) => event !== null);
    return { name, eventId: world.eventIdPlaces.get(name), hasIds, records: stored.map(({ record }) => record) };
  });
  return findMissingIds(topics, branch).map(({ topic, place, guess }) =>
    words.missingIds(topic, place, guess ?? 'value.eventId'),
  );
}
