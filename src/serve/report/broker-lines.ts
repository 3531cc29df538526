import { formatGeneration } from '../../common/model/generation.ts';
import type { PartitionRef, PhraseForm } from '../../common/model/place-text.ts';
import type { BrokerEvent, CompactionCause, GroupView } from '../../servers/kafka/broker/broker-event.ts';
import {
  type Assignment,
  consumerProtocolType,
  decodeAssignment,
} from '../../servers/kafka/protocol/consumer-protocol.ts';
import type { BatchRecord } from '../../servers/kafka/protocol/record-batch.ts';
import type { ServeWording } from '../messages/serve.en.ts';
import type { MemberNames } from './member-names.ts';
import { replicaLine } from './replica-lines.ts';
import type { LogEntry, Tone } from './serve-line.ts';
import { bytesText, nameText, truncateTopicName } from './shown-text.ts';
import { transactionLine } from './transaction-lines.ts';

export type { LogEntry };

type EventOf<Kind> = Extract<BrokerEvent, { kind: Kind }>;

/** A batch with more records than this is summarized in one line. */
const linesPerBatch = 5;
const shownBytes = { key: 64, value: 160 };

/**
 * Returns a function that formats the event, or null if the event is not worth logging. Updates `names` in both cases.
 */
export function describeBrokerEvent(
  event: BrokerEvent,
  names: MemberNames,
  words: ServeWording,
): (() => LogEntry[]) | null {
  const { facts, places } = words;
  const formatPartition = (place: PartitionRef, form: PhraseForm = 'alone') =>
    places.partition(truncateTopicName(place), form);
  const lazyEntry = (sign: string, tone: Tone, text: () => string) => (): LogEntry[] => [[sign, text(), tone]];
  switch (event.kind) {
    case 'batch-appended':
      return () => recordTexts(event, words).map((text) => ['+', text, 'added']);
    case 'batch-repeated':
      return lazyEntry('=', 'warning', () =>
        words.duplicateDropped(nameText(event.clientId), places.records(truncateTopicName(event), event.baseOffset)),
      );
    case 'topic-created':
      return lazyEntry('+', 'plain', () => words.topicCreated(event.topic, event.partitions, senderOf(event)));
    case 'topic-altered': {
      const settings = event.settings && Object.entries(event.settings).map((pair) => nameText(pair.join('=')));
      return lazyEntry('~', 'plain', () => words.topicAltered(event.topic, senderOf(event), settings));
    }
    case 'topic-deleted':
      return lazyEntry('-', 'removed', () => words.topicDeleted(event.topic, senderOf(event)));
    case 'partitions-added':
      return lazyEntry('+', 'plain', () => words.partitionsAdded(event.topic, event.from, event.to));
    case 'log-start-moved':
      return lazyEntry('-', 'removed', () => facts.logStart(formatPartition(event), event.from, event.to, event.cause));
    case 'log-truncated':
      return lazyEntry('-', 'removed', () => facts.truncated(formatPartition(event), event.to));
    case 'offset-committed': {
      const { group, offset, previous } = event;
      // Auto-commit repeatedly commits the same offset.
      if (offset === previous) return null;
      const rewoundFrom = previous !== null && previous > offset ? previous : null;
      return lazyEntry('✓', rewoundFrom === null ? 'plain' : 'warning', () =>
        words.committed(nameText(group), formatPartition(event, 'inside'), offset, senderOf(event), rewoundFrom),
      );
    }
    case 'offset-expired':
      return lazyEntry('-', 'removed', () =>
        facts.expired(nameText(event.group), formatPartition(event, 'inside'), event.offset),
      );
    case 'member-joined': {
      const name = names.nameOf(event);
      return lazyEntry('·', 'quiet', () => words.joins(name, nameText(event.group)));
    }
    case 'member-removed': {
      const name = names.remove(event);
      const tone = event.cause === 'left' ? 'plain' : 'warning';
      return lazyEntry('-', tone, () => facts.removed(name, nameText(event.group), event.cause, event.groupType));
    }
    case 'transaction-began':
      return null;
    case 'producer-initialized':
    case 'transaction-ended':
    case 'marker-appended':
    case 'offset-sent':
    case 'transactional-id-expired':
      return () => [transactionLine(event, words)];
    case 'log-compacted':
      return lazyEntry('-', 'removed', () => words.compacted(formatPartition(event), countByCause(event.removed)));
    case 'node-changed':
      // The command that changed it prints a confirmation.
      return null;
    case 'replicas-changed': {
      const line = replicaLine(event, words);
      return line && (() => [line]);
    }
    case 'group-changed': {
      if (event.state === 'Dead') return lazyEntry('-', 'removed', () => words.groupDeleted(nameText(event.group)));
      if (event.state !== 'Stable') return null;
      const revoked = names.recordAssignments(event);
      return lazyEntry('·', 'plain', () => groupText(event, revoked, names, words));
    }
  }
}

function countByCause(removed: EventOf<'log-compacted'>['removed']): [CompactionCause, number][] {
  const counts = new Map<CompactionCause, number>();
  for (const { cause } of removed) counts.set(cause, (counts.get(cause) ?? 0) + 1);
  return [...counts];
}

/** Returns the producer's display name, or null for records written during setup, which have no client id. */
function senderOf({ clientId }: { readonly clientId: string }): string | null {
  return clientId === '' ? null : nameText(clientId);
}

function recordTexts(event: EventOf<'batch-appended'>, words: ServeWording): string[] {
  const { records, baseOffset } = event.batch;
  const transactionalId = event.transactionalId === undefined ? null : nameText(event.transactionalId);
  const line = (from: BatchRecord, to: BatchRecord, content: string) => {
    const place = words.places.records(
      truncateTopicName(event),
      baseOffset + from.offsetDelta,
      baseOffset + to.offsetDelta,
    );
    return words.record(place, senderOf(event), content, transactionalId);
  };
  const contentOf = ({ key, value }: BatchRecord) =>
    words.content(
      key && bytesText(key, shownBytes.key, words.bytes),
      value && bytesText(value, shownBytes.value, words.bytes),
    );
  const first = records[0];
  const last = records.at(-1);
  if (!first || !last || records.length <= linesPerBatch)
    return records.map((record) => line(record, record, contentOf(record)));
  return [line(first, last, words.batch(records.length, contentOf(first)))];
}

function groupText(view: GroupView, revoked: Assignment, names: MemberNames, words: ServeWording): string {
  const { group, generation, members, protocolType } = view;
  const assignmentTexts = members.map((member) => {
    const name = names.nameOf({ ...member, group });
    return protocolType === consumerProtocolType
      ? words.assignment(name, formatAssignment(decodeAssignment(member.assignment)))
      : name;
  });
  if (revoked.size > 0) assignmentTexts.push(words.unassignedPartitions(formatAssignment(revoked)));
  return words.rebalanced(nameText(group), formatGeneration(generation, view.groupType), assignmentTexts.join('; '));
}

function formatAssignment(assignment: Assignment): string {
  return [...assignment]
    .filter(([, partitions]) => partitions.length > 0)
    .map(([topic, partitions]) => `${nameText(topic)} [${partitions.toSorted((a, b) => a - b).join(', ')}]`)
    .join(', ');
}
