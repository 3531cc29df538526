import type { Row } from '../../../common/model/sql.ts';
import { isInitialOffset } from '../../trace/store-event.ts';
import type { WorldState } from '../../trace/world-state.ts';
import type { CheckedEvent } from '../checked-event.ts';
import { addEvidence, newFindings, notExercisedVerdict, toVerdict } from '../findings.ts';
import type { DataInvariantTexts, Evidence, Invariant, Verdict } from '../invariant.ts';
import { withRemovedRecords } from '../place-kind.ts';
import { fieldsKey, keyTypes } from './comparison.ts';
import { formatDecimal, parseDecimal } from './decimal.ts';
import { type FieldReader, parseFields, readNamedRows, valuesText } from './fields.ts';
import {
  findReplicaLag,
  findUnfinishedClient,
  findUnpublishedEvent,
  findUnreadEvents,
  type InTransit,
} from './in-transit.ts';
import { type CounterSpec, tableName } from './spec.ts';
import { changesTopic, deadLetteredEvents, distinctEvents, type TopicHistory, trackTopic } from './topic-events.ts';

export const counterTexts = {
  explanation: {
    en: 'A counter equals its initial value plus the amounts of the events in a topic, each event id counted once. A redelivery that is applied again violates this, and so does a lost update. An event whose offset is not committed may or may not be counted yet, and the same applies to a dead-lettered event.',
    ru: 'Счётчик равен начальному значению плюс сумма по событиям топика, причём каждый event_id учтён один раз. Нарушается, когда дубль обработан повторно или обновление потеряно. Пока offset события не закоммичен, оно может быть как учтено, так и нет. То же с событием, отправленным в DLQ.',
  },
  example:
    'invariants:\n  - counter-matches-events:\n      { counter: shop.stock.reserved, topic: orders, add: amount, key: sku }',
  evidence: {
    'counter-differs': ({ counter, key, found, expected, start, count, topic, isRemoved }) => ({
      en: `${counter} is ${found}${key ? ` for ${key}` : ''}, but should be ${expected} (initial value: ${start}, distinct events ${isRemoved ? 'written to' : 'in'} topic ${topic}: ${count}).`,
      ru: `Счётчик ${counter}${key ? ` для ${key}` : ''} показывает ${found} вместо ${expected} (в начале было ${start}, уникальных событий в топике ${topic}${isRemoved ? ' вместе с удалёнными' : ''} — ${count}).`,
    }),
    'no-event-to-count': ({ topic, names }) => ({
      en: `There is no event to count in topic ${topic}${names ? ` with ${names}` : ''}.`,
      ru: `Считать нечего: в топике ${topic} нет событий${names ? ` с ${names}` : ''}.`,
    }),
    'counter-not-a-number': ({ counter, found }) => ({
      en: `${counter} has the value ${found}, which is not a number.`,
      ru: `В колонке ${counter} лежит не число: ${found}.`,
    }),
  },
} satisfies DataInvariantTexts;

type Code = keyof typeof counterTexts.evidence | InTransit['code'];

interface State extends TopicHistory {
  /** The table when the first participant starts, which is before any step or move; null until then. */
  initialRows: readonly Row[] | null;
  /** The starting offset of the counter's group in each partition. Earlier events are part of the initial value. */
  readonly initialOffsets: Record<number, number>;
  isDrained: boolean;
  unfinished: readonly string[];
}

/** Limits the search for the subset of dead-lettered events that a counter includes. */
const maxSums = 65_536;

/** The sums for one key of the counter. */
class Tally {
  readonly key: string;
  initialValue = 0n;
  actual = 0n;
  step = 0;
  readonly events: {
    readonly amount: bigint;
    readonly inTransit: InTransit | undefined;
    readonly isRemoved: boolean;
  }[] = [];
  /** The amounts of the events in a dead-letter topic, which are not in `events`. */
  readonly deadLettered: bigint[] = [];

  constructor(key: string) {
    this.key = key;
  }

  get expected(): bigint {
    return this.events.reduce((sum, { amount }) => sum + amount, this.initialValue);
  }

  /**
   * Whether the counter has an acceptable value. A dead-lettered event may or may not be included: it could have been
   * applied before it was dead-lettered, or after it was replayed.
   */
  get isAcceptable(): boolean {
    const totalWithAll = this.deadLettered.reduce((sum, amount) => sum + amount, this.expected);
    if (this.actual === totalWithAll) return true;
    const possibleTotals = new Set([this.expected]);
    for (const amount of this.deadLettered) {
      if (possibleTotals.size >= maxSums) break;
      for (const total of [...possibleTotals]) possibleTotals.add(total + amount);
    }
    return possibleTotals.has(this.actual);
  }

  /** An event still in transit, if such events can account for the difference. */
  get inTransit(): InTransit | undefined {
    const gap = this.expected - this.actual;
    const sign = gap < 0n ? -1n : 1n;
    const gapClosingEvents = this.events.filter(({ amount, inTransit }) => inTransit && amount * sign > 0n);
    const amountInTransit = gapClosingEvents.reduce((sum, { amount }) => sum + amount, 0n);
    const canCloseGap = amountInTransit * sign >= gap * sign;
    return canCloseGap ? gapClosingEvents[0]?.inTransit : undefined;
  }
}

export function counterMatchesEvents(spec: CounterSpec): Invariant<State, Code> {
  const trackedKinds = ['offset-committed', 'drain-began', 'run-ended'];
  return {
    name: spec.name,
    waitsForWork: true,
    initial: () => ({ appended: [], initialRows: null, initialOffsets: {}, isDrained: false, unfinished: [] }),
    step: (state, event, world) => trackCounter(spec, state, event, world),
    interest: (event) => (changesTopic(event) || trackedKinds.includes(event.kind) ? 'event' : 'nothing'),
    verdict: (state, world) => checkCounter(spec, state, world),
  };
}

function trackCounter({ topic, counter }: CounterSpec, state: State, event: CheckedEvent, world: WorldState): void {
  trackTopic(state, topic, event);
  if (event.kind === 'drain-began') state.isDrained = true;
  if (event.kind === 'run-ended') state.unfinished = event.unfinished;
  if (event.kind === 'process')
    state.initialRows ??= [...world.table(counter.database, counter.table).rows()].map(({ values }) => values);
  if (event.kind === 'offset-committed' && isInitialOffset(event) && event.topic === topic) {
    if (world.consumersOf(event.group).some(({ database }) => database === counter.database))
      state.initialOffsets[event.partition] = event.offset;
  }
}

function checkCounter(spec: CounterSpec, state: State, world: WorldState): Verdict<Code> {
  const {
    topic,
    counter: { database, column },
  } = spec;
  const counter = `${tableName(spec.counter)}.${column}`;
  const values = readNamedRows(world, spec.counter).flatMap(({ fields }) => fields(column) ?? []);
  const nonNumericValue = values.find((value) => parseDecimal(value) === null);
  if (nonNumericValue !== undefined)
    return notExercisedVerdict({ code: 'counter-not-a-number', args: { counter, found: nonNumericValue } });
  const tallies = tallyByKey(spec, state, world);
  if (tallies.every(({ events, deadLettered }) => events.length + deadLettered.length === 0)) {
    const amountFields = [spec.add, spec.subtract].filter((field) => field !== null);
    const names = [...spec.key.map(({ from }) => from), ...amountFields].join(', ');
    return notExercisedVerdict({ code: 'no-event-to-count', args: { topic, names } });
  }
  const delay = findCounterDelay(database, state, world);
  const findings = newFindings<Code>();
  let firstInTransit: InTransit | undefined;
  for (const tally of tallies) {
    if (tally.isAcceptable) continue;
    const { key, initialValue, actual, expected, events, step } = tally;
    const inTransit = tally.inTransit ?? delay;
    firstInTransit ??= inTransit;
    if (inTransit) continue;
    const numbers = {
      start: formatDecimal(initialValue),
      found: formatDecimal(actual),
      expected: formatDecimal(expected),
    };
    const args = { counter, topic, key, ...numbers, count: String(events.length) };
    const evidence: Evidence<Code> = { code: 'counter-differs', step, args };
    addEvidence(findings, events.some(({ isRemoved }) => isRemoved) ? withRemovedRecords(evidence) : evidence);
  }
  const isViolated = findings.exercised;
  if (firstInTransit && !isViolated) return notExercisedVerdict(firstInTransit);
  return toVerdict({ ...findings, exercised: true });
}

/** Finds unfinished work that may still change the counter, whatever its key. */
function findCounterDelay(database: string, state: State, world: WorldState): InTransit | undefined {
  const delay = findUnfinishedClient(state.unfinished, world) ?? findReplicaLag(world, database);
  if (delay) return delay;
  // A service that keeps the counter and publishes the events is ahead of the topic until its outbox is empty.
  const isConsumer = [...world.processes.values()].some(
    (process) => process.database === database && process.group !== null,
  );
  return isConsumer ? undefined : findUnpublishedEvent(world, database, state.isDrained);
}

/** Rows with the same key are summed, so a sharded counter or a ledger works too. A missing row counts as 0. */
function tallyByKey(spec: CounterSpec, state: State, world: WorldState): Tally[] {
  const { database, table, column } = spec.counter;
  const tallies = new Map<string | null, Tally>();
  const types = keyTypes(spec, world);
  const getOrCreateTally = (fields: FieldReader, side: 'column' | 'from') => {
    const names = spec.key.map((pair) => pair[side]);
    const key = fieldsKey(fields, names, types);
    const tally = tallies.get(key) ?? new Tally(valuesText(fields, names));
    if (key !== null) tallies.set(key, tally);
    return tally;
  };
  const { columns } = world.table(database, table).info;
  for (const row of state.initialRows ?? []) {
    const fields: FieldReader = (name) => row[columns.indexOf(name)];
    getOrCreateTally(fields, 'column').initialValue += parseDecimal(fields(column)) ?? 0n;
  }
  for (const { fields, step } of readNamedRows(world, spec.counter)) {
    const tally = getOrCreateTally(fields, 'column');
    tally.actual += parseDecimal(fields(column)) ?? 0n;
    tally.step = Math.max(tally.step, step);
  }
  const unread = findUnreadEvents(world, spec.counter);
  const deadLettered = deadLetteredEvents(world, database);
  for (const { id, record } of distinctEvents(state, world)) {
    if (record.value === null || record.offset < (state.initialOffsets[record.partition] ?? 0)) continue;
    const fields = parseFields(record.value);
    const amount = eventAmount(spec, fields);
    if (amount === null) continue;
    const isRemoved = !world.isInLog(record);
    if (deadLettered.has(id)) getOrCreateTally(fields, 'from').deadLettered.push(amount);
    else getOrCreateTally(fields, 'from').events.push({ amount, inTransit: unread.get(id), isRemoved });
  }
  return [...tallies.values()];
}

/** Returns the amount that an event adds, or null if it has none, such as an event of another type. */
function eventAmount({ add, subtract }: CounterSpec, fields: FieldReader): bigint | null {
  if (add === null && subtract === null) return parseDecimal('1');
  const addedAmount = add === null ? null : parseDecimal(fields(add));
  const subtractedAmount = subtract === null ? null : parseDecimal(fields(subtract));
  return addedAmount === null && subtractedAmount === null ? null : (addedAmount ?? 0n) - (subtractedAmount ?? 0n);
}
