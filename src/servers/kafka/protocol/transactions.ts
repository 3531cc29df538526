// The requests of a transactional producer, except InitProducerId and Produce.
//
// There are two protocols, selected by each request's version. In the older one, the producer registers every partition
// and group before writing to it. In transaction version 2 (KIP-890), Produce and TxnOffsetCommit register them
// implicitly, and every EndTxn bumps the epoch.

import type { ErrorCode } from '../errors.ts';
import type { ByTopic } from './by-topic.ts';
import type { MemberIdentity } from './heartbeat.ts';
import type { OffsetCommitRequest } from './offset-commit.ts';

const firstVersionsOfV2 = { Produce: 12, TxnOffsetCommit: 5, EndTxn: 5 } as const;

export function usesTransactionV2(request: { api: keyof typeof firstVersionsOfV2; apiVersion?: number }): boolean {
  return request.apiVersion === undefined || request.apiVersion >= firstVersionsOfV2[request.api];
}

export type TransactionOutcome = 'commit' | 'abort';

export interface TransactionalProducer {
  readonly transactionalId: string;
  readonly producerId: number;
  readonly producerEpoch: number;
}

export interface AddPartitionsToTxnRequest extends TransactionalProducer {
  readonly topics: readonly { readonly name: string; readonly partitions: readonly number[] }[];
}

export interface AddPartitionsToTxnReply {
  readonly topics: ByTopic<{ readonly errorCode: ErrorCode }>;
}

export interface AddOffsetsToTxnRequest extends TransactionalProducer {
  readonly groupId: string;
}

export interface AddOffsetsToTxnReply {
  readonly errorCode: ErrorCode;
}

/** With `noMember` as its identity, the group does not check the sender. */
export interface TxnOffsetCommitRequest extends TransactionalProducer, MemberIdentity {
  readonly groupId: string;
  readonly topics: OffsetCommitRequest['topics'];
}

export interface TxnOffsetCommitReply {
  readonly topics: ByTopic<{ readonly errorCode: ErrorCode }>;
}

export interface EndTxnRequest extends TransactionalProducer {
  readonly committed: boolean;
}

/** In transaction version 2, the producer continues with this id and epoch. Both are -1 after an error. */
export interface EndTxnReply {
  readonly errorCode: ErrorCode;
  readonly producerId: number;
  readonly producerEpoch: number;
}
