/** Errors that the simulated broker returns without an injected fault (`common/protocol/Errors`). */
export type BrokerErrorName =
  | 'CONCURRENT_TRANSACTIONS'
  | 'COORDINATOR_NOT_AVAILABLE'
  | 'FENCED_INSTANCE_ID'
  | 'FENCED_LEADER_EPOCH'
  | 'FENCED_MEMBER_EPOCH'
  | 'GROUP_ID_NOT_FOUND'
  | 'GROUP_MAX_SIZE_REACHED'
  | 'ILLEGAL_GENERATION'
  | 'INCONSISTENT_GROUP_PROTOCOL'
  | 'INVALID_COMMIT_OFFSET_SIZE'
  | 'INVALID_CONFIG'
  | 'INVALID_GROUP_ID'
  | 'INVALID_PARTITIONS'
  | 'INVALID_PRODUCER_EPOCH'
  | 'INVALID_PRODUCER_ID_MAPPING'
  | 'INVALID_RECORD'
  | 'INVALID_REPLICATION_FACTOR'
  | 'INVALID_REPLICA_ASSIGNMENT'
  | 'INVALID_REQUEST'
  | 'INVALID_REQUIRED_ACKS'
  | 'INVALID_SESSION_TIMEOUT'
  | 'INVALID_TIMESTAMP'
  | 'INVALID_TOPIC_EXCEPTION'
  | 'INVALID_TRANSACTION_TIMEOUT'
  | 'INVALID_TXN_STATE'
  | 'LEADER_NOT_AVAILABLE'
  | 'MEMBER_ID_REQUIRED'
  | 'MESSAGE_TOO_LARGE'
  | 'NON_EMPTY_GROUP'
  | 'NOT_ENOUGH_REPLICAS'
  | 'NOT_ENOUGH_REPLICAS_AFTER_APPEND'
  | 'NOT_LEADER_OR_FOLLOWER'
  | 'OFFSET_METADATA_TOO_LARGE'
  | 'OFFSET_NOT_AVAILABLE'
  | 'OFFSET_OUT_OF_RANGE'
  | 'OPERATION_NOT_ATTEMPTED'
  | 'OUT_OF_ORDER_SEQUENCE_NUMBER'
  | 'POLICY_VIOLATION'
  | 'PRODUCER_FENCED'
  | 'REBALANCE_IN_PROGRESS'
  | 'RECORD_LIST_TOO_LARGE'
  | 'REQUEST_TIMED_OUT'
  | 'STALE_MEMBER_EPOCH'
  | 'TOPIC_ALREADY_EXISTS'
  | 'TRANSACTIONAL_ID_AUTHORIZATION_FAILED'
  | 'TRANSACTION_ABORTABLE'
  | 'UNKNOWN_LEADER_EPOCH'
  | 'UNKNOWN_MEMBER_ID'
  | 'UNKNOWN_SERVER_ERROR'
  | 'UNKNOWN_TOPIC_ID'
  | 'UNKNOWN_TOPIC_OR_PARTITION'
  | 'UNRELEASED_INSTANCE_ID'
  | 'UNSTABLE_OFFSET_COMMIT'
  | 'UNSUPPORTED_ASSIGNOR'
  | 'UNSUPPORTED_VERSION';

/** The `errorCode` of a reply; null for success. */
export type ErrorCode = BrokerErrorName | InjectedErrorName | null;

/** The message of an error that the scenario has injected. */
export const injectedMessage = 'injected';

/** Exceptions that originate in the Java client. */
export type ClientExceptionName =
  | 'ClusterAuthorizationException'
  | 'CommitFailedException'
  | 'ConfigException'
  | 'IllegalArgumentException'
  | 'IllegalStateException'
  | 'InvalidProducerEpochException'
  | 'KafkaException'
  | 'LogTruncationException'
  | 'NoOffsetForPartitionException'
  | 'OffsetOutOfRangeException'
  | 'ProducerFencedException'
  | 'RebalanceInProgressException'
  | 'TransactionAbortedException';

/** Not a Kafka error: the real client just waits when this setting holds a record back. */
type BlockingSetting = 'max.in.flight.requests.per.connection' | 'retries';

export type KafkaErrorName = NonNullable<ErrorCode> | ClientExceptionName | BlockingSetting;

/**
 * An error of the simulated broker or client. `code` is the broker's error, or the exception's name for a client-side
 * error. `exception` is the exception that the Java client throws for it.
 */
export class KafkaRejection extends Error {
  readonly code: KafkaErrorName;
  readonly exception: string;
  override readonly name = 'KafkaRejection';

  constructor(code: KafkaErrorName, message: string, exception: string = exceptionOf(code)) {
    super(message);
    this.code = code;
    this.exception = exception;
  }
}

/** The part of `org.apache.kafka.common.protocol.Errors` that the broker returns or a scenario can inject. */
const exceptions: Readonly<Record<string, string>> = {
  CLUSTER_AUTHORIZATION_FAILED: 'ClusterAuthorizationException',
  CONCURRENT_TRANSACTIONS: 'ConcurrentTransactionsException',
  COORDINATOR_LOAD_IN_PROGRESS: 'CoordinatorLoadInProgressException',
  COORDINATOR_NOT_AVAILABLE: 'CoordinatorNotAvailableException',
  CORRUPT_MESSAGE: 'CorruptRecordException',
  FENCED_INSTANCE_ID: 'FencedInstanceIdException',
  FENCED_LEADER_EPOCH: 'FencedLeaderEpochException',
  FENCED_MEMBER_EPOCH: 'FencedMemberEpochException',
  GROUP_AUTHORIZATION_FAILED: 'GroupAuthorizationException',
  GROUP_ID_NOT_FOUND: 'GroupIdNotFoundException',
  GROUP_MAX_SIZE_REACHED: 'GroupMaxSizeReachedException',
  ILLEGAL_GENERATION: 'IllegalGenerationException',
  INCONSISTENT_GROUP_PROTOCOL: 'InconsistentGroupProtocolException',
  INVALID_COMMIT_OFFSET_SIZE: 'InvalidCommitOffsetSizeException',
  INVALID_CONFIG: 'InvalidConfigurationException',
  INVALID_GROUP_ID: 'InvalidGroupIdException',
  INVALID_PARTITIONS: 'InvalidPartitionsException',
  INVALID_PRODUCER_EPOCH: 'InvalidProducerEpochException',
  INVALID_PRODUCER_ID_MAPPING: 'InvalidPidMappingException',
  INVALID_RECORD: 'InvalidRecordException',
  INVALID_REPLICATION_FACTOR: 'InvalidReplicationFactorException',
  INVALID_REPLICA_ASSIGNMENT: 'InvalidReplicaAssignmentException',
  INVALID_REQUEST: 'InvalidRequestException',
  INVALID_REQUIRED_ACKS: 'InvalidRequiredAcksException',
  INVALID_SESSION_TIMEOUT: 'InvalidSessionTimeoutException',
  INVALID_TIMESTAMP: 'InvalidTimestampException',
  INVALID_TOPIC_EXCEPTION: 'InvalidTopicException',
  INVALID_TRANSACTION_TIMEOUT: 'InvalidTxnTimeoutException',
  INVALID_TXN_STATE: 'InvalidTxnStateException',
  KAFKA_STORAGE_ERROR: 'KafkaStorageException',
  LEADER_NOT_AVAILABLE: 'LeaderNotAvailableException',
  MEMBER_ID_REQUIRED: 'MemberIdRequiredException',
  MESSAGE_TOO_LARGE: 'RecordTooLargeException',
  NON_EMPTY_GROUP: 'GroupNotEmptyException',
  NOT_COORDINATOR: 'NotCoordinatorException',
  NOT_ENOUGH_REPLICAS: 'NotEnoughReplicasException',
  NOT_ENOUGH_REPLICAS_AFTER_APPEND: 'NotEnoughReplicasAfterAppendException',
  NOT_LEADER_OR_FOLLOWER: 'NotLeaderOrFollowerException',
  OFFSET_METADATA_TOO_LARGE: 'OffsetMetadataTooLarge',
  OFFSET_NOT_AVAILABLE: 'OffsetNotAvailableException',
  OFFSET_OUT_OF_RANGE: 'OffsetOutOfRangeException',
  OPERATION_NOT_ATTEMPTED: 'OperationNotAttemptedException',
  OUT_OF_ORDER_SEQUENCE_NUMBER: 'OutOfOrderSequenceException',
  POLICY_VIOLATION: 'PolicyViolationException',
  PRODUCER_FENCED: 'ProducerFencedException',
  REBALANCE_IN_PROGRESS: 'RebalanceInProgressException',
  RECORD_LIST_TOO_LARGE: 'RecordBatchTooLargeException',
  REQUEST_TIMED_OUT: 'TimeoutException',
  STALE_MEMBER_EPOCH: 'StaleMemberEpochException',
  TOPIC_ALREADY_EXISTS: 'TopicExistsException',
  TOPIC_AUTHORIZATION_FAILED: 'TopicAuthorizationException',
  TRANSACTIONAL_ID_AUTHORIZATION_FAILED: 'TransactionalIdAuthorizationException',
  TRANSACTION_ABORTABLE: 'TransactionAbortableException',
  UNKNOWN_LEADER_EPOCH: 'UnknownLeaderEpochException',
  UNKNOWN_MEMBER_ID: 'UnknownMemberIdException',
  UNKNOWN_SERVER_ERROR: 'UnknownServerException',
  UNKNOWN_TOPIC_ID: 'UnknownTopicIdException',
  UNKNOWN_TOPIC_OR_PARTITION: 'UnknownTopicOrPartitionException',
  UNRELEASED_INSTANCE_ID: 'UnreleasedInstanceIdException',
  UNSTABLE_OFFSET_COMMIT: 'UnstableOffsetCommitException',
  UNSUPPORTED_ASSIGNOR: 'UnsupportedAssignorException',
  UNSUPPORTED_VERSION: 'UnsupportedVersionException',
} satisfies Record<NonNullable<ErrorCode>, string>;

/** The Java exception for a broker error (`Errors.exception`). Any other name is returned unchanged. */
export function exceptionOf(code: string): string {
  return exceptions[code] ?? code;
}

/** Errors that any transactional request can return. */
const coordinatorErrors = [
  'CONCURRENT_TRANSACTIONS',
  'COORDINATOR_LOAD_IN_PROGRESS',
  'COORDINATOR_NOT_AVAILABLE',
  'NOT_COORDINATOR',
  'TRANSACTIONAL_ID_AUTHORIZATION_FAILED',
  'UNKNOWN_SERVER_ERROR',
] as const;

/**
 * The errors that a scenario can inject, by operation. Each means that the broker did not apply the request. That
 * excludes REQUEST_TIMED_OUT and NOT_ENOUGH_REPLICAS_AFTER_APPEND, after which the record or offset may be stored.
 */
export const injectableErrors = {
  fetch: [
    'CORRUPT_MESSAGE',
    'GROUP_AUTHORIZATION_FAILED',
    'KAFKA_STORAGE_ERROR',
    'TOPIC_AUTHORIZATION_FAILED',
    'UNKNOWN_SERVER_ERROR',
  ],
  'commit-offset': [
    'COORDINATOR_LOAD_IN_PROGRESS',
    'COORDINATOR_NOT_AVAILABLE',
    'GROUP_AUTHORIZATION_FAILED',
    'NOT_COORDINATOR',
    'OFFSET_METADATA_TOO_LARGE',
    'TOPIC_AUTHORIZATION_FAILED',
    'UNKNOWN_MEMBER_ID',
    'UNKNOWN_SERVER_ERROR',
  ],
  join: [
    'COORDINATOR_LOAD_IN_PROGRESS',
    'COORDINATOR_NOT_AVAILABLE',
    'GROUP_AUTHORIZATION_FAILED',
    'GROUP_MAX_SIZE_REACHED',
    'INVALID_SESSION_TIMEOUT',
    'NOT_COORDINATOR',
    'UNKNOWN_SERVER_ERROR',
  ],
  leave: ['COORDINATOR_LOAD_IN_PROGRESS', 'COORDINATOR_NOT_AVAILABLE', 'NOT_COORDINATOR', 'UNKNOWN_SERVER_ERROR'],
  produce: [
    'CLUSTER_AUTHORIZATION_FAILED',
    'CORRUPT_MESSAGE',
    'INVALID_RECORD',
    'INVALID_TIMESTAMP',
    'KAFKA_STORAGE_ERROR',
    'LEADER_NOT_AVAILABLE',
    'MESSAGE_TOO_LARGE',
    'NOT_ENOUGH_REPLICAS',
    'NOT_LEADER_OR_FOLLOWER',
    'POLICY_VIOLATION',
    'RECORD_LIST_TOO_LARGE',
    'TOPIC_AUTHORIZATION_FAILED',
    'UNKNOWN_SERVER_ERROR',
    'UNKNOWN_TOPIC_OR_PARTITION',
  ],
  'init-transactions': [...coordinatorErrors, 'CLUSTER_AUTHORIZATION_FAILED', 'INVALID_TRANSACTION_TIMEOUT'],
  'send-offsets': [...coordinatorErrors, 'GROUP_AUTHORIZATION_FAILED', 'TRANSACTION_ABORTABLE', 'UNKNOWN_MEMBER_ID'],
  'commit-transaction': [...coordinatorErrors, 'TRANSACTION_ABORTABLE'],
  'abort-transaction': coordinatorErrors,
} as const;

export type InjectedErrorOf<Operation extends keyof typeof injectableErrors> =
  (typeof injectableErrors)[Operation][number];
type InjectedErrorName = InjectedErrorOf<keyof typeof injectableErrors>;
