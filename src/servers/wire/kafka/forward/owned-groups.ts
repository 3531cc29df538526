import type { Address } from '../cluster.ts';
import { type ErrorName, errorName } from '../codec/error-codes.ts';
import type { ReplyBody } from '../codec/messages.ts';
import type { AccessDecision } from './access-decision.ts';
import type { Brokers } from './brokers.ts';
import { forwardLimits } from './forward-limits.ts';
import type { OwnedTopics } from './owned-topics.ts';

interface OwnedGroup {
  /** False until the cluster confirms that this run's request created the group. */
  isProven: boolean;
  /** The number of in-flight requests that would create the group if it did not exist. */
  pendingWrites: number;
  seenAt: number;
  /** Every member id issued to one of our clients. */
  readonly memberIds: Set<string>;
  /** Unanswered joins that had no member id. Each may have added a member whose id we do not know. */
  readonly unansweredJoins: Set<{ readonly clientId: string }>;
}

type Members = ReplyBody<'DescribeGroups'>['groups'][number]['members'];

export type GroupInspection =
  | { readonly kind: 'own'; readonly coordinator: Address; readonly members: Members }
  | { readonly kind: 'absent' | 'foreign' }
  | { readonly kind: 'unknown'; readonly error: ErrorName };

/**
 * Tracks which groups this run owns. Groups have no unique id and no explicit create request, so ownership is inferred:
 * the group did not exist just before one of our clients joined or committed, and it has no members or offsets from
 * anyone else.
 */
export class OwnedGroups {
  readonly brokers: Brokers;
  readonly topics: OwnedTopics;
  /** Groups that the run wrote to but can no longer prove that it owns. */
  readonly unprovableNames = new Set<string>();
  readonly #ownedGroups = new Map<string, OwnedGroup>();
  readonly #foreignNames: Set<string>;
  readonly #inspections = new Map<string, Promise<GroupInspection>>();

  constructor(brokers: Brokers, topics: OwnedTopics, existingGroups: readonly string[]) {
    this.brokers = brokers;
    this.topics = topics;
    this.#foreignNames = new Set(existingGroups);
  }

  get names(): readonly string[] {
    return [...this.#ownedGroups.keys()];
  }

  owns(group: string): boolean {
    return this.#ownedGroups.has(group);
  }

  memberIdsOf(group: string): readonly string[] {
    return [...(this.#ownedGroups.get(group)?.memberIds ?? [])];
  }

  forget(group: string): void {
    this.#ownedGroups.delete(group);
  }

  /**
   * Checks whether a request may access a group. `ifAbsent` is the error for a nonexistent group. A `memberId` issued
   * to this run skips the lookup, because a foreign group would reject that id.
   */
  async authorize(
    group: string,
    ifAbsent: ErrorName | null,
    {
      memberId = '',
      maxAgeMilliseconds = forwardLimits.ownershipCacheMilliseconds,
    }: { memberId?: string; maxAgeMilliseconds?: number } = {},
  ): Promise<AccessDecision> {
    const ownedGroup = this.#ownedGroups.get(group);
    if (ownedGroup?.memberIds.has(memberId)) return { error: null };
    if (ownedGroup && performance.now() - ownedGroup.seenAt < maxAgeMilliseconds) return { error: null };
    const inspection = await this.inspect(group);
    if (inspection.kind === 'unknown') return { error: inspection.error };
    if (inspection.kind === 'foreign')
      return { error: 'GROUP_AUTHORIZATION_FAILED', foreign: { what: 'group', name: group } };
    if (inspection.kind === 'own') return { error: null };
    if (ifAbsent !== null) return { error: ifAbsent };
    return { error: this.#ownedGroups.size < forwardLimits.groups ? null : 'POLICY_VIOLATION' };
  }

  /** Sends a JoinGroup that `authorize` allowed. */
  join(
    group: string,
    { clientId, memberId }: { readonly clientId: string; readonly memberId: string },
    send: () => Promise<ReplyBody<'JoinGroup'>>,
  ): Promise<ReplyBody<'JoinGroup'>> {
    return this.#write(group, async (ownedGroup) => {
      const join = { clientId };
      if (memberId === '') ownedGroup.unansweredJoins.add(join);
      const reply = await send();
      if (reply.errorCode === 0 || errorName(reply.errorCode) === 'MEMBER_ID_REQUIRED') {
        ownedGroup.memberIds.add(reply.memberId);
        ownedGroup.isProven = true;
      }
      ownedGroup.unansweredJoins.delete(join);
      return reply;
    });
  }

  /** Sends an offset commit that `authorize` allowed. */
  commit(group: string, send: () => Promise<ReplyBody<'OffsetCommit'>>): Promise<ReplyBody<'OffsetCommit'>> {
    return this.#write(group, async (ownedGroup) => {
      const reply = await send();
      ownedGroup.isProven ||= reply.topics.some(({ partitions }) =>
        partitions.some(({ errorCode }) => errorCode === 0),
      );
      return reply;
    });
  }

  async #write<Reply>(group: string, send: (ownedGroup: OwnedGroup) => Promise<Reply>): Promise<Reply> {
    const ownedGroup = this.#ownedGroups.get(group) ?? newGroup();
    this.#ownedGroups.set(group, ownedGroup);
    ownedGroup.pendingWrites++;
    try {
      return await send(ownedGroup);
    } finally {
      ownedGroup.pendingWrites--;
      // A failed request may still have created the group. Check now: later it would look like a foreign group.
      if (ownedGroup.pendingWrites === 0 && !ownedGroup.isProven) {
        const inspection = await this.inspect(group).catch(() => null);
        const isUndecided = inspection === null || inspection.kind === 'unknown';
        if (isUndecided && ownedGroup.pendingWrites === 0 && !ownedGroup.isProven) this.#ownedGroups.delete(group);
      }
    }
  }

  /** Queries the group's coordinator. Concurrent callers share the result, so none of them writes before it arrives. */
  inspect(group: string): Promise<GroupInspection> {
    if (this.#foreignNames.has(group)) return Promise.resolve({ kind: 'foreign' });
    const pendingInspection = this.#inspections.get(group);
    if (pendingInspection) return pendingInspection;
    const inspection = this.#queryCoordinator(group)
      .then((inspection) => this.#recordInspection(group, inspection))
      .finally(() => this.#inspections.delete(group));
    this.#inspections.set(group, inspection);
    return inspection;
  }

  #recordInspection(group: string, inspection: GroupInspection): GroupInspection {
    const ownedGroup = this.#ownedGroups.get(group);
    if (ownedGroup && inspection.kind === 'own') {
      ownedGroup.seenAt = performance.now();
      if (ownedGroup.pendingWrites === 0) ownedGroup.isProven = true;
    }
    if (inspection.kind === 'foreign') {
      if (ownedGroup) this.unprovableNames.add(group);
      this.#foreignNames.add(group);
    }
    if (inspection.kind === 'foreign' || inspection.kind === 'absent') this.#ownedGroups.delete(group);
    return inspection;
  }

  async #queryCoordinator(group: string): Promise<GroupInspection> {
    const ownedGroup = this.#ownedGroups.get(group);
    const isBeingCreated = ownedGroup !== undefined && ownedGroup.pendingWrites > 0;
    const coordinator = await this.brokers.requestFromAny('FindCoordinator', { key: group });
    if (coordinator.errorCode !== 0) return unknownInspection(coordinator.errorCode);
    const [description] = (await this.brokers.request(coordinator, 'DescribeGroups', { groups: [group] })).groups;
    if (description?.errorCode !== 0) return unknownInspection(description?.errorCode ?? -1);
    const { groupState, members } = description;
    if (groupState === 'Dead') {
      if (isBeingCreated) return { kind: 'own', coordinator, members };
      // DescribeGroups gives the same response for a group that does not use the classic protocol.
      const { errorCode, groups } = await this.brokers.request(coordinator, 'ListGroups', {});
      if (errorCode !== 0) return unknownInspection(errorCode);
      return { kind: groups.some(({ groupId }) => groupId === group) ? 'foreign' : 'absent' };
    }
    if (!ownedGroup || !members.every((member) => isOwnMember(ownedGroup, member))) return { kind: 'foreign' };
    const offsets = await this.brokers.request(coordinator, 'OffsetFetch', { groupId: group, topics: null });
    if (offsets.errorCode !== 0) return unknownInspection(offsets.errorCode);
    const isOwn = offsets.topics.every(({ name }) => this.topics.hasCreated(name));
    return isOwn ? { kind: 'own', coordinator, members } : { kind: 'foreign' };
  }
}

function newGroup(): OwnedGroup {
  return {
    isProven: false,
    pendingWrites: 0,
    seenAt: performance.now(),
    memberIds: new Set(),
    unansweredJoins: new Set(),
  };
}

function isOwnMember({ memberIds, unansweredJoins }: OwnedGroup, { memberId, clientId }: Members[number]): boolean {
  return memberIds.has(memberId) || [...unansweredJoins].some((join) => join.clientId === clientId);
}

function unknownInspection(errorCode: number): GroupInspection {
  return { kind: 'unknown', error: errorName(errorCode) ?? 'UNKNOWN_SERVER_ERROR' };
}
