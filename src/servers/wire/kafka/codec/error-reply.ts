import { type ErrorName, errorNumber } from './error-codes.ts';
import type { WireRequest } from './frames.ts';
import type { ApiName, Draft, ReplyBody, RequestBody } from './messages.ts';

interface Failure {
  readonly errorCode: number;
  readonly errorMessage: string | null;
}

type ErrorReplyBuilder<A extends ApiName> = (
  body: RequestBody<A>,
  failure: Failure,
  version: number,
) => Draft<ReplyBody<A>>;

const noNode = { nodeId: -1, host: '', port: -1 };
const topLevelError = (_body: unknown, failure: Failure) => failure;
const errorPerOffset = ({ topics }: RequestBody<'OffsetCommit' | 'TxnOffsetCommit'>, { errorCode }: Failure) => ({
  topics: topics.map(({ name, topicId, partitions }) => ({
    name,
    topicId,
    partitions: partitions.map(({ partitionIndex }) => ({ partitionIndex, errorCode })),
  })),
});
const errorPerResource = (
  { resources }: RequestBody<'AlterConfigs' | 'IncrementalAlterConfigs'>,
  failure: Failure,
) => ({
  responses: resources.map(({ resourceType, resourceName }) => ({ resourceType, resourceName, ...failure })),
});
const errorPerGroup = (
  { groupIds }: RequestBody<'ConsumerGroupDescribe' | 'ShareGroupDescribe' | 'StreamsGroupDescribe'>,
  failure: Failure,
) => ({
  groups: groupIds.map((groupId) => ({ groupId, ...failure })),
});
const errorPerPartition = (indexes: readonly number[], failure: Failure) =>
  indexes.map((partitionIndex) => ({ partitionIndex, ...failure }));

// Extra fields are harmless: the codec drops `errorMessage` if the reply has no such field.
const errorReplyBuilders: { readonly [A in ApiName]: ErrorReplyBuilder<A> } = {
  Produce: ({ topicData }, failure) => ({
    responses: topicData.map(({ name, topicId, partitionData }) => ({
      name,
      topicId,
      partitionResponses: partitionData.map(({ index }) => ({ index, baseOffset: -1, ...failure })),
    })),
  }),
  // Kafka also sets a top-level Fetch error, but clients treat that as a fetch session problem and simply retry.
  Fetch: ({ topics }, { errorCode }) => ({
    errorCode: topics.length === 0 ? errorCode : 0,
    responses: topics.map(({ topic, topicId, partitions }) => ({
      topic,
      topicId,
      partitions: partitions.map(({ partition }) => ({
        partitionIndex: partition,
        errorCode,
        highWatermark: -1,
        records: new Uint8Array(),
      })),
    })),
  }),
  ListOffsets: ({ topics }, { errorCode }) => ({
    topics: topics.map(({ name, partitions }) => ({
      name,
      partitions: partitions.map(({ partitionIndex }) => ({ partitionIndex, errorCode })),
    })),
  }),
  Metadata: ({ topics }, { errorCode }) => ({
    errorCode,
    topics: (topics ?? []).map(({ name, topicId }) => ({ name: name ?? '', topicId, errorCode })),
  }),
  OffsetCommit: errorPerOffset,
  OffsetFetch: ({ topics, groups }, { errorCode }, version) => ({
    errorCode,
    // Version 2 added the top-level error code. Before it, each partition carries the error.
    topics: (version < 2 ? (topics ?? []) : []).map(({ name, partitionIndexes }) => ({
      name,
      partitions: partitionIndexes.map((partitionIndex) => ({ partitionIndex, committedOffset: -1, errorCode })),
    })),
    groups: groups.map(({ groupId }) => ({ groupId, errorCode })),
  }),
  FindCoordinator: ({ coordinatorKeys }, failure) => ({
    ...failure,
    ...noNode,
    coordinators: coordinatorKeys.map((key) => ({ key, ...failure, ...noNode })),
  }),
  JoinGroup: (_body, { errorCode }) => ({ errorCode, protocolName: null }),
  Heartbeat: topLevelError,
  LeaveGroup: topLevelError,
  SyncGroup: topLevelError,
  DescribeGroups: ({ groups }, failure) => ({ groups: groups.map((groupId) => ({ groupId, ...failure })) }),
  ListGroups: topLevelError,
  SaslHandshake: topLevelError,
  ApiVersions: topLevelError,
  CreateTopics: ({ topics }, failure) => ({ topics: topics.map(({ name }) => ({ name, ...failure })) }),
  DeleteTopics: ({ topics, topicNames }, failure) => ({
    responses: [...topics, ...topicNames.map((name) => ({ name }))].map((topic) => ({ ...topic, ...failure })),
  }),
  DeleteRecords: ({ topics }, { errorCode }) => ({
    topics: topics.map(({ name, partitions }) => ({
      name,
      partitions: partitions.map(({ partitionIndex }) => ({ partitionIndex, lowWatermark: -1, errorCode })),
    })),
  }),
  InitProducerId: (_body, { errorCode }) => ({ errorCode, producerEpoch: -1 }),
  OffsetForLeaderEpoch: ({ topics }, { errorCode }) => ({
    topics: topics.map(({ topic, partitions }) => ({
      topic,
      partitions: partitions.map(({ partition }) => ({ partition, errorCode })),
    })),
  }),
  DescribeConfigs: ({ resources }, failure) => ({
    results: resources.map(({ resourceType, resourceName }) => ({ resourceType, resourceName, ...failure })),
  }),
  CreatePartitions: ({ topics }, failure) => ({ results: topics.map(({ name }) => ({ name, ...failure })) }),
  DeleteGroups: ({ groupsNames }, failure) => ({ results: groupsNames.map((groupId) => ({ groupId, ...failure })) }),
  DescribeCluster: topLevelError,
  ConsumerGroupHeartbeat: topLevelError,
  ConsumerGroupDescribe: errorPerGroup,
  ShareGroupHeartbeat: topLevelError,
  AddPartitionsToTxn: ({ v3AndBelowTopics }, { errorCode }) => ({
    resultsByTopicV3AndBelow: v3AndBelowTopics.map(({ name, partitions }) => ({
      name,
      resultsByPartition: partitions.map((partitionIndex) => ({ partitionIndex, partitionErrorCode: errorCode })),
    })),
  }),
  AddOffsetsToTxn: topLevelError,
  EndTxn: topLevelError,
  TxnOffsetCommit: errorPerOffset,
  SaslAuthenticate: topLevelError,
  AlterConfigs: errorPerResource,
  IncrementalAlterConfigs: errorPerResource,
  AlterClientQuotas: ({ entries }, failure) => ({ entries: entries.map(({ entity }) => ({ entity, ...failure })) }),
  AlterPartitionReassignments: ({ topics }, failure) => ({
    ...failure,
    responses: topics.map(({ name, partitions }) => ({
      name,
      partitions: partitions.map(({ partitionIndex }) => ({ partitionIndex, ...failure })),
    })),
  }),
  AlterReplicaLogDirs: ({ dirs }, failure) => ({
    results: dirs
      .flatMap(({ topics }) => topics)
      .map(({ name, partitions }) => ({ topicName: name, partitions: errorPerPartition(partitions, failure) })),
  }),
  AlterUserScramCredentials: ({ deletions, upsertions }, failure) => {
    const users = new Set([...deletions, ...upsertions].map(({ name }) => name));
    return { results: [...users].sort().map((user) => ({ user, ...failure })) };
  },
  CreateAcls: ({ creations }, failure) => ({ results: creations.map(() => failure) }),
  DeleteAcls: ({ filters }, failure) => ({ filterResults: filters.map(() => failure) }),
  // Version 3 added the top-level error code.
  DescribeLogDirs: (_body, failure, version) => (version < 3 ? { results: [failure] } : failure),
  DescribeProducers: ({ topics }, failure) => ({
    topics: topics.map(({ name, partitionIndexes }) => ({
      name,
      partitions: errorPerPartition(partitionIndexes, failure),
    })),
  }),
  DescribeShareGroupOffsets: ({ groups }, failure) => ({
    groups: groups.map(({ groupId }) => ({ groupId, ...failure })),
  }),
  DescribeTransactions: ({ transactionalIds }, failure) => ({
    transactionStates: transactionalIds.map((transactionalId) => ({ transactionalId, ...failure })),
  }),
  ElectLeaders: ({ topicPartitions }, failure) => ({
    ...failure,
    replicaElectionResults: (topicPartitions ?? []).map(({ topic, partitions }) => ({
      topic,
      partitionResult: partitions.map((partitionId) => ({ partitionId, ...failure })),
    })),
  }),
  ShareGroupDescribe: errorPerGroup,
  StreamsGroupDescribe: errorPerGroup,
  WriteTxnMarkers: ({ markers }, failure) => ({
    markers: markers.map(({ producerId, topics }) => ({
      producerId,
      topics: topics.map(({ name, partitionIndexes }) => ({
        name,
        partitions: errorPerPartition(partitionIndexes, failure),
      })),
    })),
  }),
  AddRaftVoter: topLevelError,
  AlterShareGroupOffsets: topLevelError,
  CreateDelegationToken: topLevelError,
  DeleteShareGroupOffsets: topLevelError,
  DescribeAcls: topLevelError,
  DescribeClientQuotas: topLevelError,
  DescribeDelegationToken: topLevelError,
  DescribeQuorum: topLevelError,
  DescribeUserScramCredentials: topLevelError,
  ExpireDelegationToken: topLevelError,
  ListConfigResources: topLevelError,
  ListPartitionReassignments: topLevelError,
  ListTransactions: topLevelError,
  OffsetDelete: topLevelError,
  RemoveRaftVoter: topLevelError,
  RenewDelegationToken: topLevelError,
  StreamsGroupHeartbeat: topLevelError,
  UnregisterBroker: topLevelError,
  UnregisterController: topLevelError,
  UpdateFeatures: topLevelError,
};

/** Builds a reply in which every part of the request fails, like Kafka's `getErrorResponse`. */
export function errorReply<A extends ApiName>(
  request: WireRequest<A>,
  name: ErrorName,
  message: string | null = null,
): Draft<ReplyBody<A>> {
  const buildReply: ErrorReplyBuilder<A> = errorReplyBuilders[request.api];
  return buildReply(request.body, { errorCode: errorNumber(name), errorMessage: message }, request.version);
}
