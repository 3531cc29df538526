// The group protocol, as one start of a service sees it. The process's simulated consumer represents the service at the
// broker, so a join is answered at once, with that consumer's partitions.

import type { TopicPartition } from '../../servers/kafka/client/topic-partition.ts';
import { decodeSubscribedTopics, encodeAssignment } from '../../servers/kafka/protocol/consumer-protocol.ts';
import { topicsOf } from '../../simulator/trace/world-event.ts';
import { findDirectCaller } from '../call-stack.ts';
import type { ProgramInstance } from '../instance/instance.ts';
import type { Channel, Exchange } from './exchange.ts';
import { isKafkajsFile } from './kafkajs-files.ts';
import { checkSubscriptions } from './missing-setup.ts';
import { kafkaProblems } from './problems.ts';

export interface Member {
  readonly id: string;
  readonly channel: Channel;
  readonly topics: readonly string[];
  /** Null until it has its assignment. */
  partitions: readonly TopicPartition[] | null;
  /** The group has removed it. It finds out with its next commit, heartbeat or fetch. */
  isEvicted: boolean;
  /** Its next heartbeat is due at once, and fails. */
  mustRejoin: boolean;
  readonly sessionTimeoutMs: number;
}

export class Members {
  readonly instance: ProgramInstance;
  /** The member in the group of the process. Only it gets records. */
  tested: Member | null = null;
  /** Whether there has ever been such a member. */
  hasSubscribed = false;
  readonly otherGroups = new Set<string>();
  readonly #members = new Map<string, Member>();
  /** The topics of each group that it has joined since the last check. */
  readonly #unchecked = new Map<string, readonly string[]>();
  #generation = 0;

  constructor(instance: ProgramInstance) {
    this.instance = instance;
  }

  /** Whether the scenario has changed the partitions of the process since the member joined. */
  get hasOutdatedAssignment(): boolean {
    const { tested } = this;
    if (!tested?.partitions || tested.isEvicted) return false;
    return JSON.stringify(tested.partitions) !== JSON.stringify(this.#listPartitions(tested));
  }

  /**
   * Call it when the service waits, so that one message names all that its start has subscribed to.
   * @throws ModuleFailed if the scenario lacks a group or a topic.
   */
  checkSubscriptions(): void {
    const failure = checkSubscriptions(this.instance.process, this.#unchecked, this.hasSubscribed);
    this.#unchecked.clear();
    if (failure) throw failure;
  }

  isCurrent(memberId: string): boolean {
    return this.#members.get(memberId)?.isEvicted === false;
  }

  join(exchange: Exchange<'JoinGroup'>): void {
    const { body, channel } = exchange;
    const { instance } = this;
    const { name: protocolName = '', metadata = new Uint8Array() } = body.protocols[0] ?? {};
    const topics = decodeSubscribedTopics(metadata) ?? [];
    this.#unchecked.set(body.groupId, [...(this.#unchecked.get(body.groupId) ?? []), ...topics]);
    this.leave(body.memberId);
    const generationId = ++this.#generation;
    const memberId = body.memberId || `member-${generationId}`;
    const { sessionTimeoutMs } = body;
    const member = {
      id: memberId,
      channel,
      topics,
      partitions: null,
      isEvicted: false,
      mustRejoin: false,
      sessionTimeoutMs,
    };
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

  heartbeat(exchange: Exchange<'Heartbeat'>): void {
    const { memberId } = exchange.body;
    if (!this.isCurrent(memberId)) exchange.fail('UNKNOWN_MEMBER_ID');
    else if (this.#members.get(memberId)?.mustRejoin) exchange.fail('REBALANCE_IN_PROGRESS');
    else exchange.reply({});
  }

  /**
   * How far ahead the clock is for the code that reads it. kafkajs skips a heartbeat until its interval has passed, but
   * operations take no time. In a rebalance, the last heartbeat therefore seems to be a whole session timeout ago.
   */
  findClockLead(): number {
    if (!this.tested?.mustRejoin) return 0;
    const { file, functionName } = findDirectCaller();
    // The same file measures how long a join takes.
    const isHeartbeat = isKafkajsFile(file, 'group') && !/join/i.test(functionName ?? '');
    return isHeartbeat ? this.tested.sessionTimeoutMs : 0;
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
    const { partitions } = this.instance.process.world.recorder.monitor.world;
    return topics
      .filter((topic) => partitions.has(topic) && !testedTopics.includes(topic))
      .map((topic) => ({ topic, partition: 0 }));
  }
}
