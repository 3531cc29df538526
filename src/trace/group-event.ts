/** Trace events about consumers and their groups. */

export interface PositionMoved {
  readonly kind: 'position-moved';
  readonly process: string;
  readonly group: string;
  readonly topic: string;
  readonly partition: number;
  readonly offset: number;
  readonly cause: 'committed' | 'reset' | 'seek';
}

/** A consumer received an assignment, possibly an empty one, discovered partitions, or gave up its partitions. */
export interface AssignmentChanged {
  readonly kind: 'assignment-changed';
  readonly process: string;
  readonly group: string;
  readonly topic: string;
  /** The complete assignment after the change. */
  readonly partitions: readonly number[];
  /** `lost` means that the member was already out of the group and could no longer commit. */
  readonly cause: 'assigned' | 'discovered' | 'revoked' | 'lost';
}

/** Why a fetch returned nothing. The client cannot see it; only the report for people shows it. */
export type FetchObstacle =
  | { readonly kind: 'rebalance'; readonly group: string }
  | { readonly kind: 'replication'; readonly topic: string; readonly partition: number; readonly offset: number };

export interface GroupMember {
  readonly memberId: string;
  /** The participant behind the member; null if the client id matches no participant. */
  readonly process: string | null;
  readonly instanceId: string | null;
  readonly partitions: readonly number[];
  /** During a rebalance, the previous assignment. Absent if empty. */
  readonly formerPartitions?: readonly number[];
}

export interface GroupChanged {
  readonly kind: 'group-changed';
  readonly group: string;
  /** Kafka's `ClassicGroupState`. */
  readonly state: string;
  readonly generation: number;
  readonly members: readonly GroupMember[];
}

/** After a restart, the old member stays until its session times out. Only the member id distinguishes the two. */
export function memberName({ memberId, process }: GroupMember, { members }: GroupChanged): string {
  return process === null || members.filter((other) => other.process === process).length > 1 ? memberId : process;
}

export function isRebalancing(group: GroupChanged | undefined): boolean {
  return group?.state === 'PreparingRebalance' || group?.state === 'CompletingRebalance';
}

export interface MemberRemoved {
  readonly kind: 'member-removed';
  readonly group: string;
  readonly memberId: string;
  readonly process: string | null;
  readonly why: 'left' | 'session-timeout' | 'rebalance-timeout' | 'sync-timeout' | 'fenced';
}

/** A consumer found that it is out of its group, or left because it polled too late. */
export interface MembershipLost {
  readonly kind: 'membership-lost';
  readonly process: string;
  readonly group: string;
  readonly topic: string;
  /** A Kafka error name, or `max.poll.interval.ms`. */
  readonly cause: string;
}

/** An auto-commit or an asynchronous commit failed in the background. */
export interface CommitRefused {
  readonly kind: 'commit-refused';
  readonly process: string;
  readonly group: string;
  readonly topic: string;
  readonly code: string;
  /** The Java client's exception for `code`. */
  readonly exception: string;
}
