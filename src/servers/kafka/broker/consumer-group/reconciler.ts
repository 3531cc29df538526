import type { Instant } from '../../../../common/base/time.ts';
import { partitionName, type TopicPartition } from '../../client/topic-partition.ts';
import type { BrokerConfig } from '../../config/broker-config.ts';
import { specialEpochs } from '../../protocol/consumer-group.ts';
import { isDue, sessionEnd, toMemberName } from '../base-group.ts';
import type { EmitEvent, RemovalCause } from '../broker-event.ts';
import type { Topics } from '../topics.ts';
import { serverAssignors } from './assignors.ts';
import type { ConsumerGroup, ConsumerMember } from './consumer-group.ts';

/**
 * Moves each member of a consumer group towards its target, one heartbeat at a time (rule G8). A member first gives up
 * what it must, then enters the new epoch, and gets each new partition once its last owner has given it up.
 */
export class Reconciler {
  readonly config: BrokerConfig;
  readonly emit: EmitEvent;

  constructor(config: BrokerConfig, emit: EmitEvent) {
    this.config = config;
    this.emit = emit;
  }

  /** Fires the group's timers that are due. */
  tick(group: ConsumerGroup, now: Instant, expiresSessions: boolean): void {
    for (const member of [...group.members.values()]) {
      if (expiresSessions && isDue(sessionEnd(member), now)) this.remove(group, member, 'session-timeout', now);
      else if (isDue(member.revocationDeadline, now)) this.remove(group, member, 'rebalance-timeout', now);
    }
  }

  add(group: ConsumerGroup, member: ConsumerMember, now: Instant): void {
    group.add(member);
    this.emit({ kind: 'member-joined', ...toMemberName(group, member) }, now);
  }

  /** The successor of a static member that has left inherits its subscription and its partitions. */
  replace(group: ConsumerGroup, replaced: ConsumerMember, successor: ConsumerMember, now: Instant): void {
    const { topicNames, pattern, topics, assignor, target, assigned } = replaced;
    group.remove(replaced.memberId);
    this.emit({ kind: 'member-removed', cause: 'fenced', ...toMemberName(group, replaced) }, now);
    this.add(group, Object.assign(successor, { topicNames, pattern, topics, assignor, target, assigned }), now);
  }

  remove(group: ConsumerGroup, member: ConsumerMember, cause: RemovalCause, now: Instant): void {
    group.remove(member.memberId);
    group.epoch++;
    if (group.members.size === 0) Object.assign(group, { assignmentEpoch: group.epoch, assignedAt: null });
    const subscribed = new Set([...group.members.values()].flatMap(({ topics }) => topics));
    group.partitionCounts = new Map([...group.partitionCounts].filter(([topic]) => subscribed.has(topic)));
    this.emit({ kind: 'member-removed', cause, groupType: group.type, ...toMemberName(group, member) }, now);
    this.publish(group, now);
  }

  /** A static member keeps its partitions until its session expires. */
  leaveTemporarily(group: ConsumerGroup, member: ConsumerMember, now: Instant): void {
    member.epoch = specialEpochs.staticLeave;
    member.assigned = member.assigned.map((partition) => ({ ...partition, since: 0 }));
    member.revoking = [];
    member.revocationDeadline = null;
    this.publish(group, now);
  }

  /** Starts a new group epoch if `hasChanged`, or if the partitions have. Computes new targets at most once per interval. */
  updateTargets(group: ConsumerGroup, topics: Topics, hasChanged: boolean, now: Instant): void {
    if (hasChanged || hasNewPartitions(group, topics)) {
      group.epoch++;
      group.partitionCounts = countPartitions(group, topics);
    }
    const { assignedAt } = group;
    const isTooEarly = assignedAt !== null && now < assignedAt + this.config['group.consumer.assignment.interval.ms'];
    if (group.assignmentEpoch === group.epoch || isTooEarly) return;
    const targets = serverAssignors[group.assignor]([...group.members.values()], group.partitionCounts);
    for (const member of group.members.values()) member.target = targets.get(member.memberId) ?? [];
    group.assignmentEpoch = group.epoch;
    group.assignedAt = now;
  }

  /** `owned` is what the member reports; null if that has not changed. */
  reconcile(group: ConsumerGroup, member: ConsumerMember, owned: readonly TopicPartition[] | null, now: Instant): void {
    const ownedNames = new Set(owned?.map(partitionName));
    const ownsAny = (partitions: readonly TopicPartition[]) =>
      partitions.some((partition) => owned === null || ownedNames.has(partitionName(partition)));
    if (ownsAny(member.revoking)) return;
    // The targets may be older than the member's subscription.
    const topics = new Set(member.topics);
    const target = member.target.filter(({ topic }) => topics.has(topic));
    const targetNames = new Set(target.map(partitionName));
    const isKept = (partition: TopicPartition) => targetNames.has(partitionName(partition));
    const revoked = member.assigned.filter((partition) => !isKept(partition));
    member.assigned = member.assigned.filter(isKept);
    member.revoking = ownsAny(revoked) ? revoked : [];
    member.revocationDeadline = member.revoking.length > 0 ? now + member.rebalanceTimeout : null;
    if (member.revoking.length > 0 || group.isReconciled(member)) return;
    const held = group.listHeld();
    const free = target.filter((partition) => !held.has(partitionName(partition)));
    member.assigned = [
      ...member.assigned,
      ...free.map((partition) => ({ ...partition, since: group.assignmentEpoch })),
    ];
    member.previousEpoch = member.epoch;
    member.epoch = group.assignmentEpoch;
  }

  /** Call it after each change to the group's epoch, its members or their partitions. */
  publish(group: ConsumerGroup, now: Instant): void {
    const state = group.computeState();
    if (state !== group.state) group.transitionTo(state, now);
    this.emit({ kind: 'group-changed', ...group.view() }, now);
  }
}

export function hasNewPartitions(group: ConsumerGroup, topics: Topics): boolean {
  const counts = countPartitions(group, topics);
  const known = group.partitionCounts;
  return counts.size !== known.size || [...counts].some(([topic, count]) => known.get(topic) !== count);
}

function countPartitions({ members }: ConsumerGroup, topics: Topics): Map<string, number> {
  const names = new Set([...members.values()].flatMap((member) => member.topics));
  const counts = [...names].map((name) => [name, topics.partitions(name).length] as const);
  return new Map(counts.filter(([, count]) => count > 0));
}
