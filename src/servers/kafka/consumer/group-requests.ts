import type { Instant } from '../../../common/base/time.ts';
import type { BrokerLink } from '../client/broker-link.ts';
import type { TopicPartition } from '../client/topic-partition.ts';
import type { ConsumerConfig } from '../config/client-config.ts';
import type { ErrorCode } from '../errors.ts';
import type { Respond } from '../protocol/api.ts';
import { consumerProtocolType } from '../protocol/consumer-protocol.ts';
import type { MemberIdentity } from '../protocol/heartbeat.ts';
import type { HeartbeatSchedule } from '../protocol/implied-heartbeats.ts';
import type { JoinGroupReply } from '../protocol/join-group.ts';
import type { Claim } from './assignors/assignor.ts';
import { assignGroup, encodeMemberMetadata, noClaim } from './assignors/group-assignment.ts';
import { type AssignorName, parseAssignors } from './assignors/names.ts';

export interface MembershipOptions {
  readonly group: string;
  readonly topics: readonly string[];
  readonly config: ConsumerConfig;
  /** `group.remote.assignor`, if it is set explicitly. Otherwise the member has no vote. */
  readonly remoteAssignor?: string | undefined;
}

/** A member's identity, and the requests that it sends to its coordinator under that identity. */
export class GroupRequests {
  readonly link: BrokerLink;
  readonly options: MembershipOptions;
  /** Empty until the broker assigns an id. */
  memberId = '';
  generationId = -1;
  /** A stand-in for the assignor's user data. Changing it changes the member's metadata. */
  userDataVersion = 0;
  /** The sticky assignor keeps the last assignment after a revocation, and even after leaving the group. */
  lastAssignment: Claim = noClaim;
  readonly assignors: readonly AssignorName[];

  constructor(link: BrokerLink, options: MembershipOptions) {
    this.link = link;
    this.options = options;
    this.assignors = parseAssignors(options.config['partition.assignment.strategy']);
  }

  get identity(): MemberIdentity {
    const { generationId, memberId } = this;
    return { generationId, memberId, groupInstanceId: this.options.config['group.instance.id'] };
  }

  /** Sends JoinGroup. A new dynamic member first gets its id, and then joins again with it. */
  join(owned: readonly TopicPartition[], now: Instant, respond: Respond<'JoinGroup'>): void {
    const { group, topics, config } = this.options;
    const { generationId: generation, userDataVersion } = this;
    const defaultMetadata = encodeMemberMetadata(
      topics,
      generation,
      { partitions: owned, generation },
      userDataVersion,
    );
    const metadataFor = (name: AssignorName) =>
      name === 'sticky'
        ? encodeMemberMetadata(topics, generation, this.lastAssignment, userDataVersion)
        : defaultMetadata;
    const request = {
      groupId: group,
      sessionTimeoutMs: config['session.timeout.ms'],
      rebalanceTimeoutMs: config['max.poll.interval.ms'],
      memberId: this.memberId,
      groupInstanceId: config['group.instance.id'],
      protocolType: consumerProtocolType,
      protocols: this.assignors.map((name) => ({ name, metadata: metadataFor(name) })),
    };
    this.link.send('JoinGroup', request, now, (reply, repliedAt) => {
      if (reply.errorCode !== 'MEMBER_ID_REQUIRED') return respond(reply, repliedAt);
      this.memberId = reply.memberId;
      this.join(owned, repliedAt, respond);
    });
  }

  /** Sends SyncGroup. The leader includes the assignment for the whole group. */
  sync(
    joined: JoinGroupReply,
    partitionCountOf: (topic: string) => number,
    now: Instant,
    respond: Respond<'SyncGroup'>,
  ): void {
    const protocol = { protocolType: consumerProtocolType, protocolName: joined.protocolName };
    const assignments = joined.skipAssignment ? [] : assignGroup(joined, partitionCountOf);
    this.link.send('SyncGroup', { ...this.#sender(), ...protocol, assignments }, now, respond);
  }

  heartbeat(now: Instant): ErrorCode {
    return this.link.request('Heartbeat', this.#sender(), now).errorCode;
  }

  /** The error that a heartbeat would get now. Does not renew the session. */
  heartbeatError(): ErrorCode {
    return this.link.request('ImpliedHeartbeats', this.#sender()).errorCode;
  }

  /** Starts the regular heartbeats, or stops them if `schedule` is null. */
  implyHeartbeats(schedule: HeartbeatSchedule | null, now: Instant): void {
    this.link.request('ImpliedHeartbeats', { ...this.#sender(), schedule }, now);
  }

  /** A dynamic member leaves the group. A static one, or one that cannot reach the broker, only stops its heartbeats (rule G7). */
  leave(now: Instant): void {
    const { groupId, memberId, groupInstanceId } = this.#sender();
    if (groupInstanceId !== null || this.link.network.isBrokerDown) this.implyHeartbeats(null, now);
    else this.link.request('LeaveGroup', { groupId, members: [{ memberId, groupInstanceId }] }, now);
  }

  #sender(): MemberIdentity & { readonly groupId: string } {
    return { groupId: this.options.group, ...this.identity };
  }
}
