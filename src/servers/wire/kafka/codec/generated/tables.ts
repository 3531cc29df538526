// Written by `npm run generate:kafka-codec` from Apache Kafka 4.4.0 (Apache-2.0, see NOTICE). Do not edit.
// biome-ignore-all lint/style/noExcessiveLinesPerFile: as long as the protocol

import type { ApiTable, Field } from '../table.ts';
import type { Requests } from './bodies.ts';

// biome-ignore format: one field a line
export const tables: Readonly<Record<keyof Requests, ApiTable>> = {
  Produce: {
    key: 0,
    minVersion: 3,
    maxVersion: 13,
    firstFlexibleVersion: 9,
    get request(): readonly Field[] { return [
      ['transactionalId', 'string', '3+', { nullable: '3+', default: null }],
      ['acks', 'int16', '0+'],
      ['timeoutMs', 'int32', '0+'],
      ['topicData', 'struct[]', '0+', { fields: [
        ['name', 'string', '0-12'],
        ['topicId', 'uuid', '13+'],
        ['partitionData', 'struct[]', '0+', { fields: [
          ['index', 'int32', '0+'],
          ['records', 'records', '0+', { nullable: '0+' }],
        ] }],
      ] }],
    ]; },
    get reply(): readonly Field[] { return [
      ['responses', 'struct[]', '0+', { fields: [
        ['name', 'string', '0-12'],
        ['topicId', 'uuid', '13+'],
        ['partitionResponses', 'struct[]', '0+', { fields: [
          ['index', 'int32', '0+'],
          ['errorCode', 'int16', '0+'],
          ['baseOffset', 'int64', '0+'],
          ['logAppendTimeMs', 'int64', '2+', { default: -1 }],
          ['logStartOffset', 'int64', '5+', { default: -1 }],
          ['recordErrors', 'struct[]', '8+', { fields: [
            ['batchIndex', 'int32', '8+'],
            ['batchIndexErrorMessage', 'string', '8+', { nullable: '8+', default: null }],
          ] }],
          ['errorMessage', 'string', '8+', { nullable: '8+', default: null }],
          ['currentLeader', 'struct', '10+', { tag: 0, fields: [
            ['leaderId', 'int32', '10+', { default: -1 }],
            ['leaderEpoch', 'int32', '10+', { default: -1 }],
          ] }],
        ] }],
      ] }],
      ['throttleTimeMs', 'int32', '1+'],
      ['nodeEndpoints', 'struct[]', '10+', { tag: 0, fields: [
        ['nodeId', 'int32', '10+'],
        ['host', 'string', '10+'],
        ['port', 'int32', '10+'],
        ['rack', 'string', '10+', { nullable: '10+', default: null }],
      ] }],
    ]; },
  },
  Fetch: {
    key: 1,
    minVersion: 4,
    maxVersion: 18,
    firstFlexibleVersion: 12,
    get request(): readonly Field[] { return [
      ['clusterId', 'string', '12+', { nullable: '12+', tag: 0, default: null }],
      ['replicaId', 'int32', '0-14', { default: -1 }],
      ['replicaState', 'struct', '15+', { tag: 1, fields: [
        ['replicaId', 'int32', '15+', { default: -1 }],
        ['replicaEpoch', 'int64', '15+', { default: -1 }],
      ] }],
      ['maxWaitMs', 'int32', '0+'],
      ['minBytes', 'int32', '0+'],
      ['maxBytes', 'int32', '3+', { default: 2147483647 }],
      ['isolationLevel', 'int8', '4+'],
      ['sessionId', 'int32', '7+'],
      ['sessionEpoch', 'int32', '7+', { default: -1 }],
      ['topics', 'struct[]', '0+', { fields: [
        ['topic', 'string', '0-12'],
        ['topicId', 'uuid', '13+'],
        ['partitions', 'struct[]', '0+', { fields: [
          ['partition', 'int32', '0+'],
          ['currentLeaderEpoch', 'int32', '9+', { default: -1 }],
          ['fetchOffset', 'int64', '0+'],
          ['lastFetchedEpoch', 'int32', '12+', { default: -1 }],
          ['logStartOffset', 'int64', '5+', { default: -1 }],
          ['partitionMaxBytes', 'int32', '0+'],
          ['replicaDirectoryId', 'uuid', '17+', { tag: 0 }],
          ['highWatermark', 'int64', '18+', { tag: 1, default: 9007199254740991 }],
        ] }],
      ] }],
      ['forgottenTopicsData', 'struct[]', '7+', { fields: [
        ['topic', 'string', '7-12'],
        ['topicId', 'uuid', '13+'],
        ['partitions', 'int32[]', '7+'],
      ] }],
      ['rackId', 'string', '11+'],
    ]; },
    get reply(): readonly Field[] { return [
      ['throttleTimeMs', 'int32', '1+'],
      ['errorCode', 'int16', '7+'],
      ['sessionId', 'int32', '7+'],
      ['responses', 'struct[]', '0+', { fields: [
        ['topic', 'string', '0-12'],
        ['topicId', 'uuid', '13+'],
        ['partitions', 'struct[]', '0+', { fields: [
          ['partitionIndex', 'int32', '0+'],
          ['errorCode', 'int16', '0+'],
          ['highWatermark', 'int64', '0+'],
          ['lastStableOffset', 'int64', '4+', { default: -1 }],
          ['logStartOffset', 'int64', '5+', { default: -1 }],
          ['divergingEpoch', 'struct', '12+', { tag: 0, fields: [
            ['epoch', 'int32', '12+', { default: -1 }],
            ['endOffset', 'int64', '12+', { default: -1 }],
          ] }],
          ['currentLeader', 'struct', '12+', { tag: 1, fields: [
            ['leaderId', 'int32', '12+', { default: -1 }],
            ['leaderEpoch', 'int32', '12+', { default: -1 }],
          ] }],
          ['snapshotId', 'struct', '12+', { tag: 2, fields: [
            ['endOffset', 'int64', '0+', { default: -1 }],
            ['epoch', 'int32', '0+', { default: -1 }],
          ] }],
          ['abortedTransactions', 'struct[]', '4+', { nullable: '4+', fields: [
            ['producerId', 'int64', '4+'],
            ['firstOffset', 'int64', '4+'],
          ] }],
          ['preferredReadReplica', 'int32', '11+', { default: -1 }],
          ['records', 'records', '0+', { nullable: '0+' }],
        ] }],
      ] }],
      ['nodeEndpoints', 'struct[]', '16+', { tag: 0, fields: [
        ['nodeId', 'int32', '16+'],
        ['host', 'string', '16+'],
        ['port', 'int32', '16+'],
        ['rack', 'string', '16+', { nullable: '16+', default: null }],
      ] }],
    ]; },
  },
  ListOffsets: {
    key: 2,
    minVersion: 1,
    maxVersion: 11,
    firstFlexibleVersion: 6,
    get request(): readonly Field[] { return [
      ['replicaId', 'int32', '0+'],
      ['isolationLevel', 'int8', '2+'],
      ['topics', 'struct[]', '0+', { fields: [
        ['name', 'string', '0+'],
        ['partitions', 'struct[]', '0+', { fields: [
          ['partitionIndex', 'int32', '0+'],
          ['currentLeaderEpoch', 'int32', '4+', { default: -1 }],
          ['timestamp', 'int64', '0+'],
        ] }],
      ] }],
      ['timeoutMs', 'int32', '10+'],
    ]; },
    get reply(): readonly Field[] { return [
      ['throttleTimeMs', 'int32', '2+'],
      ['topics', 'struct[]', '0+', { fields: [
        ['name', 'string', '0+'],
        ['partitions', 'struct[]', '0+', { fields: [
          ['partitionIndex', 'int32', '0+'],
          ['errorCode', 'int16', '0+'],
          ['timestamp', 'int64', '1+', { default: -1 }],
          ['offset', 'int64', '1+', { default: -1 }],
          ['leaderEpoch', 'int32', '4+', { default: -1 }],
        ] }],
      ] }],
    ]; },
  },
  Metadata: {
    key: 3,
    minVersion: 0,
    maxVersion: 13,
    firstFlexibleVersion: 9,
    get request(): readonly Field[] { return [
      ['topics', 'struct[]', '0+', { nullable: '1+', fields: [
        ['topicId', 'uuid', '10+'],
        ['name', 'string', '0+', { nullable: '10+' }],
      ] }],
      ['allowAutoTopicCreation', 'bool', '4+', { default: true }],
      ['includeClusterAuthorizedOperations', 'bool', '8-10'],
      ['includeTopicAuthorizedOperations', 'bool', '8+'],
    ]; },
    get reply(): readonly Field[] { return [
      ['throttleTimeMs', 'int32', '3+'],
      ['brokers', 'struct[]', '0+', { fields: [
        ['nodeId', 'int32', '0+'],
        ['host', 'string', '0+'],
        ['port', 'int32', '0+'],
        ['rack', 'string', '1+', { nullable: '1+', default: null }],
      ] }],
      ['clusterId', 'string', '2+', { nullable: '2+', default: null }],
      ['controllerId', 'int32', '1+', { default: -1 }],
      ['topics', 'struct[]', '0+', { fields: [
        ['errorCode', 'int16', '0+'],
        ['name', 'string', '0+', { nullable: '12+' }],
        ['topicId', 'uuid', '10+'],
        ['isInternal', 'bool', '1+'],
        ['partitions', 'struct[]', '0+', { fields: [
          ['errorCode', 'int16', '0+'],
          ['partitionIndex', 'int32', '0+'],
          ['leaderId', 'int32', '0+'],
          ['leaderEpoch', 'int32', '7+', { default: -1 }],
          ['replicaNodes', 'int32[]', '0+'],
          ['isrNodes', 'int32[]', '0+'],
          ['offlineReplicas', 'int32[]', '5+'],
        ] }],
        ['topicAuthorizedOperations', 'int32', '8+', { default: -2147483648 }],
      ] }],
      ['clusterAuthorizedOperations', 'int32', '8-10', { default: -2147483648 }],
      ['errorCode', 'int16', '13+'],
    ]; },
  },
  OffsetCommit: {
    key: 8,
    minVersion: 2,
    maxVersion: 10,
    firstFlexibleVersion: 8,
    get request(): readonly Field[] { return [
      ['groupId', 'string', '0+'],
      ['generationIdOrMemberEpoch', 'int32', '1+', { default: -1 }],
      ['memberId', 'string', '1+'],
      ['groupInstanceId', 'string', '7+', { nullable: '7+', default: null }],
      ['retentionTimeMs', 'int64', '2-4', { default: -1 }],
      ['topics', 'struct[]', '0+', { fields: [
        ['name', 'string', '0-9'],
        ['topicId', 'uuid', '10+'],
        ['partitions', 'struct[]', '0+', { fields: [
          ['partitionIndex', 'int32', '0+'],
          ['committedOffset', 'int64', '0+'],
          ['committedLeaderEpoch', 'int32', '6+', { default: -1 }],
          ['committedMetadata', 'string', '0+', { nullable: '0+' }],
        ] }],
      ] }],
    ]; },
    get reply(): readonly Field[] { return [
      ['throttleTimeMs', 'int32', '3+'],
      ['topics', 'struct[]', '0+', { fields: [
        ['name', 'string', '0-9'],
        ['topicId', 'uuid', '10+'],
        ['partitions', 'struct[]', '0+', { fields: [
          ['partitionIndex', 'int32', '0+'],
          ['errorCode', 'int16', '0+'],
        ] }],
      ] }],
    ]; },
  },
  OffsetFetch: {
    key: 9,
    minVersion: 1,
    maxVersion: 10,
    firstFlexibleVersion: 6,
    get request(): readonly Field[] { return [
      ['groupId', 'string', '0-7'],
      ['topics', 'struct[]', '0-7', { nullable: '2-7', fields: [
        ['name', 'string', '0-7'],
        ['partitionIndexes', 'int32[]', '0-7'],
      ] }],
      ['groups', 'struct[]', '8+', { fields: [
        ['groupId', 'string', '8+'],
        ['memberId', 'string', '9+', { nullable: '9+', default: null }],
        ['memberEpoch', 'int32', '9+', { default: -1 }],
        ['topics', 'struct[]', '8+', { nullable: '8+', fields: [
          ['name', 'string', '8-9'],
          ['topicId', 'uuid', '10+'],
          ['partitionIndexes', 'int32[]', '8+'],
        ] }],
      ] }],
      ['requireStable', 'bool', '7+'],
    ]; },
    get reply(): readonly Field[] { return [
      ['throttleTimeMs', 'int32', '3+'],
      ['topics', 'struct[]', '0-7', { fields: [
        ['name', 'string', '0-7'],
        ['partitions', 'struct[]', '0-7', { fields: [
          ['partitionIndex', 'int32', '0-7'],
          ['committedOffset', 'int64', '0-7'],
          ['committedLeaderEpoch', 'int32', '5-7', { default: -1 }],
          ['metadata', 'string', '0-7', { nullable: '0-7' }],
          ['errorCode', 'int16', '0-7'],
        ] }],
      ] }],
      ['errorCode', 'int16', '2-7'],
      ['groups', 'struct[]', '8+', { fields: [
        ['groupId', 'string', '8+'],
        ['topics', 'struct[]', '8+', { fields: [
          ['name', 'string', '8-9'],
          ['topicId', 'uuid', '10+'],
          ['partitions', 'struct[]', '8+', { fields: [
            ['partitionIndex', 'int32', '8+'],
            ['committedOffset', 'int64', '8+'],
            ['committedLeaderEpoch', 'int32', '8+', { default: -1 }],
            ['metadata', 'string', '8+', { nullable: '8+' }],
            ['errorCode', 'int16', '8+'],
          ] }],
        ] }],
        ['errorCode', 'int16', '8+'],
      ] }],
    ]; },
  },
  FindCoordinator: {
    key: 10,
    minVersion: 0,
    maxVersion: 6,
    firstFlexibleVersion: 3,
    get request(): readonly Field[] { return [
      ['key', 'string', '0-3'],
      ['keyType', 'int8', '1+'],
      ['coordinatorKeys', 'string[]', '4+'],
    ]; },
    get reply(): readonly Field[] { return [
      ['throttleTimeMs', 'int32', '1+'],
      ['errorCode', 'int16', '0-3'],
      ['errorMessage', 'string', '1-3', { nullable: '1-3' }],
      ['nodeId', 'int32', '0-3'],
      ['host', 'string', '0-3'],
      ['port', 'int32', '0-3'],
      ['coordinators', 'struct[]', '4+', { fields: [
        ['key', 'string', '4+'],
        ['nodeId', 'int32', '4+'],
        ['host', 'string', '4+'],
        ['port', 'int32', '4+'],
        ['errorCode', 'int16', '4+'],
        ['errorMessage', 'string', '4+', { nullable: '4+' }],
      ] }],
    ]; },
  },
  JoinGroup: {
    key: 11,
    minVersion: 0,
    maxVersion: 9,
    firstFlexibleVersion: 6,
    get request(): readonly Field[] { return [
      ['groupId', 'string', '0+'],
      ['sessionTimeoutMs', 'int32', '0+'],
      ['rebalanceTimeoutMs', 'int32', '1+', { default: -1 }],
      ['memberId', 'string', '0+'],
      ['groupInstanceId', 'string', '5+', { nullable: '5+', default: null }],
      ['protocolType', 'string', '0+'],
      ['protocols', 'struct[]', '0+', { fields: [
        ['name', 'string', '0+'],
        ['metadata', 'bytes', '0+'],
      ] }],
      ['reason', 'string', '8+', { nullable: '8+', default: null }],
    ]; },
    get reply(): readonly Field[] { return [
      ['throttleTimeMs', 'int32', '2+'],
      ['errorCode', 'int16', '0+'],
      ['generationId', 'int32', '0+', { default: -1 }],
      ['protocolType', 'string', '7+', { nullable: '7+', default: null }],
      ['protocolName', 'string', '0+', { nullable: '7+' }],
      ['leader', 'string', '0+'],
      ['skipAssignment', 'bool', '9+'],
      ['memberId', 'string', '0+'],
      ['members', 'struct[]', '0+', { fields: [
        ['memberId', 'string', '0+'],
        ['groupInstanceId', 'string', '5+', { nullable: '5+', default: null }],
        ['metadata', 'bytes', '0+'],
      ] }],
    ]; },
  },
  Heartbeat: {
    key: 12,
    minVersion: 0,
    maxVersion: 4,
    firstFlexibleVersion: 4,
    get request(): readonly Field[] { return [
      ['groupId', 'string', '0+'],
      ['generationId', 'int32', '0+'],
      ['memberId', 'string', '0+'],
      ['groupInstanceId', 'string', '3+', { nullable: '3+', default: null }],
    ]; },
    get reply(): readonly Field[] { return [
      ['throttleTimeMs', 'int32', '1+'],
      ['errorCode', 'int16', '0+'],
    ]; },
  },
  LeaveGroup: {
    key: 13,
    minVersion: 0,
    maxVersion: 5,
    firstFlexibleVersion: 4,
    get request(): readonly Field[] { return [
      ['groupId', 'string', '0+'],
      ['memberId', 'string', '0-2'],
      ['members', 'struct[]', '3+', { fields: [
        ['memberId', 'string', '3+'],
        ['groupInstanceId', 'string', '3+', { nullable: '3+', default: null }],
        ['reason', 'string', '5+', { nullable: '5+', default: null }],
      ] }],
    ]; },
    get reply(): readonly Field[] { return [
      ['throttleTimeMs', 'int32', '1+'],
      ['errorCode', 'int16', '0+'],
      ['members', 'struct[]', '3+', { fields: [
        ['memberId', 'string', '3+'],
        ['groupInstanceId', 'string', '3+', { nullable: '3+' }],
        ['errorCode', 'int16', '3+'],
      ] }],
    ]; },
  },
  SyncGroup: {
    key: 14,
    minVersion: 0,
    maxVersion: 5,
    firstFlexibleVersion: 4,
    get request(): readonly Field[] { return [
      ['groupId', 'string', '0+'],
      ['generationId', 'int32', '0+'],
      ['memberId', 'string', '0+'],
      ['groupInstanceId', 'string', '3+', { nullable: '3+', default: null }],
      ['protocolType', 'string', '5+', { nullable: '5+', default: null }],
      ['protocolName', 'string', '5+', { nullable: '5+', default: null }],
      ['assignments', 'struct[]', '0+', { fields: [
        ['memberId', 'string', '0+'],
        ['assignment', 'bytes', '0+'],
      ] }],
    ]; },
    get reply(): readonly Field[] { return [
      ['throttleTimeMs', 'int32', '1+'],
      ['errorCode', 'int16', '0+'],
      ['protocolType', 'string', '5+', { nullable: '5+', default: null }],
      ['protocolName', 'string', '5+', { nullable: '5+', default: null }],
      ['assignment', 'bytes', '0+'],
    ]; },
  },
  DescribeGroups: {
    key: 15,
    minVersion: 0,
    maxVersion: 6,
    firstFlexibleVersion: 5,
    get request(): readonly Field[] { return [
      ['groups', 'string[]', '0+'],
      ['includeAuthorizedOperations', 'bool', '3+'],
    ]; },
    get reply(): readonly Field[] { return [
      ['throttleTimeMs', 'int32', '1+'],
      ['groups', 'struct[]', '0+', { fields: [
        ['errorCode', 'int16', '0+'],
        ['errorMessage', 'string', '6+', { nullable: '6+', default: null }],
        ['groupId', 'string', '0+'],
        ['groupState', 'string', '0+'],
        ['protocolType', 'string', '0+'],
        ['protocolData', 'string', '0+'],
        ['members', 'struct[]', '0+', { fields: [
          ['memberId', 'string', '0+'],
          ['groupInstanceId', 'string', '4+', { nullable: '4+', default: null }],
          ['clientId', 'string', '0+'],
          ['clientHost', 'string', '0+'],
          ['memberMetadata', 'bytes', '0+'],
          ['memberAssignment', 'bytes', '0+'],
        ] }],
        ['authorizedOperations', 'int32', '3+', { default: -2147483648 }],
      ] }],
    ]; },
  },
  ListGroups: {
    key: 16,
    minVersion: 0,
    maxVersion: 5,
    firstFlexibleVersion: 3,
    get request(): readonly Field[] { return [
      ['statesFilter', 'string[]', '4+'],
      ['typesFilter', 'string[]', '5+'],
    ]; },
    get reply(): readonly Field[] { return [
      ['throttleTimeMs', 'int32', '1+'],
      ['errorCode', 'int16', '0+'],
      ['groups', 'struct[]', '0+', { fields: [
        ['groupId', 'string', '0+'],
        ['protocolType', 'string', '0+'],
        ['groupState', 'string', '4+'],
        ['groupType', 'string', '5+'],
      ] }],
    ]; },
  },
  SaslHandshake: {
    key: 17,
    minVersion: 0,
    maxVersion: 1,
    firstFlexibleVersion: null,
    get request(): readonly Field[] { return [
      ['mechanism', 'string', '0+'],
    ]; },
    get reply(): readonly Field[] { return [
      ['errorCode', 'int16', '0+'],
      ['mechanisms', 'string[]', '0+'],
    ]; },
  },
  ApiVersions: {
    key: 18,
    minVersion: 0,
    maxVersion: 5,
    firstFlexibleVersion: 3,
    get request(): readonly Field[] { return [
      ['clientSoftwareName', 'string', '3+'],
      ['clientSoftwareVersion', 'string', '3+'],
      ['clusterId', 'string', '5+', { nullable: '5+', default: null }],
      ['nodeId', 'int32', '5+', { default: -1 }],
    ]; },
    get reply(): readonly Field[] { return [
      ['errorCode', 'int16', '0+'],
      ['apiKeys', 'struct[]', '0+', { fields: [
        ['apiKey', 'int16', '0+'],
        ['minVersion', 'int16', '0+'],
        ['maxVersion', 'int16', '0+'],
      ] }],
      ['throttleTimeMs', 'int32', '1+'],
      ['supportedFeatures', 'struct[]', '3+', { tag: 0, fields: [
        ['name', 'string', '3+'],
        ['minVersion', 'int16', '3+'],
        ['maxVersion', 'int16', '3+'],
      ] }],
      ['finalizedFeaturesEpoch', 'int64', '3+', { tag: 1, default: -1 }],
      ['finalizedFeatures', 'struct[]', '3+', { tag: 2, fields: [
        ['name', 'string', '3+'],
        ['maxVersionLevel', 'int16', '3+'],
        ['minVersionLevel', 'int16', '3+'],
      ] }],
      ['zkMigrationReady', 'bool', '3+', { tag: 3 }],
    ]; },
  },
  CreateTopics: {
    key: 19,
    minVersion: 2,
    maxVersion: 7,
    firstFlexibleVersion: 5,
    get request(): readonly Field[] { return [
      ['topics', 'struct[]', '0+', { fields: [
        ['name', 'string', '0+'],
        ['numPartitions', 'int32', '0+'],
        ['replicationFactor', 'int16', '0+'],
        ['assignments', 'struct[]', '0+', { fields: [
          ['partitionIndex', 'int32', '0+'],
          ['brokerIds', 'int32[]', '0+'],
        ] }],
        ['configs', 'struct[]', '0+', { fields: [
          ['name', 'string', '0+'],
          ['value', 'string', '0+', { nullable: '0+' }],
        ] }],
      ] }],
      ['timeoutMs', 'int32', '0+', { default: 60000 }],
      ['validateOnly', 'bool', '1+'],
    ]; },
    get reply(): readonly Field[] { return [
      ['throttleTimeMs', 'int32', '2+'],
      ['topics', 'struct[]', '0+', { fields: [
        ['name', 'string', '0+'],
        ['topicId', 'uuid', '7+'],
        ['errorCode', 'int16', '0+'],
        ['errorMessage', 'string', '1+', { nullable: '0+' }],
        ['topicConfigErrorCode', 'int16', '5+', { tag: 0 }],
        ['numPartitions', 'int32', '5+', { default: -1 }],
        ['replicationFactor', 'int16', '5+', { default: -1 }],
        ['configs', 'struct[]', '5+', { nullable: '5+', fields: [
          ['name', 'string', '5+'],
          ['value', 'string', '5+', { nullable: '5+' }],
          ['readOnly', 'bool', '5+'],
          ['configSource', 'int8', '5+', { default: -1 }],
          ['isSensitive', 'bool', '5+'],
        ] }],
      ] }],
    ]; },
  },
  DeleteTopics: {
    key: 20,
    minVersion: 1,
    maxVersion: 6,
    firstFlexibleVersion: 4,
    get request(): readonly Field[] { return [
      ['topics', 'struct[]', '6+', { fields: [
        ['name', 'string', '6+', { nullable: '6+', default: null }],
        ['topicId', 'uuid', '6+'],
      ] }],
      ['topicNames', 'string[]', '0-5'],
      ['timeoutMs', 'int32', '0+'],
    ]; },
    get reply(): readonly Field[] { return [
      ['throttleTimeMs', 'int32', '1+'],
      ['responses', 'struct[]', '0+', { fields: [
        ['name', 'string', '0+', { nullable: '6+' }],
        ['topicId', 'uuid', '6+'],
        ['errorCode', 'int16', '0+'],
        ['errorMessage', 'string', '5+', { nullable: '5+', default: null }],
      ] }],
    ]; },
  },
  DeleteRecords: {
    key: 21,
    minVersion: 0,
    maxVersion: 2,
    firstFlexibleVersion: 2,
    get request(): readonly Field[] { return [
      ['topics', 'struct[]', '0+', { fields: [
        ['name', 'string', '0+'],
        ['partitions', 'struct[]', '0+', { fields: [
          ['partitionIndex', 'int32', '0+'],
          ['offset', 'int64', '0+'],
        ] }],
      ] }],
      ['timeoutMs', 'int32', '0+'],
    ]; },
    get reply(): readonly Field[] { return [
      ['throttleTimeMs', 'int32', '0+'],
      ['topics', 'struct[]', '0+', { fields: [
        ['name', 'string', '0+'],
        ['partitions', 'struct[]', '0+', { fields: [
          ['partitionIndex', 'int32', '0+'],
          ['lowWatermark', 'int64', '0+'],
          ['errorCode', 'int16', '0+'],
        ] }],
      ] }],
    ]; },
  },
  InitProducerId: {
    key: 22,
    minVersion: 0,
    maxVersion: 5,
    firstFlexibleVersion: 2,
    get request(): readonly Field[] { return [
      ['transactionalId', 'string', '0+', { nullable: '0+' }],
      ['transactionTimeoutMs', 'int32', '0+'],
      ['producerId', 'int64', '3+', { default: -1 }],
      ['producerEpoch', 'int16', '3+', { default: -1 }],
      ['enable2Pc', 'bool', '6+'],
      ['keepPreparedTxn', 'bool', '6+'],
    ]; },
    get reply(): readonly Field[] { return [
      ['throttleTimeMs', 'int32', '0+'],
      ['errorCode', 'int16', '0+'],
      ['producerId', 'int64', '0+', { default: -1 }],
      ['producerEpoch', 'int16', '0+'],
      ['ongoingTxnProducerId', 'int64', '6+', { default: -1 }],
      ['ongoingTxnProducerEpoch', 'int16', '6+', { default: -1 }],
    ]; },
  },
  OffsetForLeaderEpoch: {
    key: 23,
    minVersion: 2,
    maxVersion: 4,
    firstFlexibleVersion: 4,
    get request(): readonly Field[] { return [
      ['replicaId', 'int32', '3+', { default: -2 }],
      ['topics', 'struct[]', '0+', { fields: [
        ['topic', 'string', '0+'],
        ['partitions', 'struct[]', '0+', { fields: [
          ['partition', 'int32', '0+'],
          ['currentLeaderEpoch', 'int32', '2+', { default: -1 }],
          ['leaderEpoch', 'int32', '0+'],
        ] }],
      ] }],
    ]; },
    get reply(): readonly Field[] { return [
      ['throttleTimeMs', 'int32', '2+'],
      ['topics', 'struct[]', '0+', { fields: [
        ['topic', 'string', '0+'],
        ['partitions', 'struct[]', '0+', { fields: [
          ['errorCode', 'int16', '0+'],
          ['partition', 'int32', '0+'],
          ['leaderEpoch', 'int32', '1+', { default: -1 }],
          ['endOffset', 'int64', '0+', { default: -1 }],
        ] }],
      ] }],
    ]; },
  },
  DescribeConfigs: {
    key: 32,
    minVersion: 1,
    maxVersion: 4,
    firstFlexibleVersion: 4,
    get request(): readonly Field[] { return [
      ['resources', 'struct[]', '0+', { fields: [
        ['resourceType', 'int8', '0+'],
        ['resourceName', 'string', '0+'],
        ['configurationKeys', 'string[]', '0+', { nullable: '0+' }],
      ] }],
      ['includeSynonyms', 'bool', '1+'],
      ['includeDocumentation', 'bool', '3+'],
    ]; },
    get reply(): readonly Field[] { return [
      ['throttleTimeMs', 'int32', '0+'],
      ['results', 'struct[]', '0+', { fields: [
        ['errorCode', 'int16', '0+'],
        ['errorMessage', 'string', '0+', { nullable: '0+' }],
        ['resourceType', 'int8', '0+'],
        ['resourceName', 'string', '0+'],
        ['configs', 'struct[]', '0+', { fields: [
          ['name', 'string', '0+'],
          ['value', 'string', '0+', { nullable: '0+' }],
          ['readOnly', 'bool', '0+'],
          ['configSource', 'int8', '1+', { default: -1 }],
          ['isSensitive', 'bool', '0+'],
          ['synonyms', 'struct[]', '1+', { fields: [
            ['name', 'string', '1+'],
            ['value', 'string', '1+', { nullable: '0+' }],
            ['source', 'int8', '1+'],
          ] }],
          ['configType', 'int8', '3+'],
          ['documentation', 'string', '3+', { nullable: '0+' }],
        ] }],
      ] }],
    ]; },
  },
  CreatePartitions: {
    key: 37,
    minVersion: 0,
    maxVersion: 3,
    firstFlexibleVersion: 2,
    get request(): readonly Field[] { return [
      ['topics', 'struct[]', '0+', { fields: [
        ['name', 'string', '0+'],
        ['count', 'int32', '0+'],
        ['assignments', 'struct[]', '0+', { nullable: '0+', fields: [
          ['brokerIds', 'int32[]', '0+'],
        ] }],
      ] }],
      ['timeoutMs', 'int32', '0+'],
      ['validateOnly', 'bool', '0+'],
    ]; },
    get reply(): readonly Field[] { return [
      ['throttleTimeMs', 'int32', '0+'],
      ['results', 'struct[]', '0+', { fields: [
        ['name', 'string', '0+'],
        ['errorCode', 'int16', '0+'],
        ['errorMessage', 'string', '0+', { nullable: '0+', default: null }],
      ] }],
    ]; },
  },
  DeleteGroups: {
    key: 42,
    minVersion: 0,
    maxVersion: 3,
    firstFlexibleVersion: 2,
    get request(): readonly Field[] { return [
      ['groupsNames', 'string[]', '0+'],
    ]; },
    get reply(): readonly Field[] { return [
      ['throttleTimeMs', 'int32', '0+'],
      ['results', 'struct[]', '0+', { fields: [
        ['groupId', 'string', '0+'],
        ['errorCode', 'int16', '0+'],
        ['errorMessage', 'string', '3+', { nullable: '3+', default: null }],
      ] }],
    ]; },
  },
  DescribeCluster: {
    key: 60,
    minVersion: 0,
    maxVersion: 2,
    firstFlexibleVersion: 0,
    get request(): readonly Field[] { return [
      ['includeClusterAuthorizedOperations', 'bool', '0+'],
      ['endpointType', 'int8', '1+', { default: 1 }],
      ['includeFencedBrokers', 'bool', '2+'],
    ]; },
    get reply(): readonly Field[] { return [
      ['throttleTimeMs', 'int32', '0+'],
      ['errorCode', 'int16', '0+'],
      ['errorMessage', 'string', '0+', { nullable: '0+', default: null }],
      ['endpointType', 'int8', '1+', { default: 1 }],
      ['clusterId', 'string', '0+'],
      ['controllerId', 'int32', '0+', { default: -1 }],
      ['brokers', 'struct[]', '0+', { fields: [
        ['brokerId', 'int32', '0+'],
        ['host', 'string', '0+'],
        ['port', 'int32', '0+'],
        ['rack', 'string', '0+', { nullable: '0+', default: null }],
        ['isFenced', 'bool', '2+'],
      ] }],
      ['clusterAuthorizedOperations', 'int32', '0+', { default: -2147483648 }],
    ]; },
  },
  ConsumerGroupHeartbeat: {
    key: 68,
    minVersion: 0,
    maxVersion: 1,
    firstFlexibleVersion: 0,
    get request(): readonly Field[] { return [
      ['groupId', 'string', '0+'],
      ['memberId', 'string', '0+'],
      ['memberEpoch', 'int32', '0+'],
      ['instanceId', 'string', '0+', { nullable: '0+', default: null }],
      ['rackId', 'string', '0+', { nullable: '0+', default: null }],
      ['rebalanceTimeoutMs', 'int32', '0+', { default: -1 }],
      ['subscribedTopicNames', 'string[]', '0+', { nullable: '0+', default: null }],
      ['subscribedTopicRegex', 'string', '1+', { nullable: '1+', default: null }],
      ['serverAssignor', 'string', '0+', { nullable: '0+', default: null }],
      ['topicPartitions', 'struct[]', '0+', { nullable: '0+', default: null, fields: [
        ['topicId', 'uuid', '0+'],
        ['partitions', 'int32[]', '0+'],
      ] }],
    ]; },
    get reply(): readonly Field[] { return [
      ['throttleTimeMs', 'int32', '0+'],
      ['errorCode', 'int16', '0+'],
      ['errorMessage', 'string', '0+', { nullable: '0+', default: null }],
      ['memberId', 'string', '0+', { nullable: '0+', default: null }],
      ['memberEpoch', 'int32', '0+'],
      ['heartbeatIntervalMs', 'int32', '0+'],
      ['assignment', 'struct', '0+', { nullable: '0+', default: null, fields: [
        ['topicPartitions', 'struct[]', '0+', { fields: [
          ['topicId', 'uuid', '0+'],
          ['partitions', 'int32[]', '0+'],
        ] }],
      ] }],
    ]; },
  },
  ConsumerGroupDescribe: {
    key: 69,
    minVersion: 0,
    maxVersion: 1,
    firstFlexibleVersion: 0,
    get request(): readonly Field[] { return [
      ['groupIds', 'string[]', '0+'],
      ['includeAuthorizedOperations', 'bool', '0+'],
    ]; },
    get reply(): readonly Field[] { return [
      ['throttleTimeMs', 'int32', '0+'],
      ['groups', 'struct[]', '0+', { fields: [
        ['errorCode', 'int16', '0+'],
        ['errorMessage', 'string', '0+', { nullable: '0+', default: null }],
        ['groupId', 'string', '0+'],
        ['groupState', 'string', '0+'],
        ['groupEpoch', 'int32', '0+'],
        ['assignmentEpoch', 'int32', '0+'],
        ['assignorName', 'string', '0+'],
        ['members', 'struct[]', '0+', { fields: [
          ['memberId', 'string', '0+'],
          ['instanceId', 'string', '0+', { nullable: '0+', default: null }],
          ['rackId', 'string', '0+', { nullable: '0+', default: null }],
          ['memberEpoch', 'int32', '0+'],
          ['clientId', 'string', '0+'],
          ['clientHost', 'string', '0+'],
          ['subscribedTopicNames', 'string[]', '0+'],
          ['subscribedTopicRegex', 'string', '0+', { nullable: '0+', default: null }],
          ['assignment', 'struct', '0+', { fields: [
            ['topicPartitions', 'struct[]', '0+', { fields: [
              ['topicId', 'uuid', '0+'],
              ['topicName', 'string', '0+'],
              ['partitions', 'int32[]', '0+'],
            ] }],
          ] }],
          ['targetAssignment', 'struct', '0+', { fields: [
            ['topicPartitions', 'struct[]', '0+', { fields: [
              ['topicId', 'uuid', '0+'],
              ['topicName', 'string', '0+'],
              ['partitions', 'int32[]', '0+'],
            ] }],
          ] }],
          ['memberType', 'int8', '1+', { default: -1 }],
        ] }],
        ['authorizedOperations', 'int32', '0+', { default: -2147483648 }],
      ] }],
    ]; },
  },
  ShareGroupHeartbeat: {
    key: 76,
    minVersion: 1,
    maxVersion: 1,
    firstFlexibleVersion: 0,
    get request(): readonly Field[] { return [
      ['groupId', 'string', '0+'],
      ['memberId', 'string', '0+'],
      ['memberEpoch', 'int32', '0+'],
      ['rackId', 'string', '0+', { nullable: '0+', default: null }],
      ['subscribedTopicNames', 'string[]', '0+', { nullable: '0+', default: null }],
    ]; },
    get reply(): readonly Field[] { return [
      ['throttleTimeMs', 'int32', '0+'],
      ['errorCode', 'int16', '0+'],
      ['errorMessage', 'string', '0+', { nullable: '0+', default: null }],
      ['memberId', 'string', '0+', { nullable: '0+', default: null }],
      ['memberEpoch', 'int32', '0+'],
      ['heartbeatIntervalMs', 'int32', '0+'],
      ['assignment', 'struct', '0+', { nullable: '0+', default: null, fields: [
        ['topicPartitions', 'struct[]', '0+', { fields: [
          ['topicId', 'uuid', '0+'],
          ['partitions', 'int32[]', '0+'],
        ] }],
      ] }],
    ]; },
  },
  AddPartitionsToTxn: {
    key: 24,
    minVersion: 0,
    maxVersion: 3,
    firstFlexibleVersion: 3,
    get request(): readonly Field[] { return [
      ['transactions', 'struct[]', '4+', { fields: [
        ['transactionalId', 'string', '4+'],
        ['producerId', 'int64', '4+'],
        ['producerEpoch', 'int16', '4+'],
        ['verifyOnly', 'bool', '4+'],
        ['topics', 'struct[]', '4+', { fields: [
          ['name', 'string', '0+'],
          ['partitions', 'int32[]', '0+'],
        ] }],
      ] }],
      ['v3AndBelowTransactionalId', 'string', '0-3'],
      ['v3AndBelowProducerId', 'int64', '0-3'],
      ['v3AndBelowProducerEpoch', 'int16', '0-3'],
      ['v3AndBelowTopics', 'struct[]', '0-3', { fields: [
        ['name', 'string', '0+'],
        ['partitions', 'int32[]', '0+'],
      ] }],
    ]; },
    get reply(): readonly Field[] { return [
      ['throttleTimeMs', 'int32', '0+'],
      ['errorCode', 'int16', '4+'],
      ['resultsByTransaction', 'struct[]', '4+', { fields: [
        ['transactionalId', 'string', '4+'],
        ['topicResults', 'struct[]', '4+', { fields: [
          ['name', 'string', '0+'],
          ['resultsByPartition', 'struct[]', '0+', { fields: [
            ['partitionIndex', 'int32', '0+'],
            ['partitionErrorCode', 'int16', '0+'],
          ] }],
        ] }],
      ] }],
      ['resultsByTopicV3AndBelow', 'struct[]', '0-3', { fields: [
        ['name', 'string', '0+'],
        ['resultsByPartition', 'struct[]', '0+', { fields: [
          ['partitionIndex', 'int32', '0+'],
          ['partitionErrorCode', 'int16', '0+'],
        ] }],
      ] }],
    ]; },
  },
  AddOffsetsToTxn: {
    key: 25,
    minVersion: 0,
    maxVersion: 4,
    firstFlexibleVersion: 3,
    get request(): readonly Field[] { return [
      ['transactionalId', 'string', '0+'],
      ['producerId', 'int64', '0+'],
      ['producerEpoch', 'int16', '0+'],
      ['groupId', 'string', '0+'],
    ]; },
    get reply(): readonly Field[] { return [
      ['throttleTimeMs', 'int32', '0+'],
      ['errorCode', 'int16', '0+'],
    ]; },
  },
  EndTxn: {
    key: 26,
    minVersion: 0,
    maxVersion: 5,
    firstFlexibleVersion: 3,
    get request(): readonly Field[] { return [
      ['transactionalId', 'string', '0+'],
      ['producerId', 'int64', '0+'],
      ['producerEpoch', 'int16', '0+'],
      ['committed', 'bool', '0+'],
    ]; },
    get reply(): readonly Field[] { return [
      ['throttleTimeMs', 'int32', '0+'],
      ['errorCode', 'int16', '0+'],
      ['producerId', 'int64', '5+', { default: -1 }],
      ['producerEpoch', 'int16', '5+', { default: -1 }],
    ]; },
  },
  TxnOffsetCommit: {
    key: 28,
    minVersion: 0,
    maxVersion: 6,
    firstFlexibleVersion: 3,
    get request(): readonly Field[] { return [
      ['transactionalId', 'string', '0+'],
      ['groupId', 'string', '0+'],
      ['producerId', 'int64', '0+'],
      ['producerEpoch', 'int16', '0+'],
      ['generationIdOrMemberEpoch', 'int32', '3+', { default: -1 }],
      ['memberId', 'string', '3+'],
      ['groupInstanceId', 'string', '3+', { nullable: '3+', default: null }],
      ['topics', 'struct[]', '0+', { fields: [
        ['name', 'string', '0-5'],
        ['topicId', 'uuid', '6+'],
        ['partitions', 'struct[]', '0+', { fields: [
          ['partitionIndex', 'int32', '0+'],
          ['committedOffset', 'int64', '0+'],
          ['committedLeaderEpoch', 'int32', '2+', { default: -1 }],
          ['committedMetadata', 'string', '0+', { nullable: '0+' }],
        ] }],
      ] }],
    ]; },
    get reply(): readonly Field[] { return [
      ['throttleTimeMs', 'int32', '0+'],
      ['topics', 'struct[]', '0+', { fields: [
        ['name', 'string', '0-5'],
        ['topicId', 'uuid', '6+'],
        ['partitions', 'struct[]', '0+', { fields: [
          ['partitionIndex', 'int32', '0+'],
          ['errorCode', 'int16', '0+'],
        ] }],
      ] }],
    ]; },
  },
  SaslAuthenticate: {
    key: 36,
    minVersion: 0,
    maxVersion: 2,
    firstFlexibleVersion: 2,
    get request(): readonly Field[] { return [
      ['authBytes', 'bytes', '0+'],
    ]; },
    get reply(): readonly Field[] { return [
      ['errorCode', 'int16', '0+'],
      ['errorMessage', 'string', '0+', { nullable: '0+' }],
      ['authBytes', 'bytes', '0+'],
      ['sessionLifetimeMs', 'int64', '1+'],
    ]; },
  },
  AlterConfigs: {
    key: 33,
    minVersion: 0,
    maxVersion: 2,
    firstFlexibleVersion: 2,
    get request(): readonly Field[] { return [
      ['resources', 'struct[]', '0+', { fields: [
        ['resourceType', 'int8', '0+'],
        ['resourceName', 'string', '0+'],
        ['configs', 'struct[]', '0+', { fields: [
          ['name', 'string', '0+'],
          ['value', 'string', '0+', { nullable: '0+' }],
        ] }],
      ] }],
      ['validateOnly', 'bool', '0+'],
    ]; },
    get reply(): readonly Field[] { return [
      ['throttleTimeMs', 'int32', '0+'],
      ['responses', 'struct[]', '0+', { fields: [
        ['errorCode', 'int16', '0+'],
        ['errorMessage', 'string', '0+', { nullable: '0+' }],
        ['resourceType', 'int8', '0+'],
        ['resourceName', 'string', '0+'],
      ] }],
    ]; },
  },
  IncrementalAlterConfigs: {
    key: 44,
    minVersion: 0,
    maxVersion: 1,
    firstFlexibleVersion: 1,
    get request(): readonly Field[] { return [
      ['resources', 'struct[]', '0+', { fields: [
        ['resourceType', 'int8', '0+'],
        ['resourceName', 'string', '0+'],
        ['configs', 'struct[]', '0+', { fields: [
          ['name', 'string', '0+'],
          ['configOperation', 'int8', '0+'],
          ['value', 'string', '0+', { nullable: '0+' }],
        ] }],
      ] }],
      ['validateOnly', 'bool', '0+'],
    ]; },
    get reply(): readonly Field[] { return [
      ['throttleTimeMs', 'int32', '0+'],
      ['responses', 'struct[]', '0+', { fields: [
        ['errorCode', 'int16', '0+'],
        ['errorMessage', 'string', '0+', { nullable: '0+' }],
        ['resourceType', 'int8', '0+'],
        ['resourceName', 'string', '0+'],
      ] }],
    ]; },
  },
  AddRaftVoter: {
    key: 80,
    minVersion: 0,
    maxVersion: 1,
    firstFlexibleVersion: 0,
    get request(): readonly Field[] { return [
      ['clusterId', 'string', '0+', { nullable: '0+' }],
      ['timeoutMs', 'int32', '0+'],
      ['voterId', 'int32', '0+'],
      ['voterDirectoryId', 'uuid', '0+'],
      ['listeners', 'struct[]', '0+', { fields: [
        ['name', 'string', '0+'],
        ['host', 'string', '0+'],
        ['port', 'uint16', '0+'],
      ] }],
      ['ackWhenCommitted', 'bool', '1+', { default: true }],
    ]; },
    get reply(): readonly Field[] { return [
      ['throttleTimeMs', 'int32', '0+'],
      ['errorCode', 'int16', '0+'],
      ['errorMessage', 'string', '0+', { nullable: '0+' }],
    ]; },
  },
  AlterClientQuotas: {
    key: 49,
    minVersion: 0,
    maxVersion: 1,
    firstFlexibleVersion: 1,
    get request(): readonly Field[] { return [
      ['entries', 'struct[]', '0+', { fields: [
        ['entity', 'struct[]', '0+', { fields: [
          ['entityType', 'string', '0+'],
          ['entityName', 'string', '0+', { nullable: '0+' }],
        ] }],
        ['ops', 'struct[]', '0+', { fields: [
          ['key', 'string', '0+'],
          ['value', 'float64', '0+'],
          ['remove', 'bool', '0+'],
        ] }],
      ] }],
      ['validateOnly', 'bool', '0+'],
    ]; },
    get reply(): readonly Field[] { return [
      ['throttleTimeMs', 'int32', '0+'],
      ['entries', 'struct[]', '0+', { fields: [
        ['errorCode', 'int16', '0+'],
        ['errorMessage', 'string', '0+', { nullable: '0+' }],
        ['entity', 'struct[]', '0+', { fields: [
          ['entityType', 'string', '0+'],
          ['entityName', 'string', '0+', { nullable: '0+' }],
        ] }],
      ] }],
    ]; },
  },
  AlterPartitionReassignments: {
    key: 45,
    minVersion: 0,
    maxVersion: 1,
    firstFlexibleVersion: 0,
    get request(): readonly Field[] { return [
      ['timeoutMs', 'int32', '0+', { default: 60000 }],
      ['allowReplicationFactorChange', 'bool', '1+', { default: true }],
      ['topics', 'struct[]', '0+', { fields: [
        ['name', 'string', '0+'],
        ['partitions', 'struct[]', '0+', { fields: [
          ['partitionIndex', 'int32', '0+'],
          ['replicas', 'int32[]', '0+', { nullable: '0+', default: null }],
        ] }],
      ] }],
    ]; },
    get reply(): readonly Field[] { return [
      ['throttleTimeMs', 'int32', '0+'],
      ['allowReplicationFactorChange', 'bool', '1+', { default: true }],
      ['errorCode', 'int16', '0+'],
      ['errorMessage', 'string', '0+', { nullable: '0+' }],
      ['responses', 'struct[]', '0+', { fields: [
        ['name', 'string', '0+'],
        ['partitions', 'struct[]', '0+', { fields: [
          ['partitionIndex', 'int32', '0+'],
          ['errorCode', 'int16', '0+'],
          ['errorMessage', 'string', '0+', { nullable: '0+' }],
        ] }],
      ] }],
    ]; },
  },
  AlterReplicaLogDirs: {
    key: 34,
    minVersion: 1,
    maxVersion: 2,
    firstFlexibleVersion: 2,
    get request(): readonly Field[] { return [
      ['dirs', 'struct[]', '0+', { fields: [
        ['path', 'string', '0+'],
        ['topics', 'struct[]', '0+', { fields: [
          ['name', 'string', '0+'],
          ['partitions', 'int32[]', '0+'],
        ] }],
      ] }],
    ]; },
    get reply(): readonly Field[] { return [
      ['throttleTimeMs', 'int32', '0+'],
      ['results', 'struct[]', '0+', { fields: [
        ['topicName', 'string', '0+'],
        ['partitions', 'struct[]', '0+', { fields: [
          ['partitionIndex', 'int32', '0+'],
          ['errorCode', 'int16', '0+'],
        ] }],
      ] }],
    ]; },
  },
  AlterShareGroupOffsets: {
    key: 91,
    minVersion: 0,
    maxVersion: 0,
    firstFlexibleVersion: 0,
    get request(): readonly Field[] { return [
      ['groupId', 'string', '0+'],
      ['topics', 'struct[]', '0+', { fields: [
        ['topicName', 'string', '0+'],
        ['partitions', 'struct[]', '0+', { fields: [
          ['partitionIndex', 'int32', '0+'],
          ['startOffset', 'int64', '0+'],
        ] }],
      ] }],
    ]; },
    get reply(): readonly Field[] { return [
      ['throttleTimeMs', 'int32', '0+'],
      ['errorCode', 'int16', '0+'],
      ['errorMessage', 'string', '0+', { nullable: '0+', default: null }],
      ['responses', 'struct[]', '0+', { fields: [
        ['topicName', 'string', '0+'],
        ['topicId', 'uuid', '0+'],
        ['partitions', 'struct[]', '0+', { fields: [
          ['partitionIndex', 'int32', '0+'],
          ['errorCode', 'int16', '0+'],
          ['errorMessage', 'string', '0+', { nullable: '0+', default: null }],
        ] }],
      ] }],
    ]; },
  },
  AlterUserScramCredentials: {
    key: 51,
    minVersion: 0,
    maxVersion: 0,
    firstFlexibleVersion: 0,
    get request(): readonly Field[] { return [
      ['deletions', 'struct[]', '0+', { fields: [
        ['name', 'string', '0+'],
        ['mechanism', 'int8', '0+'],
      ] }],
      ['upsertions', 'struct[]', '0+', { fields: [
        ['name', 'string', '0+'],
        ['mechanism', 'int8', '0+'],
        ['iterations', 'int32', '0+'],
        ['salt', 'bytes', '0+'],
        ['saltedPassword', 'bytes', '0+'],
      ] }],
    ]; },
    get reply(): readonly Field[] { return [
      ['throttleTimeMs', 'int32', '0+'],
      ['results', 'struct[]', '0+', { fields: [
        ['user', 'string', '0+'],
        ['errorCode', 'int16', '0+'],
        ['errorMessage', 'string', '0+', { nullable: '0+' }],
      ] }],
    ]; },
  },
  CreateAcls: {
    key: 30,
    minVersion: 1,
    maxVersion: 3,
    firstFlexibleVersion: 2,
    get request(): readonly Field[] { return [
      ['creations', 'struct[]', '0+', { fields: [
        ['resourceType', 'int8', '0+'],
        ['resourceName', 'string', '0+'],
        ['resourcePatternType', 'int8', '1+', { default: 3 }],
        ['principal', 'string', '0+'],
        ['host', 'string', '0+'],
        ['operation', 'int8', '0+'],
        ['permissionType', 'int8', '0+'],
      ] }],
    ]; },
    get reply(): readonly Field[] { return [
      ['throttleTimeMs', 'int32', '0+'],
      ['results', 'struct[]', '0+', { fields: [
        ['errorCode', 'int16', '0+'],
        ['errorMessage', 'string', '0+', { nullable: '0+' }],
      ] }],
    ]; },
  },
  CreateDelegationToken: {
    key: 38,
    minVersion: 1,
    maxVersion: 3,
    firstFlexibleVersion: 2,
    get request(): readonly Field[] { return [
      ['ownerPrincipalType', 'string', '3+', { nullable: '3+' }],
      ['ownerPrincipalName', 'string', '3+', { nullable: '3+' }],
      ['renewers', 'struct[]', '0+', { fields: [
        ['principalType', 'string', '0+'],
        ['principalName', 'string', '0+'],
      ] }],
      ['maxLifetimeMs', 'int64', '0+'],
    ]; },
    get reply(): readonly Field[] { return [
      ['errorCode', 'int16', '0+'],
      ['principalType', 'string', '0+'],
      ['principalName', 'string', '0+'],
      ['tokenRequesterPrincipalType', 'string', '3+'],
      ['tokenRequesterPrincipalName', 'string', '3+'],
      ['issueTimestampMs', 'int64', '0+'],
      ['expiryTimestampMs', 'int64', '0+'],
      ['maxTimestampMs', 'int64', '0+'],
      ['tokenId', 'string', '0+'],
      ['hmac', 'bytes', '0+'],
      ['throttleTimeMs', 'int32', '0+'],
    ]; },
  },
  DeleteAcls: {
    key: 31,
    minVersion: 1,
    maxVersion: 3,
    firstFlexibleVersion: 2,
    get request(): readonly Field[] { return [
      ['filters', 'struct[]', '0+', { fields: [
        ['resourceTypeFilter', 'int8', '0+'],
        ['resourceNameFilter', 'string', '0+', { nullable: '0+' }],
        ['patternTypeFilter', 'int8', '1+', { default: 3 }],
        ['principalFilter', 'string', '0+', { nullable: '0+' }],
        ['hostFilter', 'string', '0+', { nullable: '0+' }],
        ['operation', 'int8', '0+'],
        ['permissionType', 'int8', '0+'],
      ] }],
    ]; },
    get reply(): readonly Field[] { return [
      ['throttleTimeMs', 'int32', '0+'],
      ['filterResults', 'struct[]', '0+', { fields: [
        ['errorCode', 'int16', '0+'],
        ['errorMessage', 'string', '0+', { nullable: '0+' }],
        ['matchingAcls', 'struct[]', '0+', { fields: [
          ['errorCode', 'int16', '0+'],
          ['errorMessage', 'string', '0+', { nullable: '0+' }],
          ['resourceType', 'int8', '0+'],
          ['resourceName', 'string', '0+'],
          ['patternType', 'int8', '1+', { default: 3 }],
          ['principal', 'string', '0+'],
          ['host', 'string', '0+'],
          ['operation', 'int8', '0+'],
          ['permissionType', 'int8', '0+'],
        ] }],
      ] }],
    ]; },
  },
  DeleteShareGroupOffsets: {
    key: 92,
    minVersion: 0,
    maxVersion: 0,
    firstFlexibleVersion: 0,
    get request(): readonly Field[] { return [
      ['groupId', 'string', '0+'],
      ['topics', 'struct[]', '0+', { fields: [
        ['topicName', 'string', '0+'],
      ] }],
    ]; },
    get reply(): readonly Field[] { return [
      ['throttleTimeMs', 'int32', '0+'],
      ['errorCode', 'int16', '0+'],
      ['errorMessage', 'string', '0+', { nullable: '0+', default: null }],
      ['responses', 'struct[]', '0+', { fields: [
        ['topicName', 'string', '0+'],
        ['topicId', 'uuid', '0+'],
        ['errorCode', 'int16', '0+'],
        ['errorMessage', 'string', '0+', { nullable: '0+', default: null }],
      ] }],
    ]; },
  },
  DescribeAcls: {
    key: 29,
    minVersion: 1,
    maxVersion: 3,
    firstFlexibleVersion: 2,
    get request(): readonly Field[] { return [
      ['resourceTypeFilter', 'int8', '0+'],
      ['resourceNameFilter', 'string', '0+', { nullable: '0+' }],
      ['patternTypeFilter', 'int8', '1+', { default: 3 }],
      ['principalFilter', 'string', '0+', { nullable: '0+' }],
      ['hostFilter', 'string', '0+', { nullable: '0+' }],
      ['operation', 'int8', '0+'],
      ['permissionType', 'int8', '0+'],
    ]; },
    get reply(): readonly Field[] { return [
      ['throttleTimeMs', 'int32', '0+'],
      ['errorCode', 'int16', '0+'],
      ['errorMessage', 'string', '0+', { nullable: '0+' }],
      ['resources', 'struct[]', '0+', { fields: [
        ['resourceType', 'int8', '0+'],
        ['resourceName', 'string', '0+'],
        ['patternType', 'int8', '1+', { default: 3 }],
        ['acls', 'struct[]', '0+', { fields: [
          ['principal', 'string', '0+'],
          ['host', 'string', '0+'],
          ['operation', 'int8', '0+'],
          ['permissionType', 'int8', '0+'],
        ] }],
      ] }],
    ]; },
  },
  DescribeClientQuotas: {
    key: 48,
    minVersion: 0,
    maxVersion: 1,
    firstFlexibleVersion: 1,
    get request(): readonly Field[] { return [
      ['components', 'struct[]', '0+', { fields: [
        ['entityType', 'string', '0+'],
        ['matchType', 'int8', '0+'],
        ['match', 'string', '0+', { nullable: '0+' }],
      ] }],
      ['strict', 'bool', '0+'],
    ]; },
    get reply(): readonly Field[] { return [
      ['throttleTimeMs', 'int32', '0+'],
      ['errorCode', 'int16', '0+'],
      ['errorMessage', 'string', '0+', { nullable: '0+' }],
      ['entries', 'struct[]', '0+', { nullable: '0+', fields: [
        ['entity', 'struct[]', '0+', { fields: [
          ['entityType', 'string', '0+'],
          ['entityName', 'string', '0+', { nullable: '0+' }],
        ] }],
        ['values', 'struct[]', '0+', { fields: [
          ['key', 'string', '0+'],
          ['value', 'float64', '0+'],
        ] }],
      ] }],
    ]; },
  },
  DescribeDelegationToken: {
    key: 41,
    minVersion: 1,
    maxVersion: 3,
    firstFlexibleVersion: 2,
    get request(): readonly Field[] { return [
      ['owners', 'struct[]', '0+', { nullable: '0+', fields: [
        ['principalType', 'string', '0+'],
        ['principalName', 'string', '0+'],
      ] }],
    ]; },
    get reply(): readonly Field[] { return [
      ['errorCode', 'int16', '0+'],
      ['tokens', 'struct[]', '0+', { fields: [
        ['principalType', 'string', '0+'],
        ['principalName', 'string', '0+'],
        ['tokenRequesterPrincipalType', 'string', '3+'],
        ['tokenRequesterPrincipalName', 'string', '3+'],
        ['issueTimestamp', 'int64', '0+'],
        ['expiryTimestamp', 'int64', '0+'],
        ['maxTimestamp', 'int64', '0+'],
        ['tokenId', 'string', '0+'],
        ['hmac', 'bytes', '0+'],
        ['renewers', 'struct[]', '0+', { fields: [
          ['principalType', 'string', '0+'],
          ['principalName', 'string', '0+'],
        ] }],
      ] }],
      ['throttleTimeMs', 'int32', '0+'],
    ]; },
  },
  DescribeLogDirs: {
    key: 35,
    minVersion: 1,
    maxVersion: 5,
    firstFlexibleVersion: 2,
    get request(): readonly Field[] { return [
      ['topics', 'struct[]', '0+', { nullable: '0+', fields: [
        ['topic', 'string', '0+'],
        ['partitions', 'int32[]', '0+'],
      ] }],
    ]; },
    get reply(): readonly Field[] { return [
      ['throttleTimeMs', 'int32', '0+'],
      ['errorCode', 'int16', '3+'],
      ['results', 'struct[]', '0+', { fields: [
        ['errorCode', 'int16', '0+'],
        ['logDir', 'string', '0+'],
        ['topics', 'struct[]', '0+', { fields: [
          ['name', 'string', '0+'],
          ['partitions', 'struct[]', '0+', { fields: [
            ['partitionIndex', 'int32', '0+'],
            ['partitionSize', 'int64', '0+'],
            ['offsetLag', 'int64', '0+'],
            ['isFutureKey', 'bool', '0+'],
          ] }],
        ] }],
        ['totalBytes', 'int64', '4+', { default: -1 }],
        ['usableBytes', 'int64', '4+', { default: -1 }],
        ['isCordoned', 'bool', '5+'],
      ] }],
    ]; },
  },
  DescribeProducers: {
    key: 61,
    minVersion: 0,
    maxVersion: 0,
    firstFlexibleVersion: 0,
    get request(): readonly Field[] { return [
      ['topics', 'struct[]', '0+', { fields: [
        ['name', 'string', '0+'],
        ['partitionIndexes', 'int32[]', '0+'],
      ] }],
    ]; },
    get reply(): readonly Field[] { return [
      ['throttleTimeMs', 'int32', '0+'],
      ['topics', 'struct[]', '0+', { fields: [
        ['name', 'string', '0+'],
        ['partitions', 'struct[]', '0+', { fields: [
          ['partitionIndex', 'int32', '0+'],
          ['errorCode', 'int16', '0+'],
          ['errorMessage', 'string', '0+', { nullable: '0+', default: null }],
          ['activeProducers', 'struct[]', '0+', { fields: [
            ['producerId', 'int64', '0+'],
            ['producerEpoch', 'int32', '0+'],
            ['lastSequence', 'int32', '0+', { default: -1 }],
            ['lastTimestamp', 'int64', '0+', { default: -1 }],
            ['coordinatorEpoch', 'int32', '0+'],
            ['currentTxnStartOffset', 'int64', '0+', { default: -1 }],
          ] }],
        ] }],
      ] }],
    ]; },
  },
  DescribeQuorum: {
    key: 55,
    minVersion: 0,
    maxVersion: 2,
    firstFlexibleVersion: 0,
    get request(): readonly Field[] { return [
      ['topics', 'struct[]', '0+', { fields: [
        ['topicName', 'string', '0+'],
        ['partitions', 'struct[]', '0+', { fields: [
          ['partitionIndex', 'int32', '0+'],
        ] }],
      ] }],
    ]; },
    get reply(): readonly Field[] { return [
      ['errorCode', 'int16', '0+'],
      ['errorMessage', 'string', '2+', { nullable: '2+' }],
      ['topics', 'struct[]', '0+', { fields: [
        ['topicName', 'string', '0+'],
        ['partitions', 'struct[]', '0+', { fields: [
          ['partitionIndex', 'int32', '0+'],
          ['errorCode', 'int16', '0+'],
          ['errorMessage', 'string', '2+', { nullable: '2+' }],
          ['leaderId', 'int32', '0+'],
          ['leaderEpoch', 'int32', '0+'],
          ['highWatermark', 'int64', '0+'],
          ['currentVoters', 'struct[]', '0+', { fields: [
            ['replicaId', 'int32', '0+'],
            ['replicaDirectoryId', 'uuid', '2+'],
            ['logEndOffset', 'int64', '0+'],
            ['lastFetchTimestamp', 'int64', '1+', { default: -1 }],
            ['lastCaughtUpTimestamp', 'int64', '1+', { default: -1 }],
          ] }],
          ['observers', 'struct[]', '0+', { fields: [
            ['replicaId', 'int32', '0+'],
            ['replicaDirectoryId', 'uuid', '2+'],
            ['logEndOffset', 'int64', '0+'],
            ['lastFetchTimestamp', 'int64', '1+', { default: -1 }],
            ['lastCaughtUpTimestamp', 'int64', '1+', { default: -1 }],
          ] }],
        ] }],
      ] }],
      ['nodes', 'struct[]', '2+', { fields: [
        ['nodeId', 'int32', '2+'],
        ['listeners', 'struct[]', '2+', { fields: [
          ['name', 'string', '2+'],
          ['host', 'string', '2+'],
          ['port', 'uint16', '2+'],
        ] }],
      ] }],
    ]; },
  },
  DescribeShareGroupOffsets: {
    key: 90,
    minVersion: 0,
    maxVersion: 1,
    firstFlexibleVersion: 0,
    get request(): readonly Field[] { return [
      ['groups', 'struct[]', '0+', { fields: [
        ['groupId', 'string', '0+'],
        ['topics', 'struct[]', '0+', { nullable: '0+', fields: [
          ['topicName', 'string', '0+'],
          ['partitions', 'int32[]', '0+'],
        ] }],
      ] }],
    ]; },
    get reply(): readonly Field[] { return [
      ['throttleTimeMs', 'int32', '0+'],
      ['groups', 'struct[]', '0+', { fields: [
        ['groupId', 'string', '0+'],
        ['topics', 'struct[]', '0+', { fields: [
          ['topicName', 'string', '0+'],
          ['topicId', 'uuid', '0+'],
          ['partitions', 'struct[]', '0+', { fields: [
            ['partitionIndex', 'int32', '0+'],
            ['startOffset', 'int64', '0+'],
            ['leaderEpoch', 'int32', '0+'],
            ['lag', 'int64', '1+', { default: -1 }],
            ['errorCode', 'int16', '0+'],
            ['errorMessage', 'string', '0+', { nullable: '0+', default: null }],
          ] }],
        ] }],
        ['errorCode', 'int16', '0+'],
        ['errorMessage', 'string', '0+', { nullable: '0+', default: null }],
      ] }],
    ]; },
  },
  DescribeTransactions: {
    key: 65,
    minVersion: 0,
    maxVersion: 0,
    firstFlexibleVersion: 0,
    get request(): readonly Field[] { return [
      ['transactionalIds', 'string[]', '0+'],
    ]; },
    get reply(): readonly Field[] { return [
      ['throttleTimeMs', 'int32', '0+'],
      ['transactionStates', 'struct[]', '0+', { fields: [
        ['errorCode', 'int16', '0+'],
        ['transactionalId', 'string', '0+'],
        ['transactionState', 'string', '0+'],
        ['transactionTimeoutMs', 'int32', '0+'],
        ['transactionStartTimeMs', 'int64', '0+'],
        ['producerId', 'int64', '0+'],
        ['producerEpoch', 'int16', '0+'],
        ['topics', 'struct[]', '0+', { fields: [
          ['topic', 'string', '0+'],
          ['partitions', 'int32[]', '0+'],
        ] }],
      ] }],
    ]; },
  },
  DescribeUserScramCredentials: {
    key: 50,
    minVersion: 0,
    maxVersion: 0,
    firstFlexibleVersion: 0,
    get request(): readonly Field[] { return [
      ['users', 'struct[]', '0+', { nullable: '0+', fields: [
        ['name', 'string', '0+'],
      ] }],
    ]; },
    get reply(): readonly Field[] { return [
      ['throttleTimeMs', 'int32', '0+'],
      ['errorCode', 'int16', '0+'],
      ['errorMessage', 'string', '0+', { nullable: '0+' }],
      ['results', 'struct[]', '0+', { fields: [
        ['user', 'string', '0+'],
        ['errorCode', 'int16', '0+'],
        ['errorMessage', 'string', '0+', { nullable: '0+' }],
        ['credentialInfos', 'struct[]', '0+', { fields: [
          ['mechanism', 'int8', '0+'],
          ['iterations', 'int32', '0+'],
        ] }],
      ] }],
    ]; },
  },
  ElectLeaders: {
    key: 43,
    minVersion: 0,
    maxVersion: 2,
    firstFlexibleVersion: 2,
    get request(): readonly Field[] { return [
      ['electionType', 'int8', '1+'],
      ['topicPartitions', 'struct[]', '0+', { nullable: '0+', fields: [
        ['topic', 'string', '0+'],
        ['partitions', 'int32[]', '0+'],
      ] }],
      ['timeoutMs', 'int32', '0+', { default: 60000 }],
    ]; },
    get reply(): readonly Field[] { return [
      ['throttleTimeMs', 'int32', '0+'],
      ['errorCode', 'int16', '1+'],
      ['replicaElectionResults', 'struct[]', '0+', { fields: [
        ['topic', 'string', '0+'],
        ['partitionResult', 'struct[]', '0+', { fields: [
          ['partitionId', 'int32', '0+'],
          ['errorCode', 'int16', '0+'],
          ['errorMessage', 'string', '0+', { nullable: '0+' }],
        ] }],
      ] }],
    ]; },
  },
  ExpireDelegationToken: {
    key: 40,
    minVersion: 1,
    maxVersion: 2,
    firstFlexibleVersion: 2,
    get request(): readonly Field[] { return [
      ['hmac', 'bytes', '0+'],
      ['expiryTimePeriodMs', 'int64', '0+'],
    ]; },
    get reply(): readonly Field[] { return [
      ['errorCode', 'int16', '0+'],
      ['expiryTimestampMs', 'int64', '0+'],
      ['throttleTimeMs', 'int32', '0+'],
    ]; },
  },
  ListConfigResources: {
    key: 74,
    minVersion: 0,
    maxVersion: 1,
    firstFlexibleVersion: 0,
    get request(): readonly Field[] { return [
      ['resourceTypes', 'int8[]', '1+'],
    ]; },
    get reply(): readonly Field[] { return [
      ['throttleTimeMs', 'int32', '0+'],
      ['errorCode', 'int16', '0+'],
      ['configResources', 'struct[]', '0+', { fields: [
        ['resourceName', 'string', '0+'],
        ['resourceType', 'int8', '1+', { default: 16 }],
      ] }],
    ]; },
  },
  ListPartitionReassignments: {
    key: 46,
    minVersion: 0,
    maxVersion: 0,
    firstFlexibleVersion: 0,
    get request(): readonly Field[] { return [
      ['timeoutMs', 'int32', '0+', { default: 60000 }],
      ['topics', 'struct[]', '0+', { nullable: '0+', default: null, fields: [
        ['name', 'string', '0+'],
        ['partitionIndexes', 'int32[]', '0+'],
      ] }],
    ]; },
    get reply(): readonly Field[] { return [
      ['throttleTimeMs', 'int32', '0+'],
      ['errorCode', 'int16', '0+'],
      ['errorMessage', 'string', '0+', { nullable: '0+' }],
      ['topics', 'struct[]', '0+', { fields: [
        ['name', 'string', '0+'],
        ['partitions', 'struct[]', '0+', { fields: [
          ['partitionIndex', 'int32', '0+'],
          ['replicas', 'int32[]', '0+'],
          ['addingReplicas', 'int32[]', '0+'],
          ['removingReplicas', 'int32[]', '0+'],
        ] }],
      ] }],
    ]; },
  },
  ListTransactions: {
    key: 66,
    minVersion: 0,
    maxVersion: 2,
    firstFlexibleVersion: 0,
    get request(): readonly Field[] { return [
      ['stateFilters', 'string[]', '0+'],
      ['producerIdFilters', 'int64[]', '0+'],
      ['durationFilter', 'int64', '1+', { default: -1 }],
      ['transactionalIdPattern', 'string', '2+', { nullable: '2+', default: null }],
    ]; },
    get reply(): readonly Field[] { return [
      ['throttleTimeMs', 'int32', '0+'],
      ['errorCode', 'int16', '0+'],
      ['unknownStateFilters', 'string[]', '0+'],
      ['transactionStates', 'struct[]', '0+', { fields: [
        ['transactionalId', 'string', '0+'],
        ['producerId', 'int64', '0+'],
        ['transactionState', 'string', '0+'],
      ] }],
    ]; },
  },
  OffsetDelete: {
    key: 47,
    minVersion: 0,
    maxVersion: 0,
    firstFlexibleVersion: null,
    get request(): readonly Field[] { return [
      ['groupId', 'string', '0+'],
      ['topics', 'struct[]', '0+', { fields: [
        ['name', 'string', '0+'],
        ['partitions', 'struct[]', '0+', { fields: [
          ['partitionIndex', 'int32', '0+'],
        ] }],
      ] }],
    ]; },
    get reply(): readonly Field[] { return [
      ['errorCode', 'int16', '0+'],
      ['throttleTimeMs', 'int32', '0+'],
      ['topics', 'struct[]', '0+', { fields: [
        ['name', 'string', '0+'],
        ['partitions', 'struct[]', '0+', { fields: [
          ['partitionIndex', 'int32', '0+'],
          ['errorCode', 'int16', '0+'],
        ] }],
      ] }],
    ]; },
  },
  RemoveRaftVoter: {
    key: 81,
    minVersion: 0,
    maxVersion: 0,
    firstFlexibleVersion: 0,
    get request(): readonly Field[] { return [
      ['clusterId', 'string', '0+', { nullable: '0+' }],
      ['voterId', 'int32', '0+'],
      ['voterDirectoryId', 'uuid', '0+'],
    ]; },
    get reply(): readonly Field[] { return [
      ['throttleTimeMs', 'int32', '0+'],
      ['errorCode', 'int16', '0+'],
      ['errorMessage', 'string', '0+', { nullable: '0+' }],
    ]; },
  },
  RenewDelegationToken: {
    key: 39,
    minVersion: 1,
    maxVersion: 2,
    firstFlexibleVersion: 2,
    get request(): readonly Field[] { return [
      ['hmac', 'bytes', '0+'],
      ['renewPeriodMs', 'int64', '0+'],
    ]; },
    get reply(): readonly Field[] { return [
      ['errorCode', 'int16', '0+'],
      ['expiryTimestampMs', 'int64', '0+'],
      ['throttleTimeMs', 'int32', '0+'],
    ]; },
  },
  ShareGroupDescribe: {
    key: 77,
    minVersion: 1,
    maxVersion: 1,
    firstFlexibleVersion: 0,
    get request(): readonly Field[] { return [
      ['groupIds', 'string[]', '0+'],
      ['includeAuthorizedOperations', 'bool', '0+'],
    ]; },
    get reply(): readonly Field[] { return [
      ['throttleTimeMs', 'int32', '0+'],
      ['groups', 'struct[]', '0+', { fields: [
        ['errorCode', 'int16', '0+'],
        ['errorMessage', 'string', '0+', { nullable: '0+', default: null }],
        ['groupId', 'string', '0+'],
        ['groupState', 'string', '0+'],
        ['groupEpoch', 'int32', '0+'],
        ['assignmentEpoch', 'int32', '0+'],
        ['assignorName', 'string', '0+'],
        ['members', 'struct[]', '0+', { fields: [
          ['memberId', 'string', '0+'],
          ['rackId', 'string', '0+', { nullable: '0+', default: null }],
          ['memberEpoch', 'int32', '0+'],
          ['clientId', 'string', '0+'],
          ['clientHost', 'string', '0+'],
          ['subscribedTopicNames', 'string[]', '0+'],
          ['assignment', 'struct', '0+', { fields: [
            ['topicPartitions', 'struct[]', '0+', { fields: [
              ['topicId', 'uuid', '0+'],
              ['topicName', 'string', '0+'],
              ['partitions', 'int32[]', '0+'],
            ] }],
          ] }],
        ] }],
        ['authorizedOperations', 'int32', '0+', { default: -2147483648 }],
      ] }],
    ]; },
  },
  StreamsGroupDescribe: {
    key: 89,
    minVersion: 0,
    maxVersion: 1,
    firstFlexibleVersion: 0,
    get request(): readonly Field[] { return [
      ['groupIds', 'string[]', '0+'],
      ['includeAuthorizedOperations', 'bool', '0+'],
      ['includeTopologyDescription', 'bool', '1+'],
    ]; },
    get reply(): readonly Field[] { return [
      ['throttleTimeMs', 'int32', '0+'],
      ['groups', 'struct[]', '0+', { fields: [
        ['errorCode', 'int16', '0+'],
        ['errorMessage', 'string', '0+', { nullable: '0+', default: null }],
        ['groupId', 'string', '0+'],
        ['groupState', 'string', '0+'],
        ['groupEpoch', 'int32', '0+'],
        ['assignmentEpoch', 'int32', '0+'],
        ['topology', 'struct', '0+', { nullable: '0+', default: null, fields: [
          ['epoch', 'int32', '0+'],
          ['subtopologies', 'struct[]', '0+', { nullable: '0+', default: null, fields: [
            ['subtopologyId', 'string', '0+'],
            ['sourceTopics', 'string[]', '0+'],
            ['repartitionSinkTopics', 'string[]', '0+'],
            ['stateChangelogTopics', 'struct[]', '0+', { fields: [
              ['name', 'string', '0+'],
              ['partitions', 'int32', '0+'],
              ['replicationFactor', 'int16', '0+'],
              ['topicConfigs', 'struct[]', '0+', { fields: [
                ['key', 'string', '0+'],
                ['value', 'string', '0+'],
              ] }],
            ] }],
            ['repartitionSourceTopics', 'struct[]', '0+', { fields: [
              ['name', 'string', '0+'],
              ['partitions', 'int32', '0+'],
              ['replicationFactor', 'int16', '0+'],
              ['topicConfigs', 'struct[]', '0+', { fields: [
                ['key', 'string', '0+'],
                ['value', 'string', '0+'],
              ] }],
            ] }],
          ] }],
        ] }],
        ['members', 'struct[]', '0+', { fields: [
          ['memberId', 'string', '0+'],
          ['memberEpoch', 'int32', '0+'],
          ['instanceId', 'string', '0+', { nullable: '0+', default: null }],
          ['rackId', 'string', '0+', { nullable: '0+', default: null }],
          ['clientId', 'string', '0+'],
          ['clientHost', 'string', '0+'],
          ['topologyEpoch', 'int32', '0+'],
          ['processId', 'string', '0+'],
          ['userEndpoint', 'struct', '0+', { nullable: '0+', default: null, fields: [
            ['host', 'string', '0+'],
            ['port', 'uint16', '0+'],
          ] }],
          ['clientTags', 'struct[]', '0+', { fields: [
            ['key', 'string', '0+'],
            ['value', 'string', '0+'],
          ] }],
          ['taskOffsets', 'struct[]', '0+', { fields: [
            ['subtopologyId', 'string', '0+'],
            ['partition', 'int32', '0+'],
            ['offset', 'int64', '0+'],
          ] }],
          ['taskEndOffsets', 'struct[]', '0+', { fields: [
            ['subtopologyId', 'string', '0+'],
            ['partition', 'int32', '0+'],
            ['offset', 'int64', '0+'],
          ] }],
          ['assignment', 'struct', '0+', { fields: [
            ['activeTasks', 'struct[]', '0+', { fields: [
              ['subtopologyId', 'string', '0+'],
              ['partitions', 'int32[]', '0+'],
            ] }],
            ['standbyTasks', 'struct[]', '0+', { fields: [
              ['subtopologyId', 'string', '0+'],
              ['partitions', 'int32[]', '0+'],
            ] }],
            ['warmupTasks', 'struct[]', '0+', { fields: [
              ['subtopologyId', 'string', '0+'],
              ['partitions', 'int32[]', '0+'],
            ] }],
          ] }],
          ['targetAssignment', 'struct', '0+', { fields: [
            ['activeTasks', 'struct[]', '0+', { fields: [
              ['subtopologyId', 'string', '0+'],
              ['partitions', 'int32[]', '0+'],
            ] }],
            ['standbyTasks', 'struct[]', '0+', { fields: [
              ['subtopologyId', 'string', '0+'],
              ['partitions', 'int32[]', '0+'],
            ] }],
            ['warmupTasks', 'struct[]', '0+', { fields: [
              ['subtopologyId', 'string', '0+'],
              ['partitions', 'int32[]', '0+'],
            ] }],
          ] }],
          ['isClassic', 'bool', '0+'],
        ] }],
        ['authorizedOperations', 'int32', '0+', { default: -2147483648 }],
        ['topologyDescription', 'struct', '1+', { nullable: '1+', default: null, fields: [
          ['subtopologies', 'struct[]', '1+', { fields: [
            ['subtopologyId', 'string', '1+'],
            ['nodes', 'struct[]', '1+', { fields: [
              ['name', 'string', '1+'],
              ['nodeType', 'int8', '1+'],
              ['sourceTopics', 'string[]', '1+'],
              ['sinkTopic', 'string', '1+', { nullable: '1+', default: null }],
              ['stores', 'string[]', '1+'],
              ['successors', 'string[]', '1+'],
            ] }],
          ] }],
          ['globalStores', 'struct[]', '1+', { fields: [
            ['source', 'struct', '1+', { fields: [
              ['name', 'string', '1+'],
              ['nodeType', 'int8', '1+'],
              ['sourceTopics', 'string[]', '1+'],
              ['sinkTopic', 'string', '1+', { nullable: '1+', default: null }],
              ['stores', 'string[]', '1+'],
              ['successors', 'string[]', '1+'],
            ] }],
            ['processor', 'struct', '1+', { fields: [
              ['name', 'string', '1+'],
              ['nodeType', 'int8', '1+'],
              ['sourceTopics', 'string[]', '1+'],
              ['sinkTopic', 'string', '1+', { nullable: '1+', default: null }],
              ['stores', 'string[]', '1+'],
              ['successors', 'string[]', '1+'],
            ] }],
          ] }],
        ] }],
        ['topologyDescriptionStatus', 'int8', '1+'],
        ['assignorName', 'string', '1+', { nullable: '1+', default: null }],
      ] }],
    ]; },
  },
  StreamsGroupHeartbeat: {
    key: 88,
    minVersion: 0,
    maxVersion: 1,
    firstFlexibleVersion: 0,
    get request(): readonly Field[] { return [
      ['groupId', 'string', '0+'],
      ['memberId', 'string', '0+'],
      ['memberEpoch', 'int32', '0+'],
      ['endpointInformationEpoch', 'int32', '0+'],
      ['instanceId', 'string', '0+', { nullable: '0+', default: null }],
      ['rackId', 'string', '0+', { nullable: '0+', default: null }],
      ['rebalanceTimeoutMs', 'int32', '0+', { default: -1 }],
      ['topology', 'struct', '0+', { nullable: '0+', default: null, fields: [
        ['epoch', 'int32', '0+'],
        ['subtopologies', 'struct[]', '0+', { fields: [
          ['subtopologyId', 'string', '0+'],
          ['sourceTopics', 'string[]', '0+'],
          ['sourceTopicRegex', 'string[]', '0+'],
          ['stateChangelogTopics', 'struct[]', '0+', { fields: [
            ['name', 'string', '0+'],
            ['partitions', 'int32', '0+'],
            ['replicationFactor', 'int16', '0+'],
            ['topicConfigs', 'struct[]', '0+', { fields: [
              ['key', 'string', '0+'],
              ['value', 'string', '0+'],
            ] }],
          ] }],
          ['repartitionSinkTopics', 'string[]', '0+'],
          ['repartitionSourceTopics', 'struct[]', '0+', { fields: [
            ['name', 'string', '0+'],
            ['partitions', 'int32', '0+'],
            ['replicationFactor', 'int16', '0+'],
            ['topicConfigs', 'struct[]', '0+', { fields: [
              ['key', 'string', '0+'],
              ['value', 'string', '0+'],
            ] }],
          ] }],
          ['copartitionGroups', 'struct[]', '0+', { fields: [
            ['sourceTopics', 'int16[]', '0+'],
            ['sourceTopicRegex', 'int16[]', '0+'],
            ['repartitionSourceTopics', 'int16[]', '0+'],
          ] }],
        ] }],
      ] }],
      ['activeTasks', 'struct[]', '0+', { nullable: '0+', default: null, fields: [
        ['subtopologyId', 'string', '0+'],
        ['partitions', 'int32[]', '0+'],
      ] }],
      ['standbyTasks', 'struct[]', '0+', { nullable: '0+', default: null, fields: [
        ['subtopologyId', 'string', '0+'],
        ['partitions', 'int32[]', '0+'],
      ] }],
      ['warmupTasks', 'struct[]', '0+', { nullable: '0+', default: null, fields: [
        ['subtopologyId', 'string', '0+'],
        ['partitions', 'int32[]', '0+'],
      ] }],
      ['processId', 'string', '0+', { nullable: '0+', default: null }],
      ['userEndpoint', 'struct', '0+', { nullable: '0+', default: null, fields: [
        ['host', 'string', '0+'],
        ['port', 'uint16', '0+'],
      ] }],
      ['clientTags', 'struct[]', '0+', { nullable: '0+', default: null, fields: [
        ['key', 'string', '0+'],
        ['value', 'string', '0+'],
      ] }],
      ['taskOffsets', 'struct[]', '0+', { nullable: '0+', default: null, fields: [
        ['subtopologyId', 'string', '0+'],
        ['partition', 'int32', '0+'],
        ['offset', 'int64', '0+'],
      ] }],
      ['taskEndOffsets', 'struct[]', '0+', { nullable: '0+', default: null, fields: [
        ['subtopologyId', 'string', '0+'],
        ['partition', 'int32', '0+'],
        ['offset', 'int64', '0+'],
      ] }],
      ['shutdownApplication', 'bool', '0+'],
    ]; },
    get reply(): readonly Field[] { return [
      ['throttleTimeMs', 'int32', '0+'],
      ['errorCode', 'int16', '0+'],
      ['errorMessage', 'string', '0+', { nullable: '0+', default: null }],
      ['memberId', 'string', '0+'],
      ['memberEpoch', 'int32', '0+'],
      ['heartbeatIntervalMs', 'int32', '0+'],
      ['acceptableRecoveryLagLegacy', 'int32', '0'],
      ['taskOffsetIntervalMs', 'int32', '0+'],
      ['acceptableRecoveryLag', 'int64', '1+', { default: -1 }],
      ['status', 'struct[]', '0+', { nullable: '0+', fields: [
        ['statusCode', 'int8', '0+'],
        ['statusDetail', 'string', '0+'],
      ] }],
      ['activeTasks', 'struct[]', '0+', { nullable: '0+', default: null, fields: [
        ['subtopologyId', 'string', '0+'],
        ['partitions', 'int32[]', '0+'],
      ] }],
      ['standbyTasks', 'struct[]', '0+', { nullable: '0+', default: null, fields: [
        ['subtopologyId', 'string', '0+'],
        ['partitions', 'int32[]', '0+'],
      ] }],
      ['warmupTasks', 'struct[]', '0+', { nullable: '0+', default: null, fields: [
        ['subtopologyId', 'string', '0+'],
        ['partitions', 'int32[]', '0+'],
      ] }],
      ['topologyDescriptionRequired', 'bool', '1+'],
      ['endpointInformationEpoch', 'int32', '0+'],
      ['partitionsByUserEndpoint', 'struct[]', '0+', { nullable: '0+', default: null, fields: [
        ['userEndpoint', 'struct', '0+', { fields: [
          ['host', 'string', '0+'],
          ['port', 'uint16', '0+'],
        ] }],
        ['activePartitions', 'struct[]', '0+', { fields: [
          ['topic', 'string', '0+'],
          ['partitions', 'int32[]', '0+'],
        ] }],
        ['standbyPartitions', 'struct[]', '0+', { fields: [
          ['topic', 'string', '0+'],
          ['partitions', 'int32[]', '0+'],
        ] }],
      ] }],
    ]; },
  },
  UnregisterBroker: {
    key: 64,
    minVersion: 0,
    maxVersion: 0,
    firstFlexibleVersion: 0,
    get request(): readonly Field[] { return [
      ['brokerId', 'int32', '0+'],
    ]; },
    get reply(): readonly Field[] { return [
      ['throttleTimeMs', 'int32', '0+'],
      ['errorCode', 'int16', '0+'],
      ['errorMessage', 'string', '0+', { nullable: '0+' }],
    ]; },
  },
  UnregisterController: {
    key: 94,
    minVersion: 0,
    maxVersion: 0,
    firstFlexibleVersion: 0,
    get request(): readonly Field[] { return [
      ['controllerId', 'int32', '0+'],
    ]; },
    get reply(): readonly Field[] { return [
      ['throttleTimeMs', 'int32', '0+'],
      ['errorCode', 'int16', '0+'],
      ['errorMessage', 'string', '0+', { nullable: '0+' }],
    ]; },
  },
  UpdateFeatures: {
    key: 57,
    minVersion: 0,
    maxVersion: 2,
    firstFlexibleVersion: 0,
    get request(): readonly Field[] { return [
      ['timeoutMs', 'int32', '0+', { default: 60000 }],
      ['featureUpdates', 'struct[]', '0+', { fields: [
        ['feature', 'string', '0+'],
        ['maxVersionLevel', 'int16', '0+'],
        ['allowDowngrade', 'bool', '0'],
        ['upgradeType', 'int8', '1+', { default: 1 }],
      ] }],
      ['validateOnly', 'bool', '1+'],
    ]; },
    get reply(): readonly Field[] { return [
      ['throttleTimeMs', 'int32', '0+'],
      ['errorCode', 'int16', '0+'],
      ['errorMessage', 'string', '0+', { nullable: '0+' }],
      ['results', 'struct[]', '0-1', { fields: [
        ['feature', 'string', '0+'],
        ['errorCode', 'int16', '0+'],
        ['errorMessage', 'string', '0+', { nullable: '0+' }],
      ] }],
    ]; },
  },
  WriteTxnMarkers: {
    key: 27,
    minVersion: 1,
    maxVersion: 2,
    firstFlexibleVersion: 1,
    get request(): readonly Field[] { return [
      ['markers', 'struct[]', '0+', { fields: [
        ['producerId', 'int64', '0+'],
        ['producerEpoch', 'int16', '0+'],
        ['transactionResult', 'bool', '0+'],
        ['topics', 'struct[]', '0+', { fields: [
          ['name', 'string', '0+'],
          ['partitionIndexes', 'int32[]', '0+'],
        ] }],
        ['coordinatorEpoch', 'int32', '0+'],
        ['transactionVersion', 'int8', '2+'],
      ] }],
    ]; },
    get reply(): readonly Field[] { return [
      ['markers', 'struct[]', '0+', { fields: [
        ['producerId', 'int64', '0+'],
        ['topics', 'struct[]', '0+', { fields: [
          ['name', 'string', '0+'],
          ['partitions', 'struct[]', '0+', { fields: [
            ['partitionIndex', 'int32', '0+'],
            ['errorCode', 'int16', '0+'],
          ] }],
        ] }],
      ] }],
    ]; },
  },
};
