import type { Reply, Request } from '../../protocol/api.js';
import type { BrokerState } from '../broker-state.js';
import { heartbeatError } from '../group.js';

/** Renews a member's session, and notifies it of a rebalance (rules G3, G4). */
export function heartbeat({ coordinator }: BrokerState, { body, now }: Request<'Heartbeat'>): Reply<'Heartbeat'> {
  const group = coordinator.group(body.groupId);
  const errorCode = heartbeatError(group, body);
  const member = group?.members.get(body.memberId);
  if (member && (errorCode === null || errorCode === 'REBALANCE_IN_PROGRESS'))
    member.lastSeen = Math.max(member.lastSeen, now);
  return { errorCode };
}
