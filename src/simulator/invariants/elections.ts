// The part of no-lost-event for topics that declare replicas. A new leader may be missing any record, but that is a
// loss only if the record was acknowledged. Otherwise the producer knows that it must resend.

import { type PartitionOffset, recordName } from '../../common/model/record.ts';
import type { OperationDone, RecordRef } from '../trace/event.ts';
import type { RecordAppended } from '../trace/store-event.ts';
import { topicsOf } from '../trace/world-event.ts';
import type { WorldState } from '../trace/world-state.ts';
import type { CheckedEvent } from './checked-event.ts';
import { addEvidence, type Findings } from './findings.ts';
import { newDictionary } from './invariant.ts';
import { isAbortedOrAbandoned } from './transactions.ts';

interface SentRecord extends PartitionOffset {
  readonly event: string;
}

export interface Elections {
  /** The topics that declare replicas. */
  readonly topics: string[];
  /** The latest acknowledged record, by topic and event. */
  readonly acknowledged: Record<string, SentRecord>;
  /** The records in each producer's open transaction. They count as acknowledged when it commits. */
  readonly inTransaction: Record<string, SentRecord[]>;
  /** The step at which a leader election lost an event's record, keyed by topic and event. */
  readonly lossSteps: Record<string, number>;
}

export function newElections(): Elections {
  return { topics: [], acknowledged: newDictionary(), inTransaction: newDictionary(), lossSteps: newDictionary() };
}

export function mayAcknowledge({ topics }: Elections, event: CheckedEvent): boolean {
  if (topics.length === 0) return false;
  if (event.kind === 'transaction-began') return true;
  if (event.kind === 'record-appended') return event.transactionalId !== undefined;
  return event.kind === 'operation' && (event.name === 'produce' || event.name === 'commit-transaction');
}

export function trackElections(state: Elections, event: CheckedEvent, world: WorldState): void {
  if (event.kind === 'world-began')
    state.topics.push(...event.topics.flatMap((topic) => (topic.replicas ? topic.name : [])));
  if (state.topics.length === 0) return;
  if (event.kind === 'record-appended' && event.initial) acknowledge(state, [{ ...event.record, event: event.event }]);
  if (event.kind === 'record-appended') trackRecord(state, event, world);
  if (event.kind === 'transaction-began') state.inTransaction[event.actor] = [];
  if (event.kind === 'operation' && event.client === 'ok') trackReply(state, event, world);
  if (event.kind !== 'log-truncated') return;
  for (const [key, { topic, partition, offset }] of Object.entries(state.acknowledged)) {
    if (topic === event.topic && partition === event.partition && offset >= event.offset)
      state.lossSteps[key] ??= world.step;
  }
}

/**
 * Tracks a transaction's records from appends rather than replies, because a commit flushes queued records itself and a
 * reply may arrive after an abort.
 */
function trackRecord(state: Elections, { record, event, transactionalId }: RecordAppended, world: WorldState): void {
  const transaction = transactionalId === undefined ? undefined : world.transactions.get(transactionalId);
  if (event === null || transaction?.state !== 'open') return;
  const { topic, partition, offset } = record;
  state.inTransaction[transaction.process ?? '']?.push({ topic, partition, offset, event });
}

function trackReply(
  state: Elections,
  { actor, name, subject: eventId, result }: OperationDone,
  world: WorldState,
): void {
  const transactionRecords = state.inTransaction[actor];
  if (name === 'commit-transaction' && transactionRecords) {
    acknowledge(state, transactionRecords);
    transactionRecords.length = 0;
  }
  if (name !== 'produce' || eventId === null || transactionRecords) return;
  // With acks=0 the reply has no offset.
  const repliedRecord = result?.kind === 'record' ? result.record : undefined;
  const record = repliedRecord ?? world.recordsOf(eventId).at(-1);
  if (record) acknowledge(state, [{ ...record, event: eventId }]);
}

function acknowledge({ topics, acknowledged, lossSteps }: Elections, records: readonly RecordRef[]): void {
  for (const { topic, partition, offset, event } of records) {
    if (event === null || !topics.includes(topic)) continue;
    acknowledged[topicEventKey(topic, event)] = { topic, partition, offset, event };
    delete lossSteps[topicEventKey(topic, event)];
  }
}

export function isAcknowledged({ acknowledged }: Elections, topic: string, event: string): boolean {
  return acknowledged[topicEventKey(topic, event)] !== undefined;
}

/** Reports events lost in a leader election, unless a relay will resend them or every consumer already stored them. */
export function checkElections<Code extends string>(
  findings: Findings<Code | 'lost-in-election'>,
  { acknowledged, lossSteps }: Elections,
  world: WorldState,
  pendingEvents: ReadonlySet<string>,
): void {
  for (const [key, sent] of Object.entries(acknowledged)) {
    const { topic, event } = sent;
    findings.exercised = true;
    if (pendingEvents.has(event)) continue;
    const isInLog = world
      .recordsOf(event)
      .some((record) => record.topic === topic && !isAbortedOrAbandoned(world, record));
    if (isInLog || isStoredByEveryGroup(sent, world)) continue;
    const args = { event, record: recordName(sent) };
    addEvidence(findings, { code: 'lost-in-election', step: lossSteps[key] ?? world.step, args });
  }
}

/** Only groups with an `effect` table count, and there must be at least one. */
function isStoredByEveryGroup({ topic, event }: SentRecord, world: WorldState): boolean {
  const tablesPerGroup = [...world.groups.values()]
    .filter((group) => topicsOf(group).includes(topic))
    .map(({ name }) => world.effectTablesOf(name))
    .filter((tables) => tables.length > 0);
  if (tablesPerGroup.length === 0) return false;
  return tablesPerGroup.every((tables) => tables.some(({ table }) => table.ofEvent(event).length > 0));
}

function topicEventKey(topic: string, event: string): string {
  return `${topic} ${event}`;
}
