// Written by `npm run generate:kafka-codec` from Apache Kafka 4.4.0 (Apache-2.0, see NOTICE). Do not edit.
// biome-ignore-all lint/style/noExcessiveLinesPerFile: as long as the protocol

export interface Requests {
  readonly Produce: {
    readonly transactionalId: string | null;
    readonly acks: number;
    readonly timeoutMs: number;
    readonly topicData: readonly {
      readonly name: string;
      readonly topicId: string;
      readonly partitionData: readonly {
        readonly index: number;
        readonly records: Uint8Array | null;
      }[];
    }[];
  };
  readonly Fetch: {
    readonly clusterId: string | null;
    readonly replicaId: number;
    readonly replicaState: {
      readonly replicaId: number;
      readonly replicaEpoch: number;
    };
    readonly maxWaitMs: number;
    readonly minBytes: number;
    readonly maxBytes: number;
    readonly isolationLevel: number;
    readonly sessionId: number;
    readonly sessionEpoch: number;
    readonly topics: readonly {
      readonly topic: string;
      readonly topicId: string;
      readonly partitions: readonly {
        readonly partition: number;
        readonly currentLeaderEpoch: number;
        readonly fetchOffset: number;
        readonly lastFetchedEpoch: number;
        readonly logStartOffset: number;
        readonly partitionMaxBytes: number;
        readonly replicaDirectoryId: string;
        readonly highWatermark: number;
      }[];
    }[];
    readonly forgottenTopicsData: readonly {
      readonly topic: string;
      readonly topicId: string;
      readonly partitions: readonly number[];
    }[];
    readonly rackId: string;
  };
  readonly ListOffsets: {
    readonly replicaId: number;
    readonly isolationLevel: number;
    readonly topics: readonly {
      readonly name: string;
      readonly partitions: readonly {
        readonly partitionIndex: number;
        readonly currentLeaderEpoch: number;
        readonly timestamp: number;
      }[];
    }[];
    readonly timeoutMs: number;
  };
  readonly Metadata: {
    readonly topics:
      | readonly {
          readonly topicId: string;
          readonly name: string | null;
        }[]
      | null;
    readonly allowAutoTopicCreation: boolean;
    readonly includeClusterAuthorizedOperations: boolean;
    readonly includeTopicAuthorizedOperations: boolean;
  };
  readonly OffsetCommit: {
    readonly groupId: string;
    readonly generationIdOrMemberEpoch: number;
    readonly memberId: string;
    readonly groupInstanceId: string | null;
    readonly retentionTimeMs: number;
    readonly topics: readonly {
      readonly name: string;
      readonly topicId: string;
      readonly partitions: readonly {
        readonly partitionIndex: number;
        readonly committedOffset: number;
        readonly committedLeaderEpoch: number;
        readonly committedMetadata: string | null;
      }[];
    }[];
  };
  readonly OffsetFetch: {
    readonly groupId: string;
    readonly topics:
      | readonly {
          readonly name: string;
          readonly partitionIndexes: readonly number[];
        }[]
      | null;
    readonly groups: readonly {
      readonly groupId: string;
      readonly memberId: string | null;
      readonly memberEpoch: number;
      readonly topics:
        | readonly {
            readonly name: string;
            readonly topicId: string;
            readonly partitionIndexes: readonly number[];
          }[]
        | null;
    }[];
    readonly requireStable: boolean;
  };
  readonly FindCoordinator: {
    readonly key: string;
    readonly keyType: number;
    readonly coordinatorKeys: readonly string[];
  };
  readonly JoinGroup: {
    readonly groupId: string;
    readonly sessionTimeoutMs: number;
    readonly rebalanceTimeoutMs: number;
    readonly memberId: string;
    readonly groupInstanceId: string | null;
    readonly protocolType: string;
    readonly protocols: readonly {
      readonly name: string;
      readonly metadata: Uint8Array;
    }[];
    readonly reason: string | null;
  };
  readonly Heartbeat: {
    readonly groupId: string;
    readonly generationId: number;
    readonly memberId: string;
    readonly groupInstanceId: string | null;
  };
  readonly LeaveGroup: {
    readonly groupId: string;
    readonly memberId: string;
    readonly members: readonly {
      readonly memberId: string;
      readonly groupInstanceId: string | null;
      readonly reason: string | null;
    }[];
  };
  readonly SyncGroup: {
    readonly groupId: string;
    readonly generationId: number;
    readonly memberId: string;
    readonly groupInstanceId: string | null;
    readonly protocolType: string | null;
    readonly protocolName: string | null;
    readonly assignments: readonly {
      readonly memberId: string;
      readonly assignment: Uint8Array;
    }[];
  };
  readonly DescribeGroups: {
    readonly groups: readonly string[];
    readonly includeAuthorizedOperations: boolean;
  };
  readonly ListGroups: {
    readonly statesFilter: readonly string[];
    readonly typesFilter: readonly string[];
  };
  readonly SaslHandshake: {
    readonly mechanism: string;
  };
  readonly ApiVersions: {
    readonly clientSoftwareName: string;
    readonly clientSoftwareVersion: string;
    readonly clusterId: string | null;
    readonly nodeId: number;
  };
  readonly CreateTopics: {
    readonly topics: readonly {
      readonly name: string;
      readonly numPartitions: number;
      readonly replicationFactor: number;
      readonly assignments: readonly {
        readonly partitionIndex: number;
        readonly brokerIds: readonly number[];
      }[];
      readonly configs: readonly {
        readonly name: string;
        readonly value: string | null;
      }[];
    }[];
    readonly timeoutMs: number;
    readonly validateOnly: boolean;
  };
  readonly DeleteTopics: {
    readonly topics: readonly {
      readonly name: string | null;
      readonly topicId: string;
    }[];
    readonly topicNames: readonly string[];
    readonly timeoutMs: number;
  };
  readonly DeleteRecords: {
    readonly topics: readonly {
      readonly name: string;
      readonly partitions: readonly {
        readonly partitionIndex: number;
        readonly offset: number;
      }[];
    }[];
    readonly timeoutMs: number;
  };
  readonly InitProducerId: {
    readonly transactionalId: string | null;
    readonly transactionTimeoutMs: number;
    readonly producerId: number;
    readonly producerEpoch: number;
    readonly enable2Pc: boolean;
    readonly keepPreparedTxn: boolean;
  };
  readonly OffsetForLeaderEpoch: {
    readonly replicaId: number;
    readonly topics: readonly {
      readonly topic: string;
      readonly partitions: readonly {
        readonly partition: number;
        readonly currentLeaderEpoch: number;
        readonly leaderEpoch: number;
      }[];
    }[];
  };
  readonly DescribeConfigs: {
    readonly resources: readonly {
      readonly resourceType: number;
      readonly resourceName: string;
      readonly configurationKeys: readonly string[] | null;
    }[];
    readonly includeSynonyms: boolean;
    readonly includeDocumentation: boolean;
  };
  readonly CreatePartitions: {
    readonly topics: readonly {
      readonly name: string;
      readonly count: number;
      readonly assignments:
        | readonly {
            readonly brokerIds: readonly number[];
          }[]
        | null;
    }[];
    readonly timeoutMs: number;
    readonly validateOnly: boolean;
  };
  readonly DeleteGroups: {
    readonly groupsNames: readonly string[];
  };
  readonly DescribeCluster: {
    readonly includeClusterAuthorizedOperations: boolean;
    readonly endpointType: number;
    readonly includeFencedBrokers: boolean;
  };
  readonly ConsumerGroupHeartbeat: {
    readonly groupId: string;
    readonly memberId: string;
    readonly memberEpoch: number;
    readonly instanceId: string | null;
    readonly rackId: string | null;
    readonly rebalanceTimeoutMs: number;
    readonly subscribedTopicNames: readonly string[] | null;
    readonly subscribedTopicRegex: string | null;
    readonly serverAssignor: string | null;
    readonly topicPartitions:
      | readonly {
          readonly topicId: string;
          readonly partitions: readonly number[];
        }[]
      | null;
  };
  readonly ConsumerGroupDescribe: {
    readonly groupIds: readonly string[];
    readonly includeAuthorizedOperations: boolean;
  };
  readonly ShareGroupHeartbeat: {
    readonly groupId: string;
    readonly memberId: string;
    readonly memberEpoch: number;
    readonly rackId: string | null;
    readonly subscribedTopicNames: readonly string[] | null;
  };
  readonly AddPartitionsToTxn: {
    readonly transactions: readonly {
      readonly transactionalId: string;
      readonly producerId: number;
      readonly producerEpoch: number;
      readonly verifyOnly: boolean;
      readonly topics: readonly {
        readonly name: string;
        readonly partitions: readonly number[];
      }[];
    }[];
    readonly v3AndBelowTransactionalId: string;
    readonly v3AndBelowProducerId: number;
    readonly v3AndBelowProducerEpoch: number;
    readonly v3AndBelowTopics: readonly {
      readonly name: string;
      readonly partitions: readonly number[];
    }[];
  };
  readonly AddOffsetsToTxn: {
    readonly transactionalId: string;
    readonly producerId: number;
    readonly producerEpoch: number;
    readonly groupId: string;
  };
  readonly EndTxn: {
    readonly transactionalId: string;
    readonly producerId: number;
    readonly producerEpoch: number;
    readonly committed: boolean;
  };
  readonly TxnOffsetCommit: {
    readonly transactionalId: string;
    readonly groupId: string;
    readonly producerId: number;
    readonly producerEpoch: number;
    readonly generationIdOrMemberEpoch: number;
    readonly memberId: string;
    readonly groupInstanceId: string | null;
    readonly topics: readonly {
      readonly name: string;
      readonly topicId: string;
      readonly partitions: readonly {
        readonly partitionIndex: number;
        readonly committedOffset: number;
        readonly committedLeaderEpoch: number;
        readonly committedMetadata: string | null;
      }[];
    }[];
  };
  readonly SaslAuthenticate: {
    readonly authBytes: Uint8Array;
  };
  readonly AlterConfigs: {
    readonly resources: readonly {
      readonly resourceType: number;
      readonly resourceName: string;
      readonly configs: readonly {
        readonly name: string;
        readonly value: string | null;
      }[];
    }[];
    readonly validateOnly: boolean;
  };
  readonly IncrementalAlterConfigs: {
    readonly resources: readonly {
      readonly resourceType: number;
      readonly resourceName: string;
      readonly configs: readonly {
        readonly name: string;
        readonly configOperation: number;
        readonly value: string | null;
      }[];
    }[];
    readonly validateOnly: boolean;
  };
  readonly AddRaftVoter: {
    readonly clusterId: string | null;
    readonly timeoutMs: number;
    readonly voterId: number;
    readonly voterDirectoryId: string;
    readonly listeners: readonly {
      readonly name: string;
      readonly host: string;
      readonly port: number;
    }[];
    readonly ackWhenCommitted: boolean;
  };
  readonly AlterClientQuotas: {
    readonly entries: readonly {
      readonly entity: readonly {
        readonly entityType: string;
        readonly entityName: string | null;
      }[];
      readonly ops: readonly {
        readonly key: string;
        readonly value: number;
        readonly remove: boolean;
      }[];
    }[];
    readonly validateOnly: boolean;
  };
  readonly AlterPartitionReassignments: {
    readonly timeoutMs: number;
    readonly allowReplicationFactorChange: boolean;
    readonly topics: readonly {
      readonly name: string;
      readonly partitions: readonly {
        readonly partitionIndex: number;
        readonly replicas: readonly number[] | null;
      }[];
    }[];
  };
  readonly AlterReplicaLogDirs: {
    readonly dirs: readonly {
      readonly path: string;
      readonly topics: readonly {
        readonly name: string;
        readonly partitions: readonly number[];
      }[];
    }[];
  };
  readonly AlterShareGroupOffsets: {
    readonly groupId: string;
    readonly topics: readonly {
      readonly topicName: string;
      readonly partitions: readonly {
        readonly partitionIndex: number;
        readonly startOffset: number;
      }[];
    }[];
  };
  readonly AlterUserScramCredentials: {
    readonly deletions: readonly {
      readonly name: string;
      readonly mechanism: number;
    }[];
    readonly upsertions: readonly {
      readonly name: string;
      readonly mechanism: number;
      readonly iterations: number;
      readonly salt: Uint8Array;
      readonly saltedPassword: Uint8Array;
    }[];
  };
  readonly CreateAcls: {
    readonly creations: readonly {
      readonly resourceType: number;
      readonly resourceName: string;
      readonly resourcePatternType: number;
      readonly principal: string;
      readonly host: string;
      readonly operation: number;
      readonly permissionType: number;
    }[];
  };
  readonly CreateDelegationToken: {
    readonly ownerPrincipalType: string | null;
    readonly ownerPrincipalName: string | null;
    readonly renewers: readonly {
      readonly principalType: string;
      readonly principalName: string;
    }[];
    readonly maxLifetimeMs: number;
  };
  readonly DeleteAcls: {
    readonly filters: readonly {
      readonly resourceTypeFilter: number;
      readonly resourceNameFilter: string | null;
      readonly patternTypeFilter: number;
      readonly principalFilter: string | null;
      readonly hostFilter: string | null;
      readonly operation: number;
      readonly permissionType: number;
    }[];
  };
  readonly DeleteShareGroupOffsets: {
    readonly groupId: string;
    readonly topics: readonly {
      readonly topicName: string;
    }[];
  };
  readonly DescribeAcls: {
    readonly resourceTypeFilter: number;
    readonly resourceNameFilter: string | null;
    readonly patternTypeFilter: number;
    readonly principalFilter: string | null;
    readonly hostFilter: string | null;
    readonly operation: number;
    readonly permissionType: number;
  };
  readonly DescribeClientQuotas: {
    readonly components: readonly {
      readonly entityType: string;
      readonly matchType: number;
      readonly match: string | null;
    }[];
    readonly strict: boolean;
  };
  readonly DescribeDelegationToken: {
    readonly owners:
      | readonly {
          readonly principalType: string;
          readonly principalName: string;
        }[]
      | null;
  };
  readonly DescribeLogDirs: {
    readonly topics:
      | readonly {
          readonly topic: string;
          readonly partitions: readonly number[];
        }[]
      | null;
  };
  readonly DescribeProducers: {
    readonly topics: readonly {
      readonly name: string;
      readonly partitionIndexes: readonly number[];
    }[];
  };
  readonly DescribeQuorum: {
    readonly topics: readonly {
      readonly topicName: string;
      readonly partitions: readonly {
        readonly partitionIndex: number;
      }[];
    }[];
  };
  readonly DescribeShareGroupOffsets: {
    readonly groups: readonly {
      readonly groupId: string;
      readonly topics:
        | readonly {
            readonly topicName: string;
            readonly partitions: readonly number[];
          }[]
        | null;
    }[];
  };
  readonly DescribeTransactions: {
    readonly transactionalIds: readonly string[];
  };
  readonly DescribeUserScramCredentials: {
    readonly users:
      | readonly {
          readonly name: string;
        }[]
      | null;
  };
  readonly ElectLeaders: {
    readonly electionType: number;
    readonly topicPartitions:
      | readonly {
          readonly topic: string;
          readonly partitions: readonly number[];
        }[]
      | null;
    readonly timeoutMs: number;
  };
  readonly ExpireDelegationToken: {
    readonly hmac: Uint8Array;
    readonly expiryTimePeriodMs: number;
  };
  readonly ListConfigResources: {
    readonly resourceTypes: readonly number[];
  };
  readonly ListPartitionReassignments: {
    readonly timeoutMs: number;
    readonly topics:
      | readonly {
          readonly name: string;
          readonly partitionIndexes: readonly number[];
        }[]
      | null;
  };
  readonly ListTransactions: {
    readonly stateFilters: readonly string[];
    readonly producerIdFilters: readonly number[];
    readonly durationFilter: number;
    readonly transactionalIdPattern: string | null;
  };
  readonly OffsetDelete: {
    readonly groupId: string;
    readonly topics: readonly {
      readonly name: string;
      readonly partitions: readonly {
        readonly partitionIndex: number;
      }[];
    }[];
  };
  readonly RemoveRaftVoter: {
    readonly clusterId: string | null;
    readonly voterId: number;
    readonly voterDirectoryId: string;
  };
  readonly RenewDelegationToken: {
    readonly hmac: Uint8Array;
    readonly renewPeriodMs: number;
  };
  readonly ShareGroupDescribe: {
    readonly groupIds: readonly string[];
    readonly includeAuthorizedOperations: boolean;
  };
  readonly StreamsGroupDescribe: {
    readonly groupIds: readonly string[];
    readonly includeAuthorizedOperations: boolean;
    readonly includeTopologyDescription: boolean;
  };
  readonly StreamsGroupHeartbeat: {
    readonly groupId: string;
    readonly memberId: string;
    readonly memberEpoch: number;
    readonly endpointInformationEpoch: number;
    readonly instanceId: string | null;
    readonly rackId: string | null;
    readonly rebalanceTimeoutMs: number;
    readonly topology: {
      readonly epoch: number;
      readonly subtopologies: readonly {
        readonly subtopologyId: string;
        readonly sourceTopics: readonly string[];
        readonly sourceTopicRegex: readonly string[];
        readonly stateChangelogTopics: readonly {
          readonly name: string;
          readonly partitions: number;
          readonly replicationFactor: number;
          readonly topicConfigs: readonly {
            readonly key: string;
            readonly value: string;
          }[];
        }[];
        readonly repartitionSinkTopics: readonly string[];
        readonly repartitionSourceTopics: readonly {
          readonly name: string;
          readonly partitions: number;
          readonly replicationFactor: number;
          readonly topicConfigs: readonly {
            readonly key: string;
            readonly value: string;
          }[];
        }[];
        readonly copartitionGroups: readonly {
          readonly sourceTopics: readonly number[];
          readonly sourceTopicRegex: readonly number[];
          readonly repartitionSourceTopics: readonly number[];
        }[];
      }[];
    } | null;
    readonly activeTasks:
      | readonly {
          readonly subtopologyId: string;
          readonly partitions: readonly number[];
        }[]
      | null;
    readonly standbyTasks:
      | readonly {
          readonly subtopologyId: string;
          readonly partitions: readonly number[];
        }[]
      | null;
    readonly warmupTasks:
      | readonly {
          readonly subtopologyId: string;
          readonly partitions: readonly number[];
        }[]
      | null;
    readonly processId: string | null;
    readonly userEndpoint: {
      readonly host: string;
      readonly port: number;
    } | null;
    readonly clientTags:
      | readonly {
          readonly key: string;
          readonly value: string;
        }[]
      | null;
    readonly taskOffsets:
      | readonly {
          readonly subtopologyId: string;
          readonly partition: number;
          readonly offset: number;
        }[]
      | null;
    readonly taskEndOffsets:
      | readonly {
          readonly subtopologyId: string;
          readonly partition: number;
          readonly offset: number;
        }[]
      | null;
    readonly shutdownApplication: boolean;
  };
  readonly UnregisterBroker: {
    readonly brokerId: number;
  };
  readonly UnregisterController: {
    readonly controllerId: number;
  };
  readonly UpdateFeatures: {
    readonly timeoutMs: number;
    readonly featureUpdates: readonly {
      readonly feature: string;
      readonly maxVersionLevel: number;
      readonly allowDowngrade: boolean;
      readonly upgradeType: number;
    }[];
    readonly validateOnly: boolean;
  };
  readonly WriteTxnMarkers: {
    readonly markers: readonly {
      readonly producerId: number;
      readonly producerEpoch: number;
      readonly transactionResult: boolean;
      readonly topics: readonly {
        readonly name: string;
        readonly partitionIndexes: readonly number[];
      }[];
      readonly coordinatorEpoch: number;
      readonly transactionVersion: number;
    }[];
  };
}

export interface Replies {
  readonly Produce: {
    readonly responses: readonly {
      readonly name: string;
      readonly topicId: string;
      readonly partitionResponses: readonly {
        readonly index: number;
        readonly errorCode: number;
        readonly baseOffset: number;
        readonly logAppendTimeMs: number;
        readonly logStartOffset: number;
        readonly recordErrors: readonly {
          readonly batchIndex: number;
          readonly batchIndexErrorMessage: string | null;
        }[];
        readonly errorMessage: string | null;
        readonly currentLeader: {
          readonly leaderId: number;
          readonly leaderEpoch: number;
        };
      }[];
    }[];
    readonly throttleTimeMs: number;
    readonly nodeEndpoints: readonly {
      readonly nodeId: number;
      readonly host: string;
      readonly port: number;
      readonly rack: string | null;
    }[];
  };
  readonly Fetch: {
    readonly throttleTimeMs: number;
    readonly errorCode: number;
    readonly sessionId: number;
    readonly responses: readonly {
      readonly topic: string;
      readonly topicId: string;
      readonly partitions: readonly {
        readonly partitionIndex: number;
        readonly errorCode: number;
        readonly highWatermark: number;
        readonly lastStableOffset: number;
        readonly logStartOffset: number;
        readonly divergingEpoch: {
          readonly epoch: number;
          readonly endOffset: number;
        };
        readonly currentLeader: {
          readonly leaderId: number;
          readonly leaderEpoch: number;
        };
        readonly snapshotId: {
          readonly endOffset: number;
          readonly epoch: number;
        };
        readonly abortedTransactions:
          | readonly {
              readonly producerId: number;
              readonly firstOffset: number;
            }[]
          | null;
        readonly preferredReadReplica: number;
        readonly records: Uint8Array | null;
      }[];
    }[];
    readonly nodeEndpoints: readonly {
      readonly nodeId: number;
      readonly host: string;
      readonly port: number;
      readonly rack: string | null;
    }[];
  };
  readonly ListOffsets: {
    readonly throttleTimeMs: number;
    readonly topics: readonly {
      readonly name: string;
      readonly partitions: readonly {
        readonly partitionIndex: number;
        readonly errorCode: number;
        readonly timestamp: number;
        readonly offset: number;
        readonly leaderEpoch: number;
      }[];
    }[];
  };
  readonly Metadata: {
    readonly throttleTimeMs: number;
    readonly brokers: readonly {
      readonly nodeId: number;
      readonly host: string;
      readonly port: number;
      readonly rack: string | null;
    }[];
    readonly clusterId: string | null;
    readonly controllerId: number;
    readonly topics: readonly {
      readonly errorCode: number;
      readonly name: string | null;
      readonly topicId: string;
      readonly isInternal: boolean;
      readonly partitions: readonly {
        readonly errorCode: number;
        readonly partitionIndex: number;
        readonly leaderId: number;
        readonly leaderEpoch: number;
        readonly replicaNodes: readonly number[];
        readonly isrNodes: readonly number[];
        readonly offlineReplicas: readonly number[];
      }[];
      readonly topicAuthorizedOperations: number;
    }[];
    readonly clusterAuthorizedOperations: number;
    readonly errorCode: number;
  };
  readonly OffsetCommit: {
    readonly throttleTimeMs: number;
    readonly topics: readonly {
      readonly name: string;
      readonly topicId: string;
      readonly partitions: readonly {
        readonly partitionIndex: number;
        readonly errorCode: number;
      }[];
    }[];
  };
  readonly OffsetFetch: {
    readonly throttleTimeMs: number;
    readonly topics: readonly {
      readonly name: string;
      readonly partitions: readonly {
        readonly partitionIndex: number;
        readonly committedOffset: number;
        readonly committedLeaderEpoch: number;
        readonly metadata: string | null;
        readonly errorCode: number;
      }[];
    }[];
    readonly errorCode: number;
    readonly groups: readonly {
      readonly groupId: string;
      readonly topics: readonly {
        readonly name: string;
        readonly topicId: string;
        readonly partitions: readonly {
          readonly partitionIndex: number;
          readonly committedOffset: number;
          readonly committedLeaderEpoch: number;
          readonly metadata: string | null;
          readonly errorCode: number;
        }[];
      }[];
      readonly errorCode: number;
    }[];
  };
  readonly FindCoordinator: {
    readonly throttleTimeMs: number;
    readonly errorCode: number;
    readonly errorMessage: string | null;
    readonly nodeId: number;
    readonly host: string;
    readonly port: number;
    readonly coordinators: readonly {
      readonly key: string;
      readonly nodeId: number;
      readonly host: string;
      readonly port: number;
      readonly errorCode: number;
      readonly errorMessage: string | null;
    }[];
  };
  readonly JoinGroup: {
    readonly throttleTimeMs: number;
    readonly errorCode: number;
    readonly generationId: number;
    readonly protocolType: string | null;
    readonly protocolName: string | null;
    readonly leader: string;
    readonly skipAssignment: boolean;
    readonly memberId: string;
    readonly members: readonly {
      readonly memberId: string;
      readonly groupInstanceId: string | null;
      readonly metadata: Uint8Array;
    }[];
  };
  readonly Heartbeat: {
    readonly throttleTimeMs: number;
    readonly errorCode: number;
  };
  readonly LeaveGroup: {
    readonly throttleTimeMs: number;
    readonly errorCode: number;
    readonly members: readonly {
      readonly memberId: string;
      readonly groupInstanceId: string | null;
      readonly errorCode: number;
    }[];
  };
  readonly SyncGroup: {
    readonly throttleTimeMs: number;
    readonly errorCode: number;
    readonly protocolType: string | null;
    readonly protocolName: string | null;
    readonly assignment: Uint8Array;
  };
  readonly DescribeGroups: {
    readonly throttleTimeMs: number;
    readonly groups: readonly {
      readonly errorCode: number;
      readonly errorMessage: string | null;
      readonly groupId: string;
      readonly groupState: string;
      readonly protocolType: string;
      readonly protocolData: string;
      readonly members: readonly {
        readonly memberId: string;
        readonly groupInstanceId: string | null;
        readonly clientId: string;
        readonly clientHost: string;
        readonly memberMetadata: Uint8Array;
        readonly memberAssignment: Uint8Array;
      }[];
      readonly authorizedOperations: number;
    }[];
  };
  readonly ListGroups: {
    readonly throttleTimeMs: number;
    readonly errorCode: number;
    readonly groups: readonly {
      readonly groupId: string;
      readonly protocolType: string;
      readonly groupState: string;
      readonly groupType: string;
    }[];
  };
  readonly SaslHandshake: {
    readonly errorCode: number;
    readonly mechanisms: readonly string[];
  };
  readonly ApiVersions: {
    readonly errorCode: number;
    readonly apiKeys: readonly {
      readonly apiKey: number;
      readonly minVersion: number;
      readonly maxVersion: number;
    }[];
    readonly throttleTimeMs: number;
    readonly supportedFeatures: readonly {
      readonly name: string;
      readonly minVersion: number;
      readonly maxVersion: number;
    }[];
    readonly finalizedFeaturesEpoch: number;
    readonly finalizedFeatures: readonly {
      readonly name: string;
      readonly maxVersionLevel: number;
      readonly minVersionLevel: number;
    }[];
    readonly zkMigrationReady: boolean;
  };
  readonly CreateTopics: {
    readonly throttleTimeMs: number;
    readonly topics: readonly {
      readonly name: string;
      readonly topicId: string;
      readonly errorCode: number;
      readonly errorMessage: string | null;
      readonly topicConfigErrorCode: number;
      readonly numPartitions: number;
      readonly replicationFactor: number;
      readonly configs:
        | readonly {
            readonly name: string;
            readonly value: string | null;
            readonly readOnly: boolean;
            readonly configSource: number;
            readonly isSensitive: boolean;
          }[]
        | null;
    }[];
  };
  readonly DeleteTopics: {
    readonly throttleTimeMs: number;
    readonly responses: readonly {
      readonly name: string | null;
      readonly topicId: string;
      readonly errorCode: number;
      readonly errorMessage: string | null;
    }[];
  };
  readonly DeleteRecords: {
    readonly throttleTimeMs: number;
    readonly topics: readonly {
      readonly name: string;
      readonly partitions: readonly {
        readonly partitionIndex: number;
        readonly lowWatermark: number;
        readonly errorCode: number;
      }[];
    }[];
  };
  readonly InitProducerId: {
    readonly throttleTimeMs: number;
    readonly errorCode: number;
    readonly producerId: number;
    readonly producerEpoch: number;
    readonly ongoingTxnProducerId: number;
    readonly ongoingTxnProducerEpoch: number;
  };
  readonly OffsetForLeaderEpoch: {
    readonly throttleTimeMs: number;
    readonly topics: readonly {
      readonly topic: string;
      readonly partitions: readonly {
        readonly errorCode: number;
        readonly partition: number;
        readonly leaderEpoch: number;
        readonly endOffset: number;
      }[];
    }[];
  };
  readonly DescribeConfigs: {
    readonly throttleTimeMs: number;
    readonly results: readonly {
      readonly errorCode: number;
      readonly errorMessage: string | null;
      readonly resourceType: number;
      readonly resourceName: string;
      readonly configs: readonly {
        readonly name: string;
        readonly value: string | null;
        readonly readOnly: boolean;
        readonly configSource: number;
        readonly isSensitive: boolean;
        readonly synonyms: readonly {
          readonly name: string;
          readonly value: string | null;
          readonly source: number;
        }[];
        readonly configType: number;
        readonly documentation: string | null;
      }[];
    }[];
  };
  readonly CreatePartitions: {
    readonly throttleTimeMs: number;
    readonly results: readonly {
      readonly name: string;
      readonly errorCode: number;
      readonly errorMessage: string | null;
    }[];
  };
  readonly DeleteGroups: {
    readonly throttleTimeMs: number;
    readonly results: readonly {
      readonly groupId: string;
      readonly errorCode: number;
      readonly errorMessage: string | null;
    }[];
  };
  readonly DescribeCluster: {
    readonly throttleTimeMs: number;
    readonly errorCode: number;
    readonly errorMessage: string | null;
    readonly endpointType: number;
    readonly clusterId: string;
    readonly controllerId: number;
    readonly brokers: readonly {
      readonly brokerId: number;
      readonly host: string;
      readonly port: number;
      readonly rack: string | null;
      readonly isFenced: boolean;
    }[];
    readonly clusterAuthorizedOperations: number;
  };
  readonly ConsumerGroupHeartbeat: {
    readonly throttleTimeMs: number;
    readonly errorCode: number;
    readonly errorMessage: string | null;
    readonly memberId: string | null;
    readonly memberEpoch: number;
    readonly heartbeatIntervalMs: number;
    readonly assignment: {
      readonly topicPartitions: readonly {
        readonly topicId: string;
        readonly partitions: readonly number[];
      }[];
    } | null;
  };
  readonly ConsumerGroupDescribe: {
    readonly throttleTimeMs: number;
    readonly groups: readonly {
      readonly errorCode: number;
      readonly errorMessage: string | null;
      readonly groupId: string;
      readonly groupState: string;
      readonly groupEpoch: number;
      readonly assignmentEpoch: number;
      readonly assignorName: string;
      readonly members: readonly {
        readonly memberId: string;
        readonly instanceId: string | null;
        readonly rackId: string | null;
        readonly memberEpoch: number;
        readonly clientId: string;
        readonly clientHost: string;
        readonly subscribedTopicNames: readonly string[];
        readonly subscribedTopicRegex: string | null;
        readonly assignment: {
          readonly topicPartitions: readonly {
            readonly topicId: string;
            readonly topicName: string;
            readonly partitions: readonly number[];
          }[];
        };
        readonly targetAssignment: {
          readonly topicPartitions: readonly {
            readonly topicId: string;
            readonly topicName: string;
            readonly partitions: readonly number[];
          }[];
        };
        readonly memberType: number;
      }[];
      readonly authorizedOperations: number;
    }[];
  };
  readonly ShareGroupHeartbeat: {
    readonly throttleTimeMs: number;
    readonly errorCode: number;
    readonly errorMessage: string | null;
    readonly memberId: string | null;
    readonly memberEpoch: number;
    readonly heartbeatIntervalMs: number;
    readonly assignment: {
      readonly topicPartitions: readonly {
        readonly topicId: string;
        readonly partitions: readonly number[];
      }[];
    } | null;
  };
  readonly AddPartitionsToTxn: {
    readonly throttleTimeMs: number;
    readonly errorCode: number;
    readonly resultsByTransaction: readonly {
      readonly transactionalId: string;
      readonly topicResults: readonly {
        readonly name: string;
        readonly resultsByPartition: readonly {
          readonly partitionIndex: number;
          readonly partitionErrorCode: number;
        }[];
      }[];
    }[];
    readonly resultsByTopicV3AndBelow: readonly {
      readonly name: string;
      readonly resultsByPartition: readonly {
        readonly partitionIndex: number;
        readonly partitionErrorCode: number;
      }[];
    }[];
  };
  readonly AddOffsetsToTxn: {
    readonly throttleTimeMs: number;
    readonly errorCode: number;
  };
  readonly EndTxn: {
    readonly throttleTimeMs: number;
    readonly errorCode: number;
    readonly producerId: number;
    readonly producerEpoch: number;
  };
  readonly TxnOffsetCommit: {
    readonly throttleTimeMs: number;
    readonly topics: readonly {
      readonly name: string;
      readonly topicId: string;
      readonly partitions: readonly {
        readonly partitionIndex: number;
        readonly errorCode: number;
      }[];
    }[];
  };
  readonly SaslAuthenticate: {
    readonly errorCode: number;
    readonly errorMessage: string | null;
    readonly authBytes: Uint8Array;
    readonly sessionLifetimeMs: number;
  };
  readonly AlterConfigs: {
    readonly throttleTimeMs: number;
    readonly responses: readonly {
      readonly errorCode: number;
      readonly errorMessage: string | null;
      readonly resourceType: number;
      readonly resourceName: string;
    }[];
  };
  readonly IncrementalAlterConfigs: {
    readonly throttleTimeMs: number;
    readonly responses: readonly {
      readonly errorCode: number;
      readonly errorMessage: string | null;
      readonly resourceType: number;
      readonly resourceName: string;
    }[];
  };
  readonly AddRaftVoter: {
    readonly throttleTimeMs: number;
    readonly errorCode: number;
    readonly errorMessage: string | null;
  };
  readonly AlterClientQuotas: {
    readonly throttleTimeMs: number;
    readonly entries: readonly {
      readonly errorCode: number;
      readonly errorMessage: string | null;
      readonly entity: readonly {
        readonly entityType: string;
        readonly entityName: string | null;
      }[];
    }[];
  };
  readonly AlterPartitionReassignments: {
    readonly throttleTimeMs: number;
    readonly allowReplicationFactorChange: boolean;
    readonly errorCode: number;
    readonly errorMessage: string | null;
    readonly responses: readonly {
      readonly name: string;
      readonly partitions: readonly {
        readonly partitionIndex: number;
        readonly errorCode: number;
        readonly errorMessage: string | null;
      }[];
    }[];
  };
  readonly AlterReplicaLogDirs: {
    readonly throttleTimeMs: number;
    readonly results: readonly {
      readonly topicName: string;
      readonly partitions: readonly {
        readonly partitionIndex: number;
        readonly errorCode: number;
      }[];
    }[];
  };
  readonly AlterShareGroupOffsets: {
    readonly throttleTimeMs: number;
    readonly errorCode: number;
    readonly errorMessage: string | null;
    readonly responses: readonly {
      readonly topicName: string;
      readonly topicId: string;
      readonly partitions: readonly {
        readonly partitionIndex: number;
        readonly errorCode: number;
        readonly errorMessage: string | null;
      }[];
    }[];
  };
  readonly AlterUserScramCredentials: {
    readonly throttleTimeMs: number;
    readonly results: readonly {
      readonly user: string;
      readonly errorCode: number;
      readonly errorMessage: string | null;
    }[];
  };
  readonly CreateAcls: {
    readonly throttleTimeMs: number;
    readonly results: readonly {
      readonly errorCode: number;
      readonly errorMessage: string | null;
    }[];
  };
  readonly CreateDelegationToken: {
    readonly errorCode: number;
    readonly principalType: string;
    readonly principalName: string;
    readonly tokenRequesterPrincipalType: string;
    readonly tokenRequesterPrincipalName: string;
    readonly issueTimestampMs: number;
    readonly expiryTimestampMs: number;
    readonly maxTimestampMs: number;
    readonly tokenId: string;
    readonly hmac: Uint8Array;
    readonly throttleTimeMs: number;
  };
  readonly DeleteAcls: {
    readonly throttleTimeMs: number;
    readonly filterResults: readonly {
      readonly errorCode: number;
      readonly errorMessage: string | null;
      readonly matchingAcls: readonly {
        readonly errorCode: number;
        readonly errorMessage: string | null;
        readonly resourceType: number;
        readonly resourceName: string;
        readonly patternType: number;
        readonly principal: string;
        readonly host: string;
        readonly operation: number;
        readonly permissionType: number;
      }[];
    }[];
  };
  readonly DeleteShareGroupOffsets: {
    readonly throttleTimeMs: number;
    readonly errorCode: number;
    readonly errorMessage: string | null;
    readonly responses: readonly {
      readonly topicName: string;
      readonly topicId: string;
      readonly errorCode: number;
      readonly errorMessage: string | null;
    }[];
  };
  readonly DescribeAcls: {
    readonly throttleTimeMs: number;
    readonly errorCode: number;
    readonly errorMessage: string | null;
    readonly resources: readonly {
      readonly resourceType: number;
      readonly resourceName: string;
      readonly patternType: number;
      readonly acls: readonly {
        readonly principal: string;
        readonly host: string;
        readonly operation: number;
        readonly permissionType: number;
      }[];
    }[];
  };
  readonly DescribeClientQuotas: {
    readonly throttleTimeMs: number;
    readonly errorCode: number;
    readonly errorMessage: string | null;
    readonly entries:
      | readonly {
          readonly entity: readonly {
            readonly entityType: string;
            readonly entityName: string | null;
          }[];
          readonly values: readonly {
            readonly key: string;
            readonly value: number;
          }[];
        }[]
      | null;
  };
  readonly DescribeDelegationToken: {
    readonly errorCode: number;
    readonly tokens: readonly {
      readonly principalType: string;
      readonly principalName: string;
      readonly tokenRequesterPrincipalType: string;
      readonly tokenRequesterPrincipalName: string;
      readonly issueTimestamp: number;
      readonly expiryTimestamp: number;
      readonly maxTimestamp: number;
      readonly tokenId: string;
      readonly hmac: Uint8Array;
      readonly renewers: readonly {
        readonly principalType: string;
        readonly principalName: string;
      }[];
    }[];
    readonly throttleTimeMs: number;
  };
  readonly DescribeLogDirs: {
    readonly throttleTimeMs: number;
    readonly errorCode: number;
    readonly results: readonly {
      readonly errorCode: number;
      readonly logDir: string;
      readonly topics: readonly {
        readonly name: string;
        readonly partitions: readonly {
          readonly partitionIndex: number;
          readonly partitionSize: number;
          readonly offsetLag: number;
          readonly isFutureKey: boolean;
        }[];
      }[];
      readonly totalBytes: number;
      readonly usableBytes: number;
      readonly isCordoned: boolean;
    }[];
  };
  readonly DescribeProducers: {
    readonly throttleTimeMs: number;
    readonly topics: readonly {
      readonly name: string;
      readonly partitions: readonly {
        readonly partitionIndex: number;
        readonly errorCode: number;
        readonly errorMessage: string | null;
        readonly activeProducers: readonly {
          readonly producerId: number;
          readonly producerEpoch: number;
          readonly lastSequence: number;
          readonly lastTimestamp: number;
          readonly coordinatorEpoch: number;
          readonly currentTxnStartOffset: number;
        }[];
      }[];
    }[];
  };
  readonly DescribeQuorum: {
    readonly errorCode: number;
    readonly errorMessage: string | null;
    readonly topics: readonly {
      readonly topicName: string;
      readonly partitions: readonly {
        readonly partitionIndex: number;
        readonly errorCode: number;
        readonly errorMessage: string | null;
        readonly leaderId: number;
        readonly leaderEpoch: number;
        readonly highWatermark: number;
        readonly currentVoters: readonly {
          readonly replicaId: number;
          readonly replicaDirectoryId: string;
          readonly logEndOffset: number;
          readonly lastFetchTimestamp: number;
          readonly lastCaughtUpTimestamp: number;
        }[];
        readonly observers: readonly {
          readonly replicaId: number;
          readonly replicaDirectoryId: string;
          readonly logEndOffset: number;
          readonly lastFetchTimestamp: number;
          readonly lastCaughtUpTimestamp: number;
        }[];
      }[];
    }[];
    readonly nodes: readonly {
      readonly nodeId: number;
      readonly listeners: readonly {
        readonly name: string;
        readonly host: string;
        readonly port: number;
      }[];
    }[];
  };
  readonly DescribeShareGroupOffsets: {
    readonly throttleTimeMs: number;
    readonly groups: readonly {
      readonly groupId: string;
      readonly topics: readonly {
        readonly topicName: string;
        readonly topicId: string;
        readonly partitions: readonly {
          readonly partitionIndex: number;
          readonly startOffset: number;
          readonly leaderEpoch: number;
          readonly lag: number;
          readonly errorCode: number;
          readonly errorMessage: string | null;
        }[];
      }[];
      readonly errorCode: number;
      readonly errorMessage: string | null;
    }[];
  };
  readonly DescribeTransactions: {
    readonly throttleTimeMs: number;
    readonly transactionStates: readonly {
      readonly errorCode: number;
      readonly transactionalId: string;
      readonly transactionState: string;
      readonly transactionTimeoutMs: number;
      readonly transactionStartTimeMs: number;
      readonly producerId: number;
      readonly producerEpoch: number;
      readonly topics: readonly {
        readonly topic: string;
        readonly partitions: readonly number[];
      }[];
    }[];
  };
  readonly DescribeUserScramCredentials: {
    readonly throttleTimeMs: number;
    readonly errorCode: number;
    readonly errorMessage: string | null;
    readonly results: readonly {
      readonly user: string;
      readonly errorCode: number;
      readonly errorMessage: string | null;
      readonly credentialInfos: readonly {
        readonly mechanism: number;
        readonly iterations: number;
      }[];
    }[];
  };
  readonly ElectLeaders: {
    readonly throttleTimeMs: number;
    readonly errorCode: number;
    readonly replicaElectionResults: readonly {
      readonly topic: string;
      readonly partitionResult: readonly {
        readonly partitionId: number;
        readonly errorCode: number;
        readonly errorMessage: string | null;
      }[];
    }[];
  };
  readonly ExpireDelegationToken: {
    readonly errorCode: number;
    readonly expiryTimestampMs: number;
    readonly throttleTimeMs: number;
  };
  readonly ListConfigResources: {
    readonly throttleTimeMs: number;
    readonly errorCode: number;
    readonly configResources: readonly {
      readonly resourceName: string;
      readonly resourceType: number;
    }[];
  };
  readonly ListPartitionReassignments: {
    readonly throttleTimeMs: number;
    readonly errorCode: number;
    readonly errorMessage: string | null;
    readonly topics: readonly {
      readonly name: string;
      readonly partitions: readonly {
        readonly partitionIndex: number;
        readonly replicas: readonly number[];
        readonly addingReplicas: readonly number[];
        readonly removingReplicas: readonly number[];
      }[];
    }[];
  };
  readonly ListTransactions: {
    readonly throttleTimeMs: number;
    readonly errorCode: number;
    readonly unknownStateFilters: readonly string[];
    readonly transactionStates: readonly {
      readonly transactionalId: string;
      readonly producerId: number;
      readonly transactionState: string;
    }[];
  };
  readonly OffsetDelete: {
    readonly errorCode: number;
    readonly throttleTimeMs: number;
    readonly topics: readonly {
      readonly name: string;
      readonly partitions: readonly {
        readonly partitionIndex: number;
        readonly errorCode: number;
      }[];
    }[];
  };
  readonly RemoveRaftVoter: {
    readonly throttleTimeMs: number;
    readonly errorCode: number;
    readonly errorMessage: string | null;
  };
  readonly RenewDelegationToken: {
    readonly errorCode: number;
    readonly expiryTimestampMs: number;
    readonly throttleTimeMs: number;
  };
  readonly ShareGroupDescribe: {
    readonly throttleTimeMs: number;
    readonly groups: readonly {
      readonly errorCode: number;
      readonly errorMessage: string | null;
      readonly groupId: string;
      readonly groupState: string;
      readonly groupEpoch: number;
      readonly assignmentEpoch: number;
      readonly assignorName: string;
      readonly members: readonly {
        readonly memberId: string;
        readonly rackId: string | null;
        readonly memberEpoch: number;
        readonly clientId: string;
        readonly clientHost: string;
        readonly subscribedTopicNames: readonly string[];
        readonly assignment: {
          readonly topicPartitions: readonly {
            readonly topicId: string;
            readonly topicName: string;
            readonly partitions: readonly number[];
          }[];
        };
      }[];
      readonly authorizedOperations: number;
    }[];
  };
  readonly StreamsGroupDescribe: {
    readonly throttleTimeMs: number;
    readonly groups: readonly {
      readonly errorCode: number;
      readonly errorMessage: string | null;
      readonly groupId: string;
      readonly groupState: string;
      readonly groupEpoch: number;
      readonly assignmentEpoch: number;
      readonly topology: {
        readonly epoch: number;
        readonly subtopologies:
          | readonly {
              readonly subtopologyId: string;
              readonly sourceTopics: readonly string[];
              readonly repartitionSinkTopics: readonly string[];
              readonly stateChangelogTopics: readonly {
                readonly name: string;
                readonly partitions: number;
                readonly replicationFactor: number;
                readonly topicConfigs: readonly {
                  readonly key: string;
                  readonly value: string;
                }[];
              }[];
              readonly repartitionSourceTopics: readonly {
                readonly name: string;
                readonly partitions: number;
                readonly replicationFactor: number;
                readonly topicConfigs: readonly {
                  readonly key: string;
                  readonly value: string;
                }[];
              }[];
            }[]
          | null;
      } | null;
      readonly members: readonly {
        readonly memberId: string;
        readonly memberEpoch: number;
        readonly instanceId: string | null;
        readonly rackId: string | null;
        readonly clientId: string;
        readonly clientHost: string;
        readonly topologyEpoch: number;
        readonly processId: string;
        readonly userEndpoint: {
          readonly host: string;
          readonly port: number;
        } | null;
        readonly clientTags: readonly {
          readonly key: string;
          readonly value: string;
        }[];
        readonly taskOffsets: readonly {
          readonly subtopologyId: string;
          readonly partition: number;
          readonly offset: number;
        }[];
        readonly taskEndOffsets: readonly {
          readonly subtopologyId: string;
          readonly partition: number;
          readonly offset: number;
        }[];
        readonly assignment: {
          readonly activeTasks: readonly {
            readonly subtopologyId: string;
            readonly partitions: readonly number[];
          }[];
          readonly standbyTasks: readonly {
            readonly subtopologyId: string;
            readonly partitions: readonly number[];
          }[];
          readonly warmupTasks: readonly {
            readonly subtopologyId: string;
            readonly partitions: readonly number[];
          }[];
        };
        readonly targetAssignment: {
          readonly activeTasks: readonly {
            readonly subtopologyId: string;
            readonly partitions: readonly number[];
          }[];
          readonly standbyTasks: readonly {
            readonly subtopologyId: string;
            readonly partitions: readonly number[];
          }[];
          readonly warmupTasks: readonly {
            readonly subtopologyId: string;
            readonly partitions: readonly number[];
          }[];
        };
        readonly isClassic: boolean;
      }[];
      readonly authorizedOperations: number;
      readonly topologyDescription: {
        readonly subtopologies: readonly {
          readonly subtopologyId: string;
          readonly nodes: readonly {
            readonly name: string;
            readonly nodeType: number;
            readonly sourceTopics: readonly string[];
            readonly sinkTopic: string | null;
            readonly stores: readonly string[];
            readonly successors: readonly string[];
          }[];
        }[];
        readonly globalStores: readonly {
          readonly source: {
            readonly name: string;
            readonly nodeType: number;
            readonly sourceTopics: readonly string[];
            readonly sinkTopic: string | null;
            readonly stores: readonly string[];
            readonly successors: readonly string[];
          };
          readonly processor: {
            readonly name: string;
            readonly nodeType: number;
            readonly sourceTopics: readonly string[];
            readonly sinkTopic: string | null;
            readonly stores: readonly string[];
            readonly successors: readonly string[];
          };
        }[];
      } | null;
      readonly topologyDescriptionStatus: number;
      readonly assignorName: string | null;
    }[];
  };
  readonly StreamsGroupHeartbeat: {
    readonly throttleTimeMs: number;
    readonly errorCode: number;
    readonly errorMessage: string | null;
    readonly memberId: string;
    readonly memberEpoch: number;
    readonly heartbeatIntervalMs: number;
    readonly acceptableRecoveryLagLegacy: number;
    readonly taskOffsetIntervalMs: number;
    readonly acceptableRecoveryLag: number;
    readonly status:
      | readonly {
          readonly statusCode: number;
          readonly statusDetail: string;
        }[]
      | null;
    readonly activeTasks:
      | readonly {
          readonly subtopologyId: string;
          readonly partitions: readonly number[];
        }[]
      | null;
    readonly standbyTasks:
      | readonly {
          readonly subtopologyId: string;
          readonly partitions: readonly number[];
        }[]
      | null;
    readonly warmupTasks:
      | readonly {
          readonly subtopologyId: string;
          readonly partitions: readonly number[];
        }[]
      | null;
    readonly topologyDescriptionRequired: boolean;
    readonly endpointInformationEpoch: number;
    readonly partitionsByUserEndpoint:
      | readonly {
          readonly userEndpoint: {
            readonly host: string;
            readonly port: number;
          };
          readonly activePartitions: readonly {
            readonly topic: string;
            readonly partitions: readonly number[];
          }[];
          readonly standbyPartitions: readonly {
            readonly topic: string;
            readonly partitions: readonly number[];
          }[];
        }[]
      | null;
  };
  readonly UnregisterBroker: {
    readonly throttleTimeMs: number;
    readonly errorCode: number;
    readonly errorMessage: string | null;
  };
  readonly UnregisterController: {
    readonly throttleTimeMs: number;
    readonly errorCode: number;
    readonly errorMessage: string | null;
  };
  readonly UpdateFeatures: {
    readonly throttleTimeMs: number;
    readonly errorCode: number;
    readonly errorMessage: string | null;
    readonly results: readonly {
      readonly feature: string;
      readonly errorCode: number;
      readonly errorMessage: string | null;
    }[];
  };
  readonly WriteTxnMarkers: {
    readonly markers: readonly {
      readonly producerId: number;
      readonly topics: readonly {
        readonly name: string;
        readonly partitions: readonly {
          readonly partitionIndex: number;
          readonly errorCode: number;
        }[];
      }[];
    }[];
  };
}
