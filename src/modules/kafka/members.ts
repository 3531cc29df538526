// The group protocol, as one start of a service sees it. The process's simulated consumer represents the service at the
// broker, so a join is answered at once, with that consumer's partitions.

import type { TopicPartition } from '../../servers/kafka/client/topic-partition.js';
import { decodeSubscribedTopics, encodeAssignment } from '../../servers/kafka/protocol/consumer-protocol.js';
import { topicsOf } from '../../simulator/trace/world-event.js';
import type { ProgramInstance } from '../instance/instance.js';
import type { Channel, Exchange } from './exchange.js';
import { checkSubscription, kafkaProblems } from './problems.js';

export interface Member {
  readonly id: string;
  readonly channel: Channel;
  readonly topics: readonly string[];
  /** Null until it has its assignment. */
  partitions: readonly TopicPartition[] | null;
  /** The group has removed it. It finds out with its next commit, heartbeat or fetch. */
  isEvicted: boolean;
}

export class Members {
  /** The member in the group of the process. Only it gets records. */
  tested: Member | null = null;
  /** Whether there has ever been such a member. */
  hasSubscribed = false;
  readonly otherGroups = new Set<string>();
  readonly #members = new Map<string, Member>();
  #generation = 0;

  constructor(readonly instance: ProgramInstance) {}

  /** Whether the scenario has changed the partitions of the process since the member joined. */
  get hasOutdatedAssignment(): boolean {
    const { tested } = this;
    if (!tested?.partitions || tested.isEvicted) return false;
    return JSON.stringify(tested.partitions) !== JSON.stringify(this.#listPartitions(tested));
  }

  isCurrent(memberId: string): boolean {
    return this.#members.get(memberId)?.isEvicted === false;
  }

  join(exchange: Exchange<'JoinGroup'>): void {
    const { body, channel } = exchange;
    const { instance } = this;
    const { name: protocolName = '', metadata = new Uint8Array() } = body.protocols[0] ?? {};
    const topics = decodeSubscribedTopics(metadata) ?? [];
    const failure = checkSubscription(instance.process, body.groupId, topics);
    if (failure) instance.fail(failure);
    this.leave(body.memberId);
    const generationId = ++this.#generation;
    const memberId = body.memberId || `member-${generationId}`;
    const member = { id: memberId, channel, topics, partitions: null, isEvicted: false };
    this.#members.set(memberId, member);
    if (body.groupId !== instance.process.group?.name) this.otherGroups.add(body.groupId);
    else if (topics.length > 0) this.#replaceTested(member, body.groupId);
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
    if (this.tested?.id === memberId) this.tested = null;
  }

  /** A client that was evicted or disconnected joins again without its member id. */
  #replaceTested(member: Member, group: string): void {
    const { tested, instance } = this;
    if (tested && !tested.isEvicted && tested.channel.state === 'open')
      instance.fail(kafkaProblems.sharedGroup(instance.caller, group));
    if (tested) this.leave(tested.id);
    this.tested = member;
    this.hasSubscribed = true;
  }

  #listPartitions(member: Member): TopicPartition[] {
    const { consumer, group } = this.instance.process;
    const { topics } = member;
    if (member === this.tested) return consumer?.client.assigned().filter(({ topic }) => topics.includes(topic)) ?? [];
    // A client without any partition polls with a timer, which would move the clock. But a fetch names no member, so
    // only its topics show whose it is.
    const testedTopics = group ? topicsOf(group) : [];
    return topics.filter((topic) => !testedTopics.includes(topic)).map((topic) => ({ topic, partition: 0 }));
  }
}
