import type { Reply, Request } from '../../protocol/api.ts';
import type { BrokerState } from '../broker-state.ts';
import { findHeartbeatError } from '../group.ts';

/** Renews a member's session, and notifies it of a rebalance (rules G3, G4). */
export function heartbeat({ coordinator }: BrokerState, { body, now }: Request<'Heartbeat'>): Reply<'Heartbeat'> {
  const group = coordinator.classicGroup(body.groupId);
  const errorCode = findHeartbeatError(group, body);
  const member = group?.members.get(body.memberId);
  const renewsSession = errorCode === null || errorCode === 'REBALANCE_IN_PROGRESS';
  if (member && renewsSession) member.lastSeen = Math.max(member.lastSeen, now);
  return { errorCode };
}
