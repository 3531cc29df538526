import type { Instant } from '../../../common/base/time.ts';
import type { BrokerLink } from '../client/broker-link.ts';
import type { TopicPartition } from '../client/topic-partition.ts';
import type { ErrorCode } from '../errors.ts';
import { specialEpochs } from '../protocol/consumer-group.ts';
import { listPartitions, toAssignment } from '../protocol/consumer-protocol.ts';
import type { MemberIdentity } from '../protocol/heartbeat.ts';
import type { HeartbeatSchedule } from '../protocol/implied-heartbeats.ts';
import type { MembershipOptions } from './group-requests.ts';

/** The heartbeats of a member with the consumer group protocol, and what their replies have told it. */
export class EpochRequests {
  readonly link: BrokerLink;
  readonly options: MembershipOptions;
  /** Empty until the first join. The Java client invents a random id, and also keeps it for life. */
  memberId = '';
  epoch: number = specialEpochs.join;
  heartbeatInterval = 0;
  /** The partitions that the client last reported as its own. */
  acknowledged: readonly TopicPartition[] = [];
  /** The partitions in the broker's latest reply. */
  target: readonly TopicPartition[] = [];
  /** Stands for a change of the subscription that moves no partition. */
  subscriptionVersion = 0;

  constructor(link: BrokerLink, options: MembershipOptions) {
    this.link = link;
    this.options = options;
  }

  /** A client that is out of its group commits without an epoch. */
  get identity(): MemberIdentity {
    const { memberId, epoch, options } = this;
    return { memberId, generationId: epoch > 0 ? epoch : -1, groupInstanceId: options.config['group.instance.id'] };
  }

  heartbeat(now: Instant): ErrorCode {
    const reply = this.#send(this.epoch, now);
    if (reply.errorCode) return reply.errorCode;
    this.memberId = reply.memberId ?? this.memberId;
    this.epoch = reply.memberEpoch;
    this.heartbeatInterval = reply.heartbeatIntervalMs;
    if (reply.assignment) this.target = listPartitions(reply.assignment);
    return null;
  }

  /** Whether a heartbeat would only renew the session. */
  get isSettled(): boolean {
    return this.link.request('ImpliedHeartbeats', this.#sender()).errorCode === null;
  }

  /** Starts the regular heartbeats, or stops them if `schedule` is null. */
  implyHeartbeats(schedule: HeartbeatSchedule | null, now: Instant): void {
    this.link.request('ImpliedHeartbeats', { ...this.#sender(), schedule }, now);
  }

  /** A static member keeps its place until its session expires. */
  leave(now: Instant): void {
    this.implyHeartbeats(null, now);
    const isStatic = this.identity.groupInstanceId !== null;
    if (!this.link.network.isBrokerDown) this.#send(isStatic ? specialEpochs.staticLeave : specialEpochs.leave, now);
  }

  /** Prepares the next join. */
  reset(): void {
    this.epoch = specialEpochs.join;
    this.acknowledged = [];
    this.target = [];
  }

  #send(memberEpoch: number, now: Instant) {
    const { group, topics, config, remoteAssignor = null } = this.options;
    const missingTopics = this.subscriptionVersion > 0 ? [`missing topic ${this.subscriptionVersion}`] : [];
    const request = {
      groupId: group,
      memberId: this.memberId,
      memberEpoch,
      instanceId: config['group.instance.id'],
      rebalanceTimeoutMs: config['max.poll.interval.ms'],
      subscribedTopicNames: [...topics, ...missingTopics],
      subscribedTopicRegex: null,
      serverAssignor: remoteAssignor,
      topicPartitions: toAssignment(this.acknowledged),
    };
    return this.link.request('ConsumerGroupHeartbeat', request, now);
  }

  #sender(): MemberIdentity & { readonly groupId: string } {
    return { groupId: this.options.group, ...this.identity };
  }
}
