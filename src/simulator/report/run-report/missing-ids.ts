import type { Run } from '../../engine/run.ts';
import { findMissingIds, listTopicContents } from '../../invariants/missing-ids.ts';
import type { Formatter } from '../formatter.ts';

/**
 * Names the topics without event ids. The warning at load time cannot see records whose values come
 * from rows or other records.
 */
export function missingIdTexts({ world, branch }: Run, { words }: Formatter): string[] {
  return findMissingIds(listTopicContents(world), branch).map(({ topic, place, guess }) =>
    words.missingIds(topic, place, guess ?? 'value.eventId'),
  );
}
