import type { BrokerEvent, GroupView } from '../../kafka/broker/broker-event.js';
import { consumerProtocolType, decodeAssignment } from '../../kafka/protocol/consumer-protocol.js';
import type { BatchRecord } from '../../kafka/protocol/record-batch.js';
import type { ServeWording } from '../../wording/en/serve.js';
import type { MemberNames } from './member-names.js';
import type { Tone } from './serve-line.js';
import { bytesText, nameText } from './shown-text.js';

/** A line without its time. */
export type Told = readonly [sign: string, text: string, tone: Tone];

type EventOf<Kind> = Extract<BrokerEvent, { kind: Kind }>;

/** A batch with more records gets one line. */
const linesPerBatch = 5;
const shownBytes = { key: 64, value: 160 };

/** Returns null if the event is no news, and otherwise a function that words it. Keeps `names` up to date either way. */
export function tellBrokerEvent(event: BrokerEvent, names: MemberNames, words: ServeWording): (() => Told[]) | null {
  const { facts } = words;
  const one = (sign: string, tone: Tone, text: () => string) => (): Told[] => [[sign, text(), tone]];
  switch (event.kind) {
    case 'batch-appended':
      return () => recordTexts(event, words).map((text) => ['+', text, 'added']);
    case 'batch-repeated':
      return one('=', 'warning', () => words.repeated(nameText(event.clientId), `${logOf(event)}@${event.baseOffset}`));
    case 'topic-created':
      return one('+', 'plain', () => words.topicCreated(event.topic, event.partitions, senderOf(event)));
    case 'topic-deleted':
      return one('-', 'removed', () => words.topicDeleted(event.topic, senderOf(event)));
    case 'partitions-added':
      return one('+', 'plain', () => words.partitionsAdded(event.topic, event.from, event.to));
    case 'log-start-moved':
      return one('-', 'removed', () => facts.logStart(logOf(event), event.from, event.to, event.cause));
    case 'log-truncated':
      return one('-', 'removed', () => facts.truncated(logOf(event), event.to));
    case 'offset-committed': {
      const { group, offset, previous } = event;
      // A client's timer commits the same offset again and again.
      if (offset === previous) return null;
      const backFrom = previous !== null && previous > offset ? previous : null;
      return one('✓', backFrom === null ? 'plain' : 'warning', () =>
        words.committed(nameText(group), logOf(event), offset, senderOf(event), backFrom),
      );
    }
    case 'offset-expired':
      return one('-', 'removed', () => facts.expired(nameText(event.group), logOf(event), event.offset));
    case 'member-joined': {
      const name = names.of(event);
      return one('·', 'quiet', () => words.joins(name, nameText(event.group)));
    }
    case 'member-removed': {
      const name = names.remove(event);
      const tone = event.cause === 'left' ? 'plain' : 'warning';
      return one('-', tone, () => facts.removed(name, nameText(event.group), event.cause));
    }
    case 'producer-initialized':
    case 'transaction-began':
    case 'transaction-ended':
    case 'marker-appended':
    case 'offset-sent':
    case 'transactional-id-expired':
    case 'log-compacted':
    case 'node-changed':
    case 'replicas-changed':
      return null;
    case 'group-changed':
      return event.state === 'Stable' ? one('·', 'plain', () => groupText(event, names, words)) : null;
  }
}

export function logOf({ topic, partition }: { readonly topic: string; readonly partition: number }): string {
  return `${nameText(topic)}-${partition}`;
}

/** The set-up has no client id. */
function senderOf({ clientId }: { readonly clientId: string }): string | null {
  return clientId === '' ? null : nameText(clientId);
}

function recordTexts(event: EventOf<'batch-appended'>, words: ServeWording): string[] {
  const { records, baseOffset } = event.batch;
  const placeOf = ({ offsetDelta }: BatchRecord) => `${logOf(event)}@${baseOffset + offsetDelta}`;
  const contentOf = ({ key, value }: BatchRecord) =>
    words.content(
      key && bytesText(key, shownBytes.key, words.bytes),
      value && bytesText(value, shownBytes.value, words.bytes),
    );
  const [first, last] = [records[0], records.at(-1)];
  if (!first || !last || records.length <= linesPerBatch)
    return records.map((record) => words.record(placeOf(record), senderOf(event), contentOf(record)));
  const range = `${placeOf(first)}..${baseOffset + last.offsetDelta}`;
  return [words.record(range, senderOf(event), words.batch(records.length, contentOf(first)))];
}

function groupText({ group, generation, members, protocolType }: GroupView, names: MemberNames, words: ServeWording) {
  const shares = members.map((member) => {
    const name = names.of({ ...member, group });
    if (protocolType !== consumerProtocolType) return name;
    const topics = [...decodeAssignment(member.assignment)].filter(([, partitions]) => partitions.length > 0);
    const held = topics.map(
      ([topic, partitions]) => `${nameText(topic)} [${partitions.toSorted((a, b) => a - b).join(', ')}]`,
    );
    return words.share(name, held.join(', '));
  });
  return words.rebalanced(nameText(group), generation, shares.join('; '));
}
