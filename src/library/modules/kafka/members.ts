// The group protocol, as one start of a service sees it. The process's simulated consumer represents the service at the
// broker, so a join is answered at once, with that consumer's partitions.

import type { TopicPartition } from '../../../servers/kafka/client/topic-partition.js';
import { decodeSubscribedTopics, encodeAssignment } from '../../../servers/kafka/protocol/consumer-protocol.js';
import { topicsOf } from '../../../simulator/trace/world-event.js';
import type { ProgramInstance } from '../instance.js';
import type { Channel, Exchange } from './exchange.js';
import { checkSubscription } from './problems.js';

export interface Member {
  /** False in another group than that of the process. Such a member gets no records. */
  readonly isTested: boolean;
  readonly channel: Channel;
  /** The subscribed topics that no other member of this process reads. */
  readonly topics: readonly string[];
  /** Null until it has its assignment. */
  partitions: readonly TopicPartition[] | null;
  /** The group has removed it. It finds out with its next commit, heartbeat or fetch. */
  isEvicted: boolean;
}

export class Members {
  /** Whether a member has ever subscribed to a topic in the group of the process. */
  hasSubscribed = false;
  readonly #members = new Map<string, Member>();
  #generation = 0;

  constructor(readonly instance: ProgramInstance) {}

  get tested(): Member[] {
    return [...this.#members.values()].filter(({ isTested, topics }) => isTested && topics.length > 0);
  }

  isCurrent(memberId: string): boolean {
    return this.#members.get(memberId)?.isEvicted === false;
  }

  /** A fetch names no member. */
  findReader(topic: string): Member | undefined {
    return this.tested.find(({ topics }) => topics.includes(topic));
  }

  join(exchange: Exchange<'JoinGroup'>): void {
    const { body, channel } = exchange;
    const { process } = this.instance;
    const { name: protocolName = '', metadata = new Uint8Array() } = body.protocols[0] ?? {};
    const subscribed = decodeSubscribedTopics(metadata) ?? [];
    const failure = checkSubscription(process, body.groupId, subscribed);
    if (failure) {
      this.instance.fail(failure);
      return;
    }
    const isTested = body.groupId === process.group?.name;
    this.leave(body.memberId);
    if (isTested) this.#dropPredecessors(subscribed);
    const groupTopics = process.group ? topicsOf(process.group) : [];
    const topics = subscribed.filter((topic) => (isTested ? !this.findReader(topic) : !groupTopics.includes(topic)));
    const generationId = ++this.#generation;
    const memberId = body.memberId || `member-${generationId}`;
    this.#members.set(memberId, { isTested, channel, topics, partitions: null, isEvicted: false });
    this.hasSubscribed ||= isTested && topics.length > 0;
    exchange.reply({ generationId, protocolName, memberId, leader: memberId, members: [{ memberId, metadata }] });
  }

  sync(exchange: Exchange<'SyncGroup'>): void {
    const member = this.#members.get(exchange.body.memberId);
    if (!member) {
      exchange.fail('UNKNOWN_MEMBER_ID');
      return;
    }
    member.partitions = this.instance.readBroker(() => this.#listPartitions(member));
    const byTopic = new Map<string, number[]>();
    for (const { topic, partition } of member.partitions)
      byTopic.set(topic, [...(byTopic.get(topic) ?? []), partition]);
    exchange.reply({ assignment: encodeAssignment(byTopic) });
  }

  leave(memberId: string): void {
    this.#members.delete(memberId);
  }

  /** Whether the scenario has changed the partitions of the process since a member joined. */
  get hasOutdatedAssignment(): boolean {
    return this.tested
      .filter(({ partitions, isEvicted }) => partitions && !isEvicted)
      .some((member) => JSON.stringify(member.partitions) !== JSON.stringify(this.#listPartitions(member)));
  }

  #listPartitions({ isTested, topics }: Member): TopicPartition[] {
    // A client without any partition polls with a timer, which would move the clock.
    if (!isTested) return topics.map((topic) => ({ topic, partition: 0 }));
    return this.instance.process.consumer?.client.assigned().filter(({ topic }) => topics.includes(topic)) ?? [];
  }

  /** A client that was evicted or disconnected joins again without its member id. */
  #dropPredecessors(subscribed: readonly string[]): void {
    for (const [id, { isEvicted, channel, topics }] of this.#members) {
      const isGone = isEvicted || channel.state !== 'open';
      if (isGone && topics.some((topic) => subscribed.includes(topic))) this.leave(id);
    }
  }
}
