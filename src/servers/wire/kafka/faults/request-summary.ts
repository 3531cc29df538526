import type { LogRecord } from '../../../../common/model/record.ts';
import { specialEpochs } from '../../../kafka/protocol/consumer-group.ts';
import { toLogRecord } from '../../../kafka/protocol/record-text.ts';
import { decodeBatches, flags, splitBatches } from '../codec/batches.ts';
import type { WireRequest } from '../codec/frames.ts';
import type { Draft, ReplyBody } from '../codec/messages.ts';
import type { RequestSummary } from './fault-rule.ts';

export type TopicNames = (topicId: string) => string | null;

/** From this version on, a member's first JoinGroup only asks for its id (KIP-394). */
const memberIdRequiredVersion = 4;
const maxReadBytes = 4 * 1024 * 1024;

/**
 * Summarizes a request for matching against fault rules. Returns null if faults do not apply to it, and for a fetch,
 * which is summarized from its reply.
 */
export function summarizeRequest(request: WireRequest, topicName: TopicNames): RequestSummary | null {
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
    case 'OffsetCommit':
    case 'TxnOffsetCommit': {
      const partitions = request.body.topics.flatMap(({ name, topicId, partitions: commits }) =>
        commits.map(({ partitionIndex: partition, committedOffset: offset }) => ({
          topic: name || (topicName(topicId) ?? ''),
          partition,
          offset,
        })),
      );
      const group = request.body.groupId;
      const operation = request.api === 'OffsetCommit' ? 'commit-offset' : 'send-offsets';
      return partitions.length > 0 ? { operation, clientId, group, partitions } : null;
    }
    case 'JoinGroup': {
      const { groupId: group, memberId, groupInstanceId } = request.body;
      const isNewDynamicMember = memberId === '' && groupInstanceId === null;
      if (isNewDynamicMember && request.version >= memberIdRequiredVersion) return null;
      return { operation: 'join', clientId, group, partitions: [] };
    }
    case 'ConsumerGroupHeartbeat': {
      const { groupId: group, memberEpoch } = request.body;
      if (memberEpoch > specialEpochs.join) return null;
      return { operation: memberEpoch === specialEpochs.join ? 'join' : 'leave', clientId, group, partitions: [] };
    }
    case 'LeaveGroup':
      return { operation: 'leave', clientId, group: request.body.groupId, partitions: [] };
    case 'InitProducerId':
      if (request.body.transactionalId === null) return null;
      return { operation: 'init-transactions', clientId, group: null, partitions: [] };
    case 'EndTxn': {
      const operation = request.body.committed ? 'commit-transaction' : 'abort-transaction';
      return { operation, clientId, group: null, partitions: [] };
    }
    default:
      return null;
  }
}

/** Returns the records of a produce, or none if it is malformed or larger than a fault rule needs to read. */
export async function readProducedRecords(
  request: WireRequest<'Produce'>,
  topicName: TopicNames,
): Promise<LogRecord[]> {
  const records: LogRecord[] = [];
  for (const { name, topicId, partitionData } of request.body.topicData) {
    const topic = name || (topicName(topicId) ?? '');
    for (const { index, records: bytes } of partitionData) {
      const batches = await decodeBatches(bytes ?? new Uint8Array(), maxReadBytes).catch(() => null);
      if (!batches) return [];
      for (const batch of batches)
        for (const record of batch.records) records.push(toLogRecord(topic, index, batch, record));
    }
  }
  return records;
}

/** Summarizes a fetch for matching against fault rules. Returns null if the reply contains no records. */
export function summarizeFetch(
  { clientId }: WireRequest,
  { responses = [] }: Draft<ReplyBody<'Fetch'>>,
  topicName: TopicNames,
): RequestSummary | null {
  const partitions = responses.flatMap(({ topic, topicId = '', partitions: fetched = [] }) =>
    fetched.flatMap(({ partitionIndex: partition = 0, records }) => {
      const offset = records ? lastOffsetIn(records) : null;
      return offset === null ? [] : [{ topic: topic || (topicName(topicId) ?? ''), partition, offset }];
    }),
  );
  return partitions.length > 0 ? { operation: 'fetch', clientId, group: null, partitions } : null;
}

/** Finds the last record offset from the batch headers. Skips transaction markers and batches emptied by compaction. */
function lastOffsetIn(records: Uint8Array): number | null {
  const last = splitBatches(records).findLast(({ attributes, count }) => count > 0 && !(attributes & flags.control));
  return last ? last.baseOffset + last.lastOffsetDelta : null;
}
