// What a consumer group waits for, and how long.

import type { AwaitedMember } from '../../../servers/kafka/broker/base-group.ts';
import { isRebalancing } from '../../trace/group-event.ts';
import type { AbsentMember, RebalanceTime } from '../../trace/wait-event.ts';
import type { GroupClient, KafkaWorld } from './kafka-world.ts';

/** A member that is `polling` rejoins at its next heartbeat. */
type MemberWait = Omit<AbsentMember, 'why'> & { readonly why: AbsentMember['why'] | 'polling' };

/** The members that hold up a rebalance. In a stable group, those whose session is running out. */
export function listAbsentMembers(world: KafkaWorld, group: string): AbsentMember[] {
  return listMemberWaits(world, group).filter((wait): wait is AbsentMember => wait.why !== 'polling');
}

/** The time until the current rebalance ends, if no step intervenes. */
export function estimateRebalance(world: KafkaWorld, group: string): RebalanceTime {
  const formedAt = world.broker.initialRebalanceEnd(group);
  const waits = listMemberWaits(world, group);
  const times = formedAt === null ? waits.map(({ milliseconds }) => milliseconds) : [formedAt - world.now()];
  const milliseconds = Math.max(0, ...times);
  if (waits.some(({ why }) => why === 'busy')) return { milliseconds, bound: 'upper' };
  return { milliseconds, bound: mayNeedAnotherRound(world, group) ? 'lower' : 'exact' };
}

function mayNeedAnotherRound(world: KafkaWorld, group: string): boolean {
  const { members = [], protocolName, groupType } = world.broker.groups().find((view) => view.group === group) ?? {};
  const awaited = new Set(world.broker.awaitedMembers(group).map(({ memberId }) => memberId));
  const hasSilentJoiner = members.some(
    (member) => !awaited.has(member.memberId) && (findClient(world, group, member)?.frozen ?? true),
  );
  return hasSilentJoiner || protocolName === 'cooperative-sticky' || groupType === 'consumer';
}

/** {@link estimateRebalance} for each group that is rebalancing. */
export function estimateRebalances(world: KafkaWorld): Map<string, RebalanceTime> {
  const groups = [...world.recorder.monitor.world.memberships.values()].filter(isRebalancing);
  return new Map(groups.map(({ group }) => [group, estimateRebalance(world, group)]));
}

function listMemberWaits(world: KafkaWorld, group: string): MemberWait[] {
  return world.broker.awaitedMembers(group).map((member): MemberWait => {
    const consumer = findClient(world, group, member);
    const name = consumer?.owner ?? member.clientId;
    const untilRemoval = member.deadline - world.now();
    const rejoin = consumer?.client.nextRejoin;
    if (!rejoin) return { name, why: 'dead', milliseconds: untilRemoval };
    if (consumer.frozen) return { name, why: 'frozen', milliseconds: untilRemoval };
    const milliseconds = Math.min(untilRemoval, rejoin.dueAt - world.now());
    return { name, why: rejoin.isInPoll ? 'polling' : 'busy', milliseconds };
  });
}

/** A static member that polled too late has forgotten its member id, but the group has not. */
function findClient(
  world: KafkaWorld,
  group: string,
  { memberId, instanceId }: Pick<AwaitedMember, 'memberId' | 'instanceId'>,
): GroupClient | undefined {
  return world.consumers().find(({ group: { name }, client }) => {
    if (name !== group || !client.hasStarted) return false;
    if (client.memberId !== null) return client.memberId === memberId;
    return instanceId !== null && client.config['group.instance.id'] === instanceId;
  });
}
