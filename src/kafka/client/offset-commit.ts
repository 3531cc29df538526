import type { Instant } from '../../base/time.js';
import type { ErrorCode } from '../errors.js';
import type { MemberIdentity } from '../protocol/heartbeat.js';
import { type BrokerLink, only } from './broker-link.js';

/** A commit of one offset. */
export interface SentCommit {
  readonly partition: number;
  readonly offset: number;
  readonly metadata: string;
  /** The client's identity at the time of sending. */
  readonly member: MemberIdentity;
}

export function sendOffsetCommit(
  link: BrokerLink,
  { group, topic }: { readonly group: string; readonly topic: string },
  { partition, offset, metadata, member }: SentCommit,
  now: Instant,
): ErrorCode {
  const { generationId, memberId, groupInstanceId } = member;
  const partitions = [{ partitionIndex: partition, committedOffset: offset, committedMetadata: metadata }];
  const sender = { groupId: group, generationIdOrMemberEpoch: generationId, memberId, groupInstanceId };
  const { topics } = link.ask('OffsetCommit', { ...sender, topics: [{ name: topic, partitions }] }, now);
  return only(only(topics).partitions).errorCode;
}
