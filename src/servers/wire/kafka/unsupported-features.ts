import type { AnyReply } from './cluster.ts';
import { errorReply } from './codec/error-reply.ts';
import type { WireRequest } from './codec/frames.ts';
import type { ApiName } from './codec/messages.ts';
import type { PortRejection } from './port-event.ts';

/**
 * These are advertised only so that they can be rejected and reported; otherwise a client would give up without sending
 * a request. Do not add one that clients replace with an older request if it is missing, like DescribeTopicPartitions.
 */
export const unsupportedApis = [
  'AddRaftVoter',
  'AlterClientQuotas',
  'AlterPartitionReassignments',
  'AlterReplicaLogDirs',
  'AlterShareGroupOffsets',
  'AlterUserScramCredentials',
  'CreateAcls',
  'CreateDelegationToken',
  'DeleteAcls',
  'DeleteShareGroupOffsets',
  'DescribeAcls',
  'DescribeClientQuotas',
  'DescribeDelegationToken',
  'DescribeLogDirs',
  'DescribeProducers',
  'DescribeQuorum',
  'DescribeShareGroupOffsets',
  'DescribeTransactions',
  'DescribeUserScramCredentials',
  'ElectLeaders',
  'ExpireDelegationToken',
  'ListConfigResources',
  'ListPartitionReassignments',
  'ListTransactions',
  'OffsetDelete',
  'RemoveRaftVoter',
  'RenewDelegationToken',
  'ShareGroupDescribe',
  'ShareGroupHeartbeat',
  'StreamsGroupDescribe',
  'StreamsGroupHeartbeat',
  'UnregisterBroker',
  'UnregisterController',
  'UpdateFeatures',
  'WriteTxnMarkers',
] as const satisfies readonly ApiName[];

/**
 * Rejects a request for an unsupported feature with a non-retriable error. If we closed the connection instead, clients
 * would retry forever.
 */
export function rejectUnsupportedFeature(
  request: WireRequest,
): { readonly rejection: PortRejection; readonly reply: AnyReply } | null {
  const { api } = request;
  const refuse = (rejection: PortRejection, message: string) => ({
    rejection,
    reply: errorReply(request, 'UNSUPPORTED_VERSION', message),
  });
  if (api === 'StreamsGroupHeartbeat')
    return refuse({ reason: 'streams-protocol' }, 'inbox-sim does not support group.protocol=streams; use classic');
  if (api === 'ShareGroupHeartbeat')
    return refuse({ reason: 'share-groups' }, 'inbox-sim does not support share groups; use a consumer group');
  if (unsupportedApis.some((name) => name === api))
    return refuse({ reason: 'unsupported-api', api }, `inbox-sim does not support ${api}`);
  return null;
}
