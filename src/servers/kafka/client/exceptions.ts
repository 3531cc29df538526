import { type BrokerErrorName, exceptionOf, type InjectedErrorOf } from '../errors.ts';

/** Needs an entry for every injectable error of the operation. Other broker errors are optional. */
type ByError<Operation extends 'commit-offset' | 'fetch' | 'join' | 'leave' | 'produce', Reaction> = Readonly<
  Record<InjectedErrorOf<Operation>, Reaction> & Partial<Record<BrokerErrorName, Reaction>>
>;

/**
 * How the Java client 4.4 reacts to each broker error, according to its source: it throws the named exception, ignores
 * the error (null), or retries until the call times out (`retried`).
 */
interface ClientReactions {
  readonly fetch: ByError<'fetch', string | null>;
  readonly 'commit-offset': ByError<'commit-offset', string>;
  readonly join: ByError<'join', string | null>;
  readonly leave: ByError<'leave', null>;
  readonly produce: ByError<'produce', string>;
}

const clientReactions: ClientReactions = {
  // FetchCollector.handleInitializeErrors. The group error comes from poll's lookup of the committed offset.
  fetch: {
    CORRUPT_MESSAGE: 'KafkaException',
    GROUP_AUTHORIZATION_FAILED: 'GroupAuthorizationException',
    KAFKA_STORAGE_ERROR: 'retried',
    TOPIC_AUTHORIZATION_FAILED: 'TopicAuthorizationException',
    UNKNOWN_SERVER_ERROR: 'retried',
  },
  // ConsumerCoordinator.OffsetCommitResponseHandler
  'commit-offset': {
    COORDINATOR_LOAD_IN_PROGRESS: 'retried',
    COORDINATOR_NOT_AVAILABLE: 'retried',
    FENCED_INSTANCE_ID: 'FencedInstanceIdException',
    GROUP_AUTHORIZATION_FAILED: 'GroupAuthorizationException',
    ILLEGAL_GENERATION: 'CommitFailedException',
    NOT_COORDINATOR: 'retried',
    OFFSET_METADATA_TOO_LARGE: 'OffsetMetadataTooLarge',
    REBALANCE_IN_PROGRESS: 'RebalanceInProgressException',
    REQUEST_TIMED_OUT: 'retried',
    STALE_MEMBER_EPOCH: 'CommitFailedException',
    TOPIC_AUTHORIZATION_FAILED: 'TopicAuthorizationException',
    UNKNOWN_MEMBER_ID: 'CommitFailedException',
    UNKNOWN_SERVER_ERROR: 'KafkaException',
    UNKNOWN_TOPIC_OR_PARTITION: 'retried',
  },
  // AbstractCoordinator.JoinGroupResponseHandler and joinGroupIfNeeded
  join: {
    COORDINATOR_LOAD_IN_PROGRESS: 'retried',
    COORDINATOR_NOT_AVAILABLE: 'retried',
    GROUP_AUTHORIZATION_FAILED: 'GroupAuthorizationException',
    GROUP_MAX_SIZE_REACHED: 'GroupMaxSizeReachedException',
    INVALID_SESSION_TIMEOUT: 'InvalidSessionTimeoutException',
    NOT_COORDINATOR: 'retried',
    UNKNOWN_SERVER_ERROR: 'KafkaException',
  },
  // AbstractCoordinator.LeaveGroupResponseHandler: the client only logs these and considers itself out of the group.
  leave: {
    COORDINATOR_LOAD_IN_PROGRESS: null,
    COORDINATOR_NOT_AVAILABLE: null,
    NOT_COORDINATOR: null,
    UNKNOWN_SERVER_ERROR: null,
  },
  // Sender.completeBatch, canRetry and failBatch
  produce: {
    CLUSTER_AUTHORIZATION_FAILED: 'ClusterAuthorizationException',
    CONCURRENT_TRANSACTIONS: 'retried',
    CORRUPT_MESSAGE: 'retried',
    INVALID_RECORD: 'InvalidRecordException',
    INVALID_TIMESTAMP: 'InvalidTimestampException',
    KAFKA_STORAGE_ERROR: 'retried',
    LEADER_NOT_AVAILABLE: 'retried',
    MESSAGE_TOO_LARGE: 'RecordTooLargeException',
    NOT_ENOUGH_REPLICAS: 'retried',
    NOT_ENOUGH_REPLICAS_AFTER_APPEND: 'retried',
    NOT_LEADER_OR_FOLLOWER: 'retried',
    POLICY_VIOLATION: 'PolicyViolationException',
    RECORD_LIST_TOO_LARGE: 'RecordBatchTooLargeException',
    REQUEST_TIMED_OUT: 'retried',
    TOPIC_AUTHORIZATION_FAILED: 'TopicAuthorizationException',
    UNKNOWN_SERVER_ERROR: 'UnknownServerException',
    UNKNOWN_TOPIC_OR_PARTITION: 'retried',
  },
};

/** The exception for a broker error, or null. Retries throw nothing: a poll that times out just returns no records. */
export function pollException(call: 'fetch' | 'join' | 'leave', code: string): string | null {
  const reaction = findReaction(call, code, 'KafkaException');
  return reaction === 'retried' ? null : reaction;
}

/**
 * The exception of `commitSync`, or the one passed to the callback of `commitAsync`, which never retries (rule C10).
 */
export function commitException(code: string, commit: 'sync' | 'async'): string {
  const reaction = findReaction('commit-offset', code, 'KafkaException') ?? code;
  if (reaction !== 'retried') return reaction;
  return commit === 'async' ? 'RetriableCommitFailedException' : 'TimeoutException';
}

/** The retries that fit in `delivery.timeout.ms` with the default backoff: 100, 200, 400, 800 ms, then 1 s each. */
const retriesBeforeTimeout = 122;

/** The exception passed to a send's callback. If `retries` run out before the timeout, it is the broker's error. */
export function produceException(code: string, retries: number): string {
  const reaction = findReaction('produce', code, exceptionOf(code)) ?? code;
  if (reaction !== 'retried') return reaction;
  return retries < retriesBeforeTimeout ? exceptionOf(code) : 'TimeoutException';
}

/** Whether the producer keeps the record after this error, to send it again. */
export function isRetriedSend(code: string): boolean {
  return code === 'OUT_OF_ORDER_SEQUENCE_NUMBER' || findReaction('produce', code, code) === 'retried';
}

function findReaction(call: keyof ClientReactions, code: string, fallback: string): string | null {
  const reactions: Readonly<Record<string, string | null | undefined>> = clientReactions[call];
  const reaction = reactions[code];
  return reaction === undefined ? fallback : reaction;
}
