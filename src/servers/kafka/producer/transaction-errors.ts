// How the Java client 4.4 reacts to the errors of a transaction, according to `TransactionManager` (rule X8).

import { isRetriedSend } from '../client/exceptions.ts';
import { exceptionOf } from '../errors.ts';

export type TransactionCallName = 'init-transactions' | 'send-offsets' | 'commit-transaction' | 'abort-transaction';

/** The state that an error leaves the producer in, and the exception of the call. */
export interface TransactionFailure {
  readonly state: 'uninitialized' | 'abortable-error' | 'fatal-error';
  readonly exception: string;
}

const retriedErrors = [
  'CONCURRENT_TRANSACTIONS',
  'COORDINATOR_LOAD_IN_PROGRESS',
  'COORDINATOR_NOT_AVAILABLE',
  'NOT_COORDINATOR',
  'REQUEST_TIMED_OUT',
  'UNKNOWN_TOPIC_OR_PARTITION',
];

const fatal = (exception: string): TransactionFailure => ({ state: 'fatal-error', exception });
const abortable = (exception: string): TransactionFailure => ({ state: 'abortable-error', exception });

type Failures = Readonly<Record<string, TransactionFailure>>;

const commonFailures: Failures = {
  INVALID_PRODUCER_EPOCH: fatal('ProducerFencedException'),
  PRODUCER_FENCED: fatal('ProducerFencedException'),
  TRANSACTIONAL_ID_AUTHORIZATION_FAILED: fatal('TransactionalIdAuthorizationException'),
};

const endTxnFailures: Failures = {
  INVALID_PRODUCER_ID_MAPPING: fatal('InvalidPidMappingException'),
  INVALID_TXN_STATE: fatal('InvalidTxnStateException'),
};

const failuresByCall: Readonly<Record<TransactionCallName, Failures>> = {
  'init-transactions': {
    CLUSTER_AUTHORIZATION_FAILED: { state: 'uninitialized', exception: 'ClusterAuthorizationException' },
    TRANSACTIONAL_ID_AUTHORIZATION_FAILED: {
      state: 'uninitialized',
      exception: 'TransactionalIdAuthorizationException',
    },
  },
  'send-offsets': {
    FENCED_INSTANCE_ID: abortable('FencedInstanceIdException'),
    GROUP_AUTHORIZATION_FAILED: abortable('GroupAuthorizationException'),
    GROUP_ID_NOT_FOUND: abortable('CommitFailedException'),
    ILLEGAL_GENERATION: abortable('CommitFailedException'),
    STALE_MEMBER_EPOCH: abortable('CommitFailedException'),
    TRANSACTION_ABORTABLE: abortable('TransactionAbortableException'),
    UNKNOWN_MEMBER_ID: abortable('CommitFailedException'),
  },
  'commit-transaction': { ...endTxnFailures, TRANSACTION_ABORTABLE: abortable('TransactionAbortableException') },
  'abort-transaction': endTxnFailures,
};

/**
 * Returns the effect of a broker error on a transactional call, or null if the client retries until the call times out.
 */
export function classifyCallError(call: TransactionCallName, code: string): TransactionFailure | null {
  if (retriedErrors.includes(code)) return null;
  const knownFailure = failuresByCall[call][code] ?? commonFailures[code];
  return knownFailure ?? fatal('KafkaException');
}

const fatalRecordErrors = [
  'CLUSTER_AUTHORIZATION_FAILED',
  'INVALID_PRODUCER_ID_MAPPING',
  'PRODUCER_FENCED',
  'TRANSACTIONAL_ID_AUTHORIZATION_FAILED',
];

/** Returns the effect of a permanently failed record on its transaction. */
export function classifyRecordError(code: string): TransactionFailure {
  if (fatalRecordErrors.includes(code)) return fatal(exceptionOf(code));
  const isWrapped = isRetriedSend(code) || code === 'INVALID_TXN_STATE';
  return abortable(isWrapped ? 'TransactionAbortableException' : exceptionOf(code));
}
