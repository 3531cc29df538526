import { sourceEventOf } from '../../common/model/sql.ts';
import type { WorldState } from '../trace/world-state.ts';
import type { CheckedEvent } from './checked-event.ts';
import { eventKey, findBySourceId } from './event-ids.ts';
import { addEvidence, type Findings, newFindings, toVerdict } from './findings.ts';
import { type HeldRecords, releaseRecords } from './held-records.ts';
import { type BuiltInInvariant, type Evidence, type InvariantTexts, newDictionary } from './invariant.ts';
import { listModuleWrites } from './module-writes.ts';
import { placeText, withPlaceKind } from './place-kind.ts';
import { groupLogs } from './read-offsets.ts';
import { newRetryOrder, type RetryOrder, trackRetryOrder } from './retry-order.ts';

const texts = {
  explanation: {
    en: 'Events with the same key reach Kafka in the order they were created, and each group processes them in that order. Only the first arrival of an event counts, because a redelivery is always late. An event keeps its place in the order when it goes through a retry or dead-letter topic.',
    ru: 'События с одним ключом попадают в Kafka в порядке создания, и каждая группа обрабатывает их в том же порядке. Учитывается только первая доставка: повторы всегда приходят позже. Порядок проверяется и для событий, которые вернулись через retry-топик или DLQ.',
  },
  lesson: 'two-relays-skip-locked',
  notExercised: {
    en: 'No two events with the same key reached the same destination.',
    ru: 'Ни один получатель не получил двух событий с одним ключом.',
  },
  evidence: {
    'later-before-earlier': ({ event, later, key, where, placeKind }) => ({
      en: `${event} appears after ${later} in ${placeText(placeKind, where).en}, although it happened first; both have the key ${key}.`,
      ru: `В ${placeText(placeKind, where).ru} событие ${later} обогнало более раннее ${event}, хотя у обоих ключ ${key}.`,
    }),
    'overtaken-in-retry': ({ event, later, key, via }) => ({
      en: `${event} went through topic ${via} and was applied after ${later}, although it happened first; both have the key ${key}.`,
      ru: `Пока событие ${event} шло через топик ${via}, его обогнало более позднее ${later}, хотя у обоих ключ ${key}.`,
    }),
  },
} satisfies InvariantTexts;

type Code = keyof typeof texts.evidence;

export interface State {
  findings: Findings<Code>;
  /** Each event's rank in creation order. An event is created by its source row or by the first attempt to send it. */
  readonly ranks: Record<string, number>;
  /** The highest-ranked event that has arrived, by destination (the log or a group), topic and key. */
  readonly newestArrivals: Record<string, { readonly event: string; readonly rank: number }>;
  readonly seenArrivals: Record<string, true>;
  lastRank: number;
  readonly heldRecords: HeldRecords;
  readonly retries: RetryOrder;
}

const orderingEventKinds: readonly CheckedEvent['kind'][] = [
  'rows-committed',
  'record-queued',
  'record-appended',
  'marker-appended',
  'log-truncated',
  'effect-done',
];

/** Ranks events by creation. The ranks of each key must ascend in the log and in each group's `applied` outcomes. */
export const keyOrder: BuiltInInvariant<State, Code> = {
  name: 'key-order',
  texts,
  needs: ['outcomes'],
  requiresClaim: false,
  isViolationFinal: false,
  waitsForWork: false,
  traits: {
    needsEventIds: true,
    dependsOnLogOrder: true,
    isCheckedThroughout: true,
    isCheckedAfterDrain: false,
    impact: 'incorrect-data',
    toleratedBy: 'nothing',
    reportsLostEvents: false,
  },
  initial: () => ({
    findings: newFindings(),
    ranks: newDictionary(),
    newestArrivals: newDictionary(),
    seenArrivals: newDictionary(),
    lastRank: 0,
    heldRecords: newDictionary(),
    retries: newRetryOrder(),
  }),
  step: (state, event, world) => {
    switch (event.kind) {
      case 'rows-committed':
        for (const { table, after } of event.changes) {
          const { info, eventType } = world.table(event.database, table);
          const id = sourceEventOf(info, after);
          if (id !== null) state.ranks[eventKey(id, eventType)] ??= assignRank(state, world, id);
        }
        break;
      case 'record-queued':
        if (event.event !== null) assignRank(state, world, event.event);
        break;
      case 'operation':
        // Even a lost request shows that its event exists by now.
        if (event.name === 'produce' && event.subject !== null) assignRank(state, world, event.subject);
        if (event.moduleWork) checkModuleWrites(state, world, event);
        break;
      case 'concluded':
        if (event.outcome === 'applied') checkApplied(state, world, event);
        break;
    }
    for (const { record, event: id, initial } of releaseRecords(state.heldRecords, event)) {
      if (id !== null && record.key !== null)
        checkArrival(state, world, { event: id, topic: record.topic, key: record.key, group: null });
      // The initial records define the order, so they cannot violate it.
      if (initial) state.findings = newFindings();
    }
    trackRetryOrder(state.retries, state.ranks, event, world);
  },
  // Both checks can find the same swap, so the evidence comes from one of them.
  verdict: ({ findings, retries }) => {
    const usesRetryFindings = findings.evidence.length === 0 && retries.findings.exercised;
    return toVerdict<Code>(usesRetryFindings ? retries.findings : findings);
  },
  interest: (event) => {
    if (event.kind === 'concluded' || (event.kind === 'operation' && event.moduleWork)) return 'logs';
    if (event.kind === 'operation') return event.name === 'produce' ? 'event' : 'nothing';
    return orderingEventKinds.includes(event.kind) ? 'event' : 'nothing';
  },
};

function assignRank(state: State, world: WorldState, event: string): number {
  let rank = findBySourceId(state.ranks, event, world);
  if (rank === undefined) {
    state.lastRank++;
    rank = state.lastRank;
  }
  state.ranks[event] = rank;
  return rank;
}

function checkApplied(
  state: State,
  world: WorldState,
  { process, record }: CheckedEvent & { kind: 'concluded' },
): void {
  const group = world.processes.get(process)?.group;
  const log = world.partitions.get(record.topic)?.[record.partition];
  const key = log?.atIncludingRemoved(record.offset)?.record.key;
  if (group == null || key == null || record.event === null) return;
  checkArrival(state, world, { event: record.event, topic: record.topic, key, group });
}

/** A module's outcomes follow its offset commits, so only its writes show in which order it has applied a batch. */
function checkModuleWrites(state: State, world: WorldState, operation: CheckedEvent & { kind: 'operation' }): void {
  const group = world.groupOf(operation.actor);
  // The topic checks the order of its own records.
  if (!group || operation.name === 'produce') return;
  const arrivals = listModuleWrites(operation, world).flatMap(({ event, destination }) => {
    if (event === null) return [];
    const records = groupLogs(world, group).flatMap((log) => log.records);
    const record = records.find((stored) => stored.event === event)?.record;
    if (record?.key == null) return [];
    const arrival = { event, topic: record.topic, key: record.key, group: group.name };
    return [{ ...arrival, destination: 'any' }, ...(destination === null ? [] : [{ ...arrival, destination }])];
  });
  // The rows of one transaction appear together.
  arrivals.sort((one, other) => assignRank(state, world, one.event) - assignRank(state, world, other.event));
  for (const arrival of arrivals) checkArrival(state, world, arrival);
}

interface Arrival {
  readonly event: string;
  readonly topic: string;
  readonly key: string;
  /** The group that applied the event, or null for its arrival in the log. */
  readonly group: string | null;
  /** Where a module has written the event. */
  readonly destination?: string;
}

/** Checks that an event arrives in key order. Only its first arrival counts, because a redelivery is always late. */
function checkArrival(state: State, world: WorldState, { event, topic, key, group, destination }: Arrival): void {
  const streamKey = JSON.stringify([group, topic, key, destination]);
  const rank = assignRank(state, world, event);
  const arrivalKey = JSON.stringify([streamKey, rank]);
  if (state.seenArrivals[arrivalKey]) return;
  state.seenArrivals[arrivalKey] = true;
  const newest = state.newestArrivals[streamKey];
  if (newest) state.findings.exercised = true;
  if (!newest || newest.rank < rank) {
    state.newestArrivals[streamKey] = { event, rank };
    return;
  }
  const args = { event, later: newest.event, key, where: group ?? topic };
  const isReported = ({ args: other }: Evidence) =>
    other.event === event && other.where === group && other.later === args.later;
  if (destination && state.findings.evidence.some(isReported)) return;
  const evidence = { code: 'later-before-earlier', step: world.step, args } as const;
  addEvidence(state.findings, withPlaceKind(group === null ? 'topic' : 'group', evidence));
}
