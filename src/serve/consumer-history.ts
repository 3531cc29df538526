import type { GroupView } from '../servers/kafka/broker/broker-event.ts';
import type { PartitionLog } from '../servers/kafka/broker/partition-log.ts';
import type { WireRequest } from '../servers/wire/kafka/codec/frames.ts';
import type { TopicNames } from '../servers/wire/kafka/faults/request-summary.ts';
import type { PortEvent } from '../servers/wire/kafka/port-event.ts';
import { ruleText } from './report/rule-text.ts';

/** Remembers what consumers asked for, which the broker's state does not show, to explain why a group is behind. */
export class ConsumerHistory {
  private readonly topicName: TopicNames;
  /** The lowest offset that each client has fetched from each partition. A fetch does not name its group. */
  readonly #lowestFetchedOffsets = new Map<string, number>();
  /** The latest commit that a fault kept from the broker, for each group and partition. */
  readonly #faultedCommits = new Map<string, { readonly offset: number; readonly rule: string }>();

  constructor(topicName: TopicNames) {
    this.topicName = topicName;
  }

  recordRequest(request: WireRequest): void {
    if (request.api !== 'Fetch') return;
    for (const { topic, topicId, partitions } of request.body.topics)
      for (const { partition, fetchOffset } of partitions) {
        // Newer Fetch versions identify the topic only by its id.
        const name = topic || this.topicName(topicId);
        const key = toKey(request.clientId, name ?? '', partition);
        this.#lowestFetchedOffsets.set(key, Math.min(fetchOffset, this.#lowestFetchedOffsets.get(key) ?? fetchOffset));
      }
  }

  recordFault({ rule, request, broker }: Extract<PortEvent, { kind: 'fault' }>): void {
    if (request.group === null || broker.did === 'applied') return;
    for (const { topic, partition, offset } of request.partitions)
      this.#faultedCommits.set(toKey(request.group, topic, partition), { offset: offset ?? 0, rule: ruleText(rule) });
  }

  /** Returns the likely reason why the group is behind in one of its partitions, if there is any sign of one. */
  explainLag({ group, members }: GroupView, log: PartitionLog, committedOffset: number | null): string[] {
    const faultedCommit = this.#faultedCommits.get(toKey(group, log.topic, log.partition));
    if (faultedCommit && faultedCommit.offset > (committedOffset ?? -1))
      return [`A commit got the fault "${faultedCommit.rule}". Some clients commit again only after the next record.`];
    if (committedOffset !== null) return [];
    const hasReadFromStart = members.some(({ clientId }) => {
      const lowestOffset = this.#lowestFetchedOffsets.get(toKey(clientId, log.topic, log.partition));
      return lowestOffset !== undefined && lowestOffset <= log.start;
    });
    return hasReadFromStart
      ? ['The consumer reads from the first record, but has not committed an offset.']
      : ['A new group skips earlier records unless it sets fromBeginning: true or auto.offset.reset=earliest.'];
  }
}

function toKey(owner: string, topic: string, partition: number): string {
  return `${partition} ${topic} ${owner}`;
}
