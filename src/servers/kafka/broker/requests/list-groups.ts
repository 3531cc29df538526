import type { Reply, Request } from '../../protocol/api.ts';
import { consumerProtocolType } from '../../protocol/consumer-protocol.ts';
import type { BrokerState } from '../broker-state.ts';

/** Lists the groups that have members or offsets, or had them until recently (rule G12). */
export function listGroups({ coordinator }: BrokerState, { body }: Request<'ListGroups'>): Reply<'ListGroups'> {
  const matchesState = createFilter(body.statesFilter);
  const matchesType = createFilter(body.typesFilter);
  const groups = coordinator.groups().map((group) => ({
    groupId: group.id,
    protocolType: group.type === 'consumer' ? consumerProtocolType : (group.protocolType ?? ''),
    groupState: group.state,
    groupType: group.type,
  }));
  return { groups: groups.filter(({ groupState, groupType }) => matchesState(groupState) && matchesType(groupType)) };
}

function createFilter(values: readonly string[]): (value: string) => boolean {
  const wanted = new Set(values.map((value) => value.trim().toLowerCase()));
  return (value) => wanted.size === 0 || wanted.has(value.toLowerCase());
}
