import { partitionKey, recordName } from '../model/record.js';
import type { GroupInfo, RecordRef } from '../trace/event.js';
import { fetchedRecords } from '../trace/fetched-records.js';
import { restartPosition } from '../trace/restart-position.js';
import type { WorldState } from '../trace/world-state.js';
import { addEvidence, type Findings, newFindings, verdictOf } from './findings.js';
import { type BuiltInInvariant, type Evidence, newDictionary } from './invariant.js';
import { texts } from './no-lost-event-texts.js';
import {
  concludesWithoutId,
  findParked,
  type OutcomesWithoutId,
  trackOutcomeWithoutId,
  unreadableRecords,
} from './parking.js';
import { judgeRowRecords, newRowRecords, type RowRecords, trackRowRecords } from './row-records.js';
import { type SourceRows, trackSourceRows } from './source-rows.js';

type Code = keyof typeof texts.evidence;

/** How an offset changed during the run. Each entry has its value at the end of a step. */
type OffsetHistory = { readonly step: number; readonly offset: number }[];

export interface State {
  /** The first offset that the group would still read, by group and partition. */
  readonly readOffsets: Record<string, OffsetHistory>;
  /** The committed offsets that the scenario starts with. Records below them count as handled before the run. */
  readonly initialOffsets: Record<string, number>;
  /** The log start offset of each partition, from the first deletion on. */
  readonly logStarts: Record<string, OffsetHistory>;
  /** The latest record of each event, even if the log no longer has it. */
  readonly lastRecords: Record<string, Omit<RecordRef, 'event'>>;
  /** By event: the step at which a leader change truncated its latest record. */
  readonly truncatedAt: Record<string, number>;
  /** By group and partition: the latest step at which a consumer crashed or stopped, and so lost its position. */
  readonly consumerStoppedAt: Record<string, number>;
  readonly sourceRows: SourceRows;
  readonly rowRecords: RowRecords;
  readonly outcomesWithoutId: OutcomesWithoutId;
}

/**
 * Judges each event in two stages. An event from a `source` table must be pending or have reached Kafka. An event that
 * reached Kafka must, for each group, have an `effect` row, be pending or parked, or have a record that the group would still
 * read. Most of the state serves only to name the step and the cause of a loss.
 */
export const noLostEvent: BuiltInInvariant<State, Code> = {
  name: 'no-lost-event',
  texts,
  needs: [],
  initial: () => ({
    readOffsets: newDictionary(),
    initialOffsets: newDictionary(),
    logStarts: newDictionary(),
    lastRecords: newDictionary(),
    truncatedAt: newDictionary(),
    consumerStoppedAt: newDictionary(),
    sourceRows: newDictionary(),
    rowRecords: newRowRecords(),
    outcomesWithoutId: newDictionary(),
  }),
  step: (state, event, world) => {
    trackRowRecords(state.rowRecords, event, world);
    trackOutcomeWithoutId(state.outcomesWithoutId, event, world);
    if (event.kind === 'offset-committed' && event.process === null)
      state.initialOffsets[partitionKey(event.group, event.topic, event.partition)] = event.offset;
    switch (event.kind) {
      case 'offset-committed':
      case 'offset-expired':
      case 'position-moved':
        trackReadOffset(state, world, event.group, event.partition);
        break;
      case 'log-start-moved':
        appendOffset(state.logStarts, partitionKey('', event.topic, event.partition), {
          step: world.step,
          offset: event.offset,
        });
        trackAllGroups(state, world, event.topic, event.partition);
        break;
      case 'log-truncated':
        for (const [id, { topic, partition, offset }] of Object.entries(state.lastRecords)) {
          if (topic === event.topic && partition === event.partition && offset >= event.offset)
            state.truncatedAt[id] = world.step;
        }
        trackAllGroups(state, world, event.topic, event.partition);
        break;
      case 'clock-advanced':
        for (const { name, topic, reset } of world.groups.values()) {
          if (!reset.startsWith('by_duration')) continue;
          for (const { partition } of world.partitions.get(topic) ?? []) trackReadOffset(state, world, name, partition);
        }
        break;
      case 'operation':
        for (const { partition } of fetchedRecords(event)) {
          trackReadOffset(state, world, world.processes.get(event.actor)?.group ?? undefined, partition);
        }
        break;
      case 'record-appended': {
        const { topic, partition, offset } = event.record;
        if (event.event !== null) state.lastRecords[event.event] = { topic, partition, offset };
        trackAllGroups(state, world, topic, partition);
        break;
      }
      case 'process': {
        const process = world.processes.get(event.name);
        const group = world.groups.get(process?.group ?? '');
        if (event.state === 'started' || !group) break;
        for (const { partition } of world.partitions.get(group.topic) ?? []) {
          if (world.everHadPosition(event.name, group.topic, partition)) {
            state.consumerStoppedAt[partitionKey(group.name, group.topic, partition)] = world.step;
          }
        }
        break;
      }
      case 'rows-committed':
        trackSourceRows(state.sourceRows, event, world);
        break;
    }
  },
  verdict: (state, world) => {
    const findings = newFindings<Code>();
    const pending = judgeSources(findings, state, world);
    for (const group of world.groups.values()) judgeGroup(findings, state, world, group, pending);
    return verdictOf(findings);
  },
  // The rest of the state is constant or affects only the evidence.
  fingerprint: ({ sourceRows, rowRecords, lastRecords, outcomesWithoutId }) => ({
    sourceRows,
    rowRecords,
    lastRecords,
    outcomesWithoutId,
  }),
  interest: (event) =>
    ['rows-committed', 'record-appended', 'log-truncated'].includes(event.kind) || concludesWithoutId(event)
      ? 'event'
      : 'nothing',
};

/**
 * The first offset of a partition that a group would still read. If no offset is committed, the positions of its
 * running consumers count too, although a restart would lose them.
 */
function nextReadOffsetOf(world: WorldState, group: GroupInfo, partition: number): number {
  const afterRestart = restartPosition(world, group, partition) ?? Number.POSITIVE_INFINITY;
  if (world.committed(group.name, group.topic, partition) !== null) return afterRestart;
  const live = world
    .consumersOf(group.name)
    .flatMap((consumer) => world.position(consumer.name, group.topic, partition) ?? []);
  return Math.min(afterRestart, ...live);
}

function trackReadOffset(state: State, world: WorldState, name: string | undefined, partition: number): void {
  const group = world.groups.get(name ?? '');
  if (!group) return;
  const entry = { step: world.step, offset: nextReadOffsetOf(world, group, partition) };
  appendOffset(state.readOffsets, partitionKey(group.name, group.topic, partition), entry);
}

/** A change to a partition can move the read offset of every group on its topic. */
function trackAllGroups(state: State, world: WorldState, topic: string, partition: number): void {
  for (const group of world.groups.values()) {
    if (group.topic === topic) trackReadOffset(state, world, group.name, partition);
  }
}

function appendOffset(histories: Record<string, OffsetHistory>, key: string, entry: OffsetHistory[number]): void {
  const history = histories[key] ?? [];
  histories[key] = history;
  if (history.at(-1)?.step === entry.step) history[history.length - 1] = entry;
  else history.push(entry);
}

/** Reports source events that are missing from Kafka. Returns the events that a relay will still publish. */
function judgeSources(findings: Findings<Code>, state: State, world: WorldState): Set<string> {
  const pending = new Set<string>();
  for (const { table } of world.tablesOf('source')) {
    for (const event of table.events()) {
      if (table.ofEvent(event).some((row) => table.isPending(row))) pending.add(event);
    }
  }
  const missingParts = judgeRowRecords(state.rowRecords);
  for (const [event, { table, step, canCountAsPublished }] of Object.entries(state.sourceRows)) {
    findings.exercised = true;
    if (pending.has(event)) continue;
    const part = missingParts.get(event);
    if (part) {
      const args = { event, table, key: part.key ?? 'NULL', number: String(part.number), count: String(part.count) };
      addEvidence(findings, { code: part.value === null ? 'lost-tombstone' : 'lost-part', step, args });
    }
    if (part !== undefined || world.recordsOf(event).length > 0 || isJudgedPerGroup(state, world, event)) continue;
    addEvidence(findings, {
      code: canCountAsPublished ? 'lost-before-publish' : 'never-published',
      step,
      args: { event, table },
    });
  }
  // The records of a fan-out may have ids of their own.
  const parts = [...pending].flatMap((event) => state.rowRecords.versions[event]?.flat() ?? []);
  return new Set([...pending, ...parts.flatMap(({ id }) => id ?? [])]);
}

/** Whether the event reached the topic of a group with `effect` tables, even if the log has lost the record since. */
function isJudgedPerGroup({ lastRecords }: State, world: WorldState, event: string): boolean {
  const topic = lastRecords[event]?.topic;
  return [...world.groups.values()].some(
    (group) => group.topic === topic && world.effectTablesOf(group.name).length > 0,
  );
}

function judgeGroup(
  findings: Findings<Code>,
  state: State,
  world: WorldState,
  group: GroupInfo,
  pending: Set<string>,
): void {
  const effects = world.effectTablesOf(group.name);
  if (effects.length === 0) return;
  for (const event of world.eventsInLog()) {
    const allRecords = world.recordsOf(event);
    const records = allRecords.filter(({ topic }) => topic === group.topic);
    const record = allRecords.length > 0 ? records.at(-1) : state.lastRecords[event];
    if (record?.topic !== group.topic) continue;
    findings.exercised = true;
    if (effects.some(({ table }) => table.ofEvent(event).length > 0) || pending.has(event)) continue;
    if (records.some((each) => isReachable(world, group, each))) continue;
    if ([...records, record].some((each) => wasReadBeforeRun(state, group, each))) continue;
    const parked = findParked(world, group, event, records);
    if (!parked?.isSafe) addEvidence(findings, explainLoss(state, world, group, event, record, parked?.copy));
  }
  for (const { record } of unreadableRecords(state.outcomesWithoutId, world, group)) {
    findings.exercised = true;
    if (isReachable(world, group, record) || wasReadBeforeRun(state, group, record)) continue;
    const parked = findParked(world, group, null, [record]);
    if (!parked?.isSafe) addEvidence(findings, explainLoss(state, world, group, null, record, parked?.copy));
  }
}

function wasReadBeforeRun({ initialOffsets }: State, { name }: GroupInfo, record: Omit<RecordRef, 'event'>): boolean {
  return record.offset < (initialOffsets[partitionKey(name, record.topic, record.partition)] ?? 0);
}

function isReachable(
  world: WorldState,
  group: GroupInfo,
  { topic, partition, offset }: Omit<RecordRef, 'event'>,
): boolean {
  return offset >= world.partition(topic, partition).start && offset >= nextReadOffsetOf(world, group, partition);
}

function deletionStep(
  { logStarts }: State,
  { topic, partition, offset }: Omit<RecordRef, 'event'>,
): number | undefined {
  return logStarts[partitionKey('', topic, partition)]?.find((entry) => entry.offset > offset)?.step;
}

function explainLoss(
  state: State,
  world: WorldState,
  group: GroupInfo,
  event: string | null,
  { topic, partition, offset }: Omit<RecordRef, 'event'>,
  deletedCopy: Omit<RecordRef, 'event'> | undefined,
): Evidence<Code> {
  const committed = world.committed(group.name, topic, partition);
  const key = partitionKey(group.name, topic, partition);
  const history = state.readOffsets[key] ?? [];
  // The event was lost when the group last moved past the record or when the record was removed, whichever came first.
  const lastReachable = history.findLastIndex((entry) => entry.offset <= offset);
  const passedAt = history[lastReachable + 1]?.step;
  const isTruncated = event !== null && world.recordsOf(event).length === 0;
  const removedAt = isTruncated ? state.truncatedAt[event] : deletionStep(state, { topic, partition, offset });
  const args = {
    event: event ?? '-',
    record: recordName({ topic, partition, offset }),
    group: group.name,
    committed: committed === null ? '-' : String(committed),
    reset: group.reset,
  };
  if (deletedCopy) {
    const step = deletionStep(state, deletedCopy) ?? world.step;
    return { code: 'lost-after-parking', step, args: { ...args, topic: deletedCopy.topic } };
  }
  if (event === null) {
    const step = Math.min(passedAt ?? world.step, removedAt ?? world.step);
    return { code: 'lost-unparked', step, args: { ...args, topic: group.deadLetter ?? '' } };
  }
  if (removedAt !== undefined && removedAt <= (passedAt ?? removedAt))
    return { code: 'lost-with-record', step: removedAt, args };
  const position = restartPosition(world, group, partition);
  return {
    code:
      position === null ? 'lost-without-position' : position === committed ? 'lost-behind-offset' : 'lost-behind-reset',
    // If the consumer never restarted, the group never moved past the record: use the step at which it stopped.
    step: passedAt ?? state.consumerStoppedAt[key] ?? world.step,
    args,
  };
}
