import { type PartitionOffset, partitionKey, recordName } from '../../common/model/record.ts';
import { sourceEventOf } from '../../common/model/sql.ts';
import type { GroupInfo } from '../trace/event.ts';
import { restartPosition } from '../trace/restart-position.ts';
import { topicsOf } from '../trace/world-event.ts';
import type { WorldState } from '../trace/world-state.ts';
import {
  findDeadLettered,
  isOutcomeWithoutId,
  type OutcomesWithoutId,
  trackOutcomeWithoutId,
  unreadableRecords,
} from './dead-lettering.ts';
import {
  checkElections,
  type Elections,
  isAcknowledged,
  mayAcknowledge,
  newElections,
  trackElections,
} from './elections.ts';
import { createSpellingLookup } from './event-ids.ts';
import { addEvidence, type Findings, newFindings, toVerdict } from './findings.ts';
import { type BuiltInInvariant, type Evidence, newDictionary } from './invariant.ts';
import { texts } from './no-lost-event-texts.ts';
import {
  compactionStep,
  deletionStep,
  isReachable,
  newReadOffsets,
  type ReadOffsets,
  stepMovedPast,
  trackReadOffsets,
  wasReadBeforeRun,
} from './read-offsets.ts';
import { checkRowRecords, newRowRecords, type RowRecords, trackRowRecords } from './row-records.ts';
import { type SourceRows, trackSourceRows } from './source-rows.ts';
import { isAbortedOrAbandoned, isCommittedRecord } from './transactions.ts';

type Code = keyof typeof texts.evidence;

export interface State {
  readonly readOffsets: ReadOffsets;
  /** The latest record of each event, even if the log no longer has it. */
  readonly lastRecords: Record<string, PartitionOffset>;
  /** For each event, the step at which a leader change truncated its latest record. */
  readonly truncatedAt: Record<string, number>;
  readonly elections: Elections;
  readonly sourceRows: SourceRows;
  readonly rowRecords: RowRecords;
  readonly outcomesWithoutId: OutcomesWithoutId;
}

/**
 * Checks each event in two stages. An event from a `source` table must be pending or have reached Kafka. An event that
 * reached Kafka must, for each group, have an `effect` row, be pending or dead-lettered, or have a record that the
 * group would still read. An aborted record counts as never sent.
 */
export const noLostEvent: BuiltInInvariant<State, Code> = {
  name: 'no-lost-event',
  texts,
  needs: [],
  requiresClaim: false,
  isViolationFinal: false,
  waitsForWork: true,
  traits: {
    needsEventIds: true,
    dependsOnLogOrder: false,
    isCheckedThroughout: false,
    isCheckedAfterDrain: false,
    impact: 'incorrect-data',
    toleratedBy: 'skipped-records',
    reportsLostEvents: true,
  },
  initial: () => ({
    readOffsets: newReadOffsets(),
    lastRecords: newDictionary(),
    truncatedAt: newDictionary(),
    elections: newElections(),
    sourceRows: newDictionary(),
    rowRecords: newRowRecords(),
    outcomesWithoutId: newDictionary(),
  }),
  step: (state, event, world) => {
    trackRowRecords(state.rowRecords, event, world);
    trackOutcomeWithoutId(state.outcomesWithoutId, event, world);
    trackReadOffsets(state.readOffsets, event, world);
    trackElections(state.elections, event, world);
    if (event.kind === 'rows-committed') trackSourceRows(state.sourceRows, event, world);
    if (event.kind === 'record-appended' && event.event !== null) {
      const { topic, partition, offset } = event.record;
      state.lastRecords[event.event] = { topic, partition, offset };
    }
    if (event.kind !== 'log-truncated') return;
    for (const [id, { topic, partition, offset }] of Object.entries(state.lastRecords)) {
      if (topic === event.topic && partition === event.partition && offset >= event.offset)
        state.truncatedAt[id] = world.step;
    }
  },
  verdict: (state, world) => {
    const findings = newFindings<Code>();
    const pendingEvents = checkSources(findings, state, world);
    for (const group of world.groups.values()) checkGroup(findings, state, world, group, pendingEvents);
    checkElections(findings, state.elections, world, pendingEvents);
    return toVerdict(findings);
  },
  // The rest of the state is constant or affects only the evidence.
  fingerprint: ({ sourceRows, rowRecords, lastRecords, outcomesWithoutId, elections }) => ({
    sourceRows,
    rowRecords,
    lastRecords,
    outcomesWithoutId,
    ...(elections.topics.length > 0 && { acknowledged: [elections.acknowledged, elections.inTransaction] }),
  }),
  interest: (event, { elections }) => {
    if (mayAcknowledge(elections, event)) return 'logs';
    const changesData = ['rows-committed', 'record-appended', 'log-truncated'].includes(event.kind);
    return changesData || isOutcomeWithoutId(event) ? 'event' : 'nothing';
  },
};

/** Reports source events that are missing from Kafka. Returns the events that a relay will still publish. */
function checkSources(findings: Findings<Code>, state: State, world: WorldState): Set<string> {
  const pendingEvents = new Set<string>();
  const spellingsOf = createSpellingLookup(world);
  for (const { table } of world.tablesOf('source')) {
    for (const event of table.events()) {
      const rows = table.ofEvent(event);
      if (!rows.some((row) => table.isPending(row))) continue;
      for (const { values } of rows) pendingEvents.add(sourceEventOf(table.info, values) ?? event);
      for (const id of [event, ...spellingsOf(event, table.eventType)]) pendingEvents.add(id);
    }
  }
  const missingParts = checkRowRecords(state.rowRecords, world);
  for (const [event, { table, eventType, step, canCountAsPublished }] of Object.entries(state.sourceRows)) {
    findings.exercised = true;
    if (pendingEvents.has(event)) continue;
    const missingPart = missingParts.get(event);
    if (missingPart) {
      const args = {
        event,
        table,
        key: missingPart.key ?? 'NULL',
        number: String(missingPart.number),
        count: String(missingPart.count),
      };
      addEvidence(findings, { code: missingPart.value === null ? 'lost-tombstone' : 'lost-part', step, args });
    }
    const spellings = spellingsOf(event, eventType);
    const records = spellings.flatMap((id) => world.recordsOf(id));
    if (missingPart !== undefined || records.some((record) => !isAbortedOrAbandoned(world, record))) continue;
    const abortedRecord = records.at(-1);
    if (abortedRecord) {
      addEvidence(findings, {
        code: 'lost-in-transaction',
        step,
        args: { event, table, record: recordName(abortedRecord) },
      });
      continue;
    }
    if (spellings.some((id) => isCheckedInTopic(state, world, id))) continue;
    addEvidence(findings, {
      code: canCountAsPublished ? 'lost-before-publish' : 'never-published',
      step,
      args: { event, table },
    });
  }
  // Fan-out records may have their own ids.
  const parts = [...pendingEvents].flatMap((event) => state.rowRecords.versions[event]?.flat() ?? []);
  return new Set([...pendingEvents, ...parts.flatMap(({ id }) => id ?? [])]);
}

/** Whether the event reached a topic in which its loss is reported, even if the log lost the record since. */
function isCheckedInTopic({ lastRecords, elections }: State, world: WorldState, event: string): boolean {
  const topic = lastRecords[event]?.topic ?? '';
  if (elections.topics.includes(topic)) return isAcknowledged(elections, topic, event);
  return [...world.groups.values()].some(
    (group) => topicsOf(group).includes(topic) && world.effectTablesOf(group.name).length > 0,
  );
}

function checkGroup(
  findings: Findings<Code>,
  state: State,
  world: WorldState,
  group: GroupInfo,
  pendingEvents: Set<string>,
): void {
  const effects = world.effectTablesOf(group.name);
  if (effects.length === 0) return;
  const topics = topicsOf(group);
  const wasRead = (record: PartitionOffset) => wasReadBeforeRun(state.readOffsets, group, record);
  for (const event of world.eventsInLog()) {
    const allRecords = world.recordsOf(event);
    const records = allRecords.filter(
      (stored) => topics.includes(stored.topic) && !isAbortedOrAbandoned(world, stored),
    );
    const isTruncated = allRecords.length === 0;
    const record = isTruncated
      ? state.lastRecords[event]
      : records.findLast((candidate) => isCommittedRecord(world, candidate));
    if (!record || !topics.includes(record.topic)) continue;
    // `checkElections` reports these losses.
    if (isTruncated && state.elections.topics.includes(record.topic)) continue;
    findings.exercised = true;
    if (effects.some(({ table }) => table.ofEvent(event).length > 0) || pendingEvents.has(event)) continue;
    if (records.some((stored) => isReachable(world, group, stored))) continue;
    if ([...records, record].some(wasRead)) continue;
    const deadLettered = findDeadLettered(world, group, event, records);
    if (!deadLettered?.isSafe)
      addEvidence(findings, explainLoss(state, world, group, event, record, deadLettered?.copy));
  }
  for (const { record } of unreadableRecords(state.outcomesWithoutId, world, group)) {
    if (!isCommittedRecord(world, record)) continue;
    findings.exercised = true;
    if (isReachable(world, group, record) || wasRead(record)) continue;
    const deadLettered = findDeadLettered(world, group, null, [record]);
    if (!deadLettered?.isSafe)
      addEvidence(findings, explainLoss(state, world, group, null, record, deadLettered?.copy));
  }
}

function explainLoss(
  state: State,
  world: WorldState,
  group: GroupInfo,
  event: string | null,
  record: PartitionOffset,
  deletedCopy: PartitionOffset | undefined,
): Evidence<Code> {
  const { topic, partition } = record;
  const { readOffsets } = state;
  const committed = world.committed(group.name, topic, partition);
  // The event was lost when the group last moved past the record or when the record was removed, whichever came first.
  const movedPastStep = stepMovedPast(readOffsets, group, record);
  const isTruncated = event !== null && world.recordsOf(event).length === 0;
  const removalStep = isTruncated ? state.truncatedAt[event] : deletionStep(readOffsets, record);
  const args = {
    event: event ?? '-',
    record: recordName(record),
    group: group.name,
    committed: committed === null ? '-' : String(committed),
    reset: group.reset,
  };
  if (deletedCopy) {
    const step = deletionStep(readOffsets, deletedCopy) ?? world.step;
    return { code: 'lost-after-parking', step, args: { ...args, topic: deletedCopy.topic } };
  }
  if (event === null) {
    const step = Math.min(movedPastStep ?? world.step, removalStep ?? world.step);
    return { code: 'lost-unparked', step, args: { ...args, topic: group.deadLetter ?? '' } };
  }
  const wasRemovedFirst = removalStep !== undefined && (movedPastStep === undefined || removalStep <= movedPastStep);
  if (wasRemovedFirst) {
    const isCompacted = !isTruncated && compactionStep(readOffsets, record) !== undefined;
    return { code: isCompacted ? 'lost-by-compaction' : 'lost-with-record', step: removalStep, args };
  }
  const position = restartPosition(world, group, partition, topic);
  let code: 'lost-without-position' | 'lost-behind-offset' | 'lost-behind-reset' = 'lost-behind-reset';
  if (position === null) code = 'lost-without-position';
  else if (position === committed) code = 'lost-behind-offset';
  const consumerStopStep = readOffsets.consumerStoppedAt[partitionKey(group.name, topic, partition)];
  return {
    code,
    // If the consumer never restarted, the group never moved past the record: use the step at which it stopped.
    step: movedPastStep ?? consumerStopStep ?? world.step,
    args,
  };
}
