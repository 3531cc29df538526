import type { ErrorCode } from '../../errors.ts';
import type { Reply, Request } from '../../protocol/api.ts';
import type { BrokerState } from '../broker-state.ts';

/** Deletes empty groups with their offsets (rule G12, `GroupCoordinatorShard.deleteGroups`). */
export function deleteGroups(
  { coordinator, offsets }: BrokerState,
  { body, now }: Request<'DeleteGroups'>,
): Reply<'DeleteGroups'> {
  function deleteGroup(groupId: string): ErrorCode {
    const group = coordinator.group(groupId);
    if (!group) return 'GROUP_ID_NOT_FOUND';
    if (group.state !== 'Empty') return 'NON_EMPTY_GROUP';
    offsets.deleteGroup(groupId);
    coordinator.deleteGroup(group, now);
    return null;
  }
  return { results: [...new Set(body.groupsNames)].map((groupId) => ({ groupId, errorCode: deleteGroup(groupId) })) };
}
