import type { Instant } from '../../base/time.js';
import type { BrokerLink } from '../client/broker-link.js';
import type { ConsumerConfig } from '../config/client-config.js';
import type { ErrorCode } from '../errors.js';
import type { Respond } from '../protocol/api.js';
import { consumerProtocolType, encodeSubscription } from '../protocol/consumer-protocol.js';
import type { MemberIdentity } from '../protocol/heartbeat.js';
import type { HeartbeatSchedule } from '../protocol/implied-heartbeats.js';
import { bytesOf } from '../protocol/record-text.js';
import type { SyncGroupRequest } from '../protocol/sync-group.js';

export interface MembershipOptions {
  readonly group: string;
  readonly topic: string;
  readonly config: ConsumerConfig;
}

const assignor = 'range';

/** A member's identity, and the requests that it sends to its coordinator under that identity. */
export class GroupRequests {
  /** Empty until the broker has given one. */
  memberId = '';
  generationId = -1;
  /** Stands for the assignor's user data: a new value changes the member's metadata. */
  userDataVersion = 0;

  constructor(
    readonly link: BrokerLink,
    readonly options: MembershipOptions,
  ) {}

  get identity(): MemberIdentity {
    const { generationId, memberId } = this;
    return { generationId, memberId, groupInstanceId: this.options.config['group.instance.id'] };
  }

  /** A new dynamic member first gets its id, and joins again with it. */
  join(now: Instant, respond: Respond<'JoinGroup'>): void {
    const { group, topic, config } = this.options;
    const metadata = encodeSubscription([topic], bytesOf(String(this.userDataVersion)), this.generationId);
    const request = {
      groupId: group,
      sessionTimeoutMs: config['session.timeout.ms'],
      rebalanceTimeoutMs: config['max.poll.interval.ms'],
      memberId: this.memberId,
      groupInstanceId: config['group.instance.id'],
      protocolType: consumerProtocolType,
      protocols: [{ name: assignor, metadata }],
    };
    this.link.send('JoinGroup', request, now, (reply, at) => {
      if (reply.errorCode !== 'MEMBER_ID_REQUIRED') return respond(reply, at);
      this.memberId = reply.memberId;
      this.join(at, respond);
    });
  }

  sync(assignments: SyncGroupRequest['assignments'], now: Instant, respond: Respond<'SyncGroup'>): void {
    const protocol = { protocolType: consumerProtocolType, protocolName: assignor };
    this.link.send('SyncGroup', { ...this.#sender(), ...protocol, assignments }, now, respond);
  }

  heartbeat(now: Instant): ErrorCode {
    return this.link.ask('Heartbeat', this.#sender(), now).errorCode;
  }

  /** The error that a heartbeat would get now. Does not renew the session. */
  heartbeatError(): ErrorCode {
    return this.link.ask('ImpliedHeartbeats', this.#sender()).errorCode;
  }

  /** Starts the regular heartbeats, or with null stops them. */
  implyHeartbeats(schedule: HeartbeatSchedule | null, now: Instant): void {
    this.link.ask('ImpliedHeartbeats', { ...this.#sender(), schedule }, now);
  }

  /** A dynamic member leaves the group; a static one only stops its heartbeats (rule G7). */
  leave(now: Instant): void {
    const { groupId, memberId, groupInstanceId } = this.#sender();
    if (groupInstanceId !== null) this.implyHeartbeats(null, now);
    else this.link.ask('LeaveGroup', { groupId, members: [{ memberId, groupInstanceId }] }, now);
  }

  #sender(): MemberIdentity & { readonly groupId: string } {
    return { groupId: this.options.group, ...this.identity };
  }
}
