import { earliest, type Instant } from '../../../../common/base/time.ts';
import { partitionName, type TopicPartition } from '../../client/topic-partition.ts';
import { SERVER_ASSIGNORS, type ServerAssignorName, type TopicPattern } from '../../protocol/consumer-group.ts';
import { consumerProtocolType, encodeAssignment, toAssignment } from '../../protocol/consumer-protocol.ts';
import { type AwaitedMember, BaseGroup, type BaseMember, sessionEnd } from '../base-group.ts';
import type { GroupState, GroupView } from '../broker-event.ts';

interface HeldPartition extends TopicPartition {
  /** The member's epoch when it got the partition (KIP-1251). */
  readonly since: number;
}

export interface ConsumerMember extends BaseMember {
  epoch: number;
  previousEpoch: number;
  topicNames: readonly string[];
  pattern: TopicPattern | null;
  /** `topicNames`, and the topics that matched `pattern` at its last heartbeat. */
  topics: readonly string[];
  assignor: ServerAssignorName | null;
  /** What the assignor wants it to have. */
  target: readonly TopicPartition[];
  assigned: readonly HeldPartition[];
  /** The partitions that it must give up by `revocationDeadline`. Until it has, no other member gets them. */
  revoking: readonly HeldPartition[];
  revocationDeadline: Instant | null;
}

/** A group with the consumer group protocol of KIP-848 (`ConsumerGroup`, rule G8). */
export class ConsumerGroup extends BaseGroup<ConsumerMember> {
  readonly type = 'consumer';
  /** Grows whenever the members, their subscriptions or the partitions change. */
  epoch = 1;
  /** The group epoch for which the members' targets were computed, and when. */
  assignmentEpoch = 1;
  assignedAt: Instant | null = null;
  /** The partition count of each subscribed topic, as of the group epoch. */
  partitionCounts: ReadonlyMap<string, number> = new Map();

  /** The one that most members ask for. */
  get assignor(): ServerAssignorName {
    const votes = Map.groupBy(this.members.values(), ({ assignor }) => assignor);
    const countVotes = (name: ServerAssignorName) => votes.get(name)?.length ?? 0;
    return SERVER_ASSIGNORS.reduce((best, name) => (countVotes(name) > countVotes(best) ? name : best));
  }

  /** Whether the member has exactly its target. */
  isReconciled({ epoch, revoking, assigned, target }: ConsumerMember): boolean {
    return epoch === this.assignmentEpoch && revoking.length === 0 && assigned.length === target.length;
  }

  computeState(): GroupState {
    if (this.members.size === 0) return 'Empty';
    if (this.epoch > this.assignmentEpoch) return 'Assigning';
    return [...this.members.values()].every((member) => this.isReconciled(member)) ? 'Stable' : 'Reconciling';
  }

  /** The names of the partitions that some member has, or has yet to give up. */
  listHeld(): Set<string> {
    const members = [...this.members.values()];
    return new Set(members.flatMap(({ assigned, revoking }) => [...assigned, ...revoking].map(partitionName)));
  }

  /** A member that only needs its next heartbeat has no deadline. */
  awaitedMembers(): AwaitedMember[] {
    return [...this.members.values()].flatMap((member) => {
      const { memberId, clientId, instanceId, revocationDeadline } = member;
      const isBehind = this.epoch > this.assignmentEpoch || !this.isReconciled(member);
      const deadline = earliest([sessionEnd(member), revocationDeadline, isBehind ? Number.POSITIVE_INFINITY : null]);
      return deadline === null ? [] : { memberId, clientId, instanceId, deadline };
    });
  }

  view(): GroupView {
    return {
      group: this.id,
      groupType: this.type,
      state: this.state,
      generation: this.epoch,
      protocolType: consumerProtocolType,
      protocolName: this.assignor,
      leader: null,
      members: [...this.members.values()].map(({ memberId, clientId, instanceId, assigned, revoking }) => ({
        memberId,
        clientId,
        instanceId,
        assignment: encodeAssignment(toAssignment([...assigned, ...revoking])),
      })),
    };
  }
}
