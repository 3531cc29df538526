// Finds topics whose records lack the event ids that the invariants need. Used both when a scenario is loaded and after
// a run.

import { defaultEventIdPath, type EventIdPaths, guessEventIdPath } from '../../common/model/event-id.ts';
import type { InvariantName } from '../../common/model/names.ts';
import type { NewRecord } from '../../common/model/record.ts';
import type { GroupInfo } from '../trace/event.ts';
import { topicsOf } from '../trace/world-event.ts';
import type { WorldState } from '../trace/world-state.ts';
import type { DataInvariantSpec } from './data/spec.ts';
import { invariantTraits } from './registry.ts';

export interface TopicContents {
  readonly name: string;
  readonly eventId: EventIdPaths | undefined;
  /** Whether some record has an id, or may have one. */
  readonly hasIds: boolean;
  readonly records: readonly Pick<NewRecord, 'key' | 'value' | 'headers'>[];
}

export interface MissingIds {
  readonly topic: string;
  /** Where the id was looked for. */
  readonly place: string;
  /** The first invariant that needs the id. */
  readonly invariant: string;
  /** The likely location of the id in the records; null if nothing looks like an id. */
  readonly guess: string | null;
}

interface Setup {
  readonly groups: readonly GroupInfo[];
  readonly invariants: readonly InvariantName[];
  readonly dataInvariants: readonly DataInvariantSpec[];
}

export function listTopicContents(world: WorldState): TopicContents[] {
  return [...world.partitions].map(([name, partitions]) => {
    const stored = partitions.flatMap(({ records }) => records);
    const hasIds = stored.some(({ event }) => event !== null);
    return { name, eventId: world.eventIdPlaces.get(name), hasIds, records: stored.map(({ record }) => record) };
  });
}

export function findMissingIds(
  topics: readonly TopicContents[],
  { groups, invariants, dataInvariants }: Setup,
): MissingIds[] {
  const hasAnyIds = topics.some(({ hasIds }) => hasIds);
  return topics.flatMap(({ name, eventId, hasIds, records }) => {
    const counter = dataInvariants.find((spec) => spec.kind === 'counter-matches-events' && spec.topic === name);
    const invariant = invariants.find((candidate) => invariantTraits(candidate)?.needsEventIds) ?? counter?.name;
    const sample = records.find(({ value }) => value !== null);
    if (hasIds || invariant === undefined || !sample) return [];
    // A dead-letter topic may contain nothing but unreadable records.
    if (groups.some(({ deadLetter }) => deadLetter === name)) return [];
    const guess = guessEventIdPath(sample);
    const readers = groups.filter((group) => topicsOf(group).includes(name));
    // Ids are optional if every reader can dead-letter a record, or if nobody reads the topic and another one has ids.
    const areIdsExpected = readers.length > 0 ? readers.some(({ deadLetter }) => deadLetter === undefined) : !hasAnyIds;
    const isIdLocated = guess !== null || eventId !== undefined;
    if (!areIdsExpected && !isIdLocated) return [];
    return { topic: name, place: eventId?.[0] ?? defaultEventIdPath, invariant, guess };
  });
}
