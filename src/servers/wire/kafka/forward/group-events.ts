import type { GroupState, GroupView, RemovalCause, TransactionName } from '../../../kafka/broker/broker-event.ts';
import type { GroupMember } from '../cluster.ts';
import { errorName } from '../codec/error-codes.ts';
import type { WireRequest } from '../codec/frames.ts';
import type { ReplyBody, RequestBody } from '../codec/messages.ts';
import type { EmitChange } from './access-decision.ts';

type Member = GroupView['members'][number];

interface Group extends Omit<GroupView, 'members'> {
  readonly members: Map<string, Member>;
}

const noBytes = new Uint8Array();

/**
 * Infers group events from the cluster's replies. A session timeout is detected only when the leader next joins, or
 * when the expired member's request is rejected.
 */
export class GroupEvents {
  readonly emit: EmitChange;
  readonly #groups = new Map<string, Group>();
  readonly #offsets = new Map<string, Map<string, number>>();

  constructor(emit: EmitChange) {
    this.emit = emit;
  }

  members(): GroupMember[] {
    return [...this.#groups.values()].flatMap(({ group, members }) =>
      [...members.values()].map(({ memberId, clientId }) => ({ group, memberId, clientId })),
    );
  }

  onJoin({ clientId, body }: WireRequest<'JoinGroup'>, reply: ReplyBody<'JoinGroup'>): void {
    const { groupId, groupInstanceId: instanceId, protocolType } = body;
    const { errorCode, memberId, generationId: generation, protocolName, leader } = reply;
    if (errorCode !== 0) {
      this.onReply(body, errorCode);
      return;
    }
    const previous = this.#groups.get(groupId);
    if (previous && previous.state !== 'Empty' && generation < previous.generation) return;
    const members = previous?.members ?? new Map<string, Member>();
    const isNewMember = !members.has(memberId);
    if (isNewMember) {
      const replaced = [...members.values()].find((member) => instanceId !== null && member.instanceId === instanceId);
      if (replaced) this.#removeMember(groupId, replaced.memberId, 'fenced');
      members.set(memberId, { memberId, clientId, instanceId, assignment: replaced?.assignment ?? noBytes });
      this.emit({ kind: 'member-joined', group: groupId, memberId, clientId, instanceId });
    }
    const isSameGeneration = previous !== undefined && previous.state !== 'Empty' && generation === previous.generation;
    const state = isSameGeneration ? previous.state : 'CompletingRebalance';
    const group = { group: groupId, state, generation, protocolType, protocolName, leader, members };
    this.#groups.set(groupId, group);
    if (memberId === leader) {
      const listedIds = new Set(reply.members.map((member) => member.memberId));
      for (const id of members.keys()) if (!listedIds.has(id)) this.#removeMember(groupId, id, 'session-timeout');
    }
    // A returning static member takes over without a rebalance.
    const hasGroupChanged = state === 'Stable' ? isNewMember : memberId === leader;
    if (hasGroupChanged) this.#setState(group, state);
  }

  onSync(request: RequestBody<'SyncGroup'>, { errorCode }: ReplyBody<'SyncGroup'>): void {
    this.onReply(request, errorCode);
    const group = this.#groups.get(request.groupId);
    if (errorCode !== 0 || group?.state !== 'CompletingRebalance') return;
    if (request.memberId !== group.leader || request.generationId !== group.generation) return;
    const assignments = new Map(request.assignments.map(({ memberId, assignment }) => [memberId, assignment]));
    for (const [memberId, member] of group.members)
      group.members.set(memberId, { ...member, assignment: assignments.get(memberId)?.slice() ?? noBytes });
    this.#setState(group, 'Stable');
  }

  /** Checks the error code in the reply to any member request, to detect an expired session. */
  onReply({ groupId, memberId }: { readonly groupId: string; readonly memberId: string }, errorCode: number): void {
    if (errorName(errorCode) === 'UNKNOWN_MEMBER_ID') this.onRemove(groupId, memberId, 'session-timeout');
  }

  onLeave({ version, body }: WireRequest<'LeaveGroup'>, reply: ReplyBody<'LeaveGroup'>): void {
    if (reply.errorCode !== 0) return;
    const members = [...(this.#groups.get(body.groupId)?.members.values() ?? [])];
    const findStaticMember = (groupInstanceId: string | null) =>
      members.find(({ instanceId }) => instanceId && instanceId === groupInstanceId);
    // Before version 3, a LeaveGroup has a single member, and its reply lists none.
    const leavingMembers =
      version < 3 ? [{ memberId: body.memberId, groupInstanceId: null, errorCode: 0 }] : reply.members;
    for (const { memberId, groupInstanceId, errorCode } of leavingMembers) {
      const id = memberId || findStaticMember(groupInstanceId)?.memberId;
      if (errorCode === 0 && id) this.onRemove(body.groupId, id, 'left');
    }
  }

  onRemove(groupId: string, memberId: string, cause: RemovalCause): void {
    const group = this.#groups.get(groupId);
    if (!group?.members.has(memberId)) return;
    this.#removeMember(groupId, memberId, cause);
    if (group.members.size === 0)
      this.#setState({ ...group, generation: group.generation + 1, protocolName: null, leader: null }, 'Empty');
    else if (group.state !== 'PreparingRebalance') this.#setState(group, 'PreparingRebalance');
  }

  /** `topicId` distinguishes a topic from a deleted topic with the same name. */
  onCommit(
    clientId: string,
    group: string,
    topic: { name: string; topicId: string },
    partition: number,
    offset: number,
    transaction?: TransactionName,
  ) {
    const offsets = this.#offsets.get(group) ?? new Map<string, number>();
    const key = `${topic.topicId} ${partition}`;
    const previous = offsets.get(key) ?? null;
    this.#offsets.set(group, offsets.set(key, offset));
    this.emit({
      kind: 'offset-committed',
      clientId,
      group,
      topic: topic.name,
      partition,
      previous,
      offset,
      ...transaction,
    });
  }

  onDelete(groupId: string): void {
    const group = this.#groups.get(groupId);
    if (group) this.#setState({ ...group, members: new Map() }, 'Dead');
    this.#groups.delete(groupId);
    this.#offsets.delete(groupId);
  }

  #removeMember(group: string, memberId: string, cause: RemovalCause): void {
    const members = this.#groups.get(group)?.members;
    const member = members?.get(memberId);
    if (!member) return;
    members?.delete(memberId);
    const { clientId, instanceId } = member;
    this.emit({ kind: 'member-removed', group, cause, memberId, clientId, instanceId });
  }

  #setState(group: Group, state: GroupState): void {
    this.#groups.set(group.group, { ...group, state });
    this.emit({ kind: 'group-changed', ...group, state, members: [...group.members.values()] });
  }
}
