import type { WireRequest } from '../codec/frames.js';
import type { Draft, ReplyBody } from '../codec/messages.js';
import type { RequestMeaning } from './fault-rule.js';

export type TopicNames = (topicId: string) => string | null;

/** From this version on, a member's first JoinGroup only asks for its id (KIP-394). */
const asksForMemberId = 4;

/** Null for a request that takes no fault, and for a fetch, whose meaning is in its reply. */
export function meaningOf(request: WireRequest, topicName: TopicNames): RequestMeaning | null {
  const { clientId } = request;
  switch (request.api) {
    case 'Produce': {
      const partitions = request.body.topicData.flatMap(({ name, topicId, partitionData }) =>
        partitionData.map(({ index }) => ({
          topic: name || (topicName(topicId) ?? ''),
          partition: index,
          offset: null,
        })),
      );
      return partitions.length > 0 ? { operation: 'produce', clientId, group: null, partitions } : null;
    }
    case 'OffsetCommit': {
      const partitions = request.body.topics.flatMap(({ name, topicId, partitions: commits }) =>
        commits.map(({ partitionIndex: partition, committedOffset: offset }) => ({
          topic: name || (topicName(topicId) ?? ''),
          partition,
          offset,
        })),
      );
      const group = request.body.groupId;
      return partitions.length > 0 ? { operation: 'commit-offset', clientId, group, partitions } : null;
    }
    case 'JoinGroup': {
      const { groupId: group, memberId, groupInstanceId } = request.body;
      if (request.version >= asksForMemberId && memberId === '' && groupInstanceId === null) return null;
      return { operation: 'join', clientId, group, partitions: [] };
    }
    case 'LeaveGroup':
      return { operation: 'leave', clientId, group: request.body.groupId, partitions: [] };
    default:
      return null;
  }
}

/** Null if the reply brings no record. */
export function meaningOfFetch(
  { clientId }: WireRequest,
  { responses = [] }: Draft<ReplyBody<'Fetch'>>,
  topicName: TopicNames,
): RequestMeaning | null {
  const partitions = responses.flatMap(({ topic, topicId = '', partitions: fetched = [] }) =>
    fetched.flatMap(({ partitionIndex: partition = 0, records }) => {
      const offset = records ? lastOffsetIn(records) : null;
      return offset === null ? [] : [{ topic: topic || (topicName(topicId) ?? ''), partition, offset }];
    }),
  );
  return partitions.length > 0 ? { operation: 'fetch', clientId, group: null, partitions } : null;
}

/** Where a batch has its fields. Its length does not count the bytes up to `counted`. */
const batchLayout = { length: 8, counted: 12, lastOffsetDelta: 23, header: 61 };

/** Reads only the headers. A real broker may end a reply with a part of a batch, which clients ignore. */
function lastOffsetIn(records: Uint8Array): number | null {
  const view = new DataView(records.buffer, records.byteOffset, records.byteLength);
  let last: number | null = null;
  for (let at = 0; at + batchLayout.header <= records.length; ) {
    const size = batchLayout.counted + view.getInt32(at + batchLayout.length);
    if (size < batchLayout.header || at + size > records.length) break;
    last = Number(view.getBigInt64(at)) + view.getInt32(at + batchLayout.lastOffsetDelta);
    at += size;
  }
  return last;
}
