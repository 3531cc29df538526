import type { BrokerErrorName } from '../../errors.ts';
import type { Request, Respond } from '../../protocol/api.ts';
import { type FetchedPartition, type FetchPartition, type FetchReply, isolationLevels } from '../../protocol/fetch.ts';
import { lastOffsetOf } from '../../protocol/record-batch.ts';
import type { BrokerState } from '../broker-state.ts';
import type { PartitionLog } from '../partition-log.ts';

/** A requested partition, with its log as resolved when the request arrived. */
interface FetchSource {
  readonly requested: FetchPartition;
  readonly log: PartitionLog | undefined;
}

/** Replies once there are `minBytes` to read or a partition has an error, or else after `maxWaitMs` (rule L6). */
export function fetch(state: BrokerState, { body, now }: Request<'Fetch'>, respond: Respond<'Fetch'>): void {
  const topics = body.topics.map(({ topic, partitions }) => ({
    topic,
    sources: partitions.map((requested) => ({
      requested,
      log: state.topics.partition(topic, requested.partition),
    })),
  }));
  const sources = topics.flatMap((topic) => topic.sources);
  const isCommittedOnly = body.isolationLevel === isolationLevels.read_committed;
  state.replies.wait(
    {
      sender: respond,
      deadline: now + body.maxWaitMs,
      logs: sources.flatMap(({ log }) => log ?? []),
      isReady: () => isReady(sources, body.minBytes, isCommittedOnly),
      respond: (repliedAt) => respond(read(topics, body.maxBytes, isCommittedOnly), repliedAt),
    },
    now,
  );
}

/** Counts bytes without reading a batch (`DelayedFetch.tryComplete`). */
function isReady(sources: readonly FetchSource[], minBytes: number, isCommittedOnly: boolean): boolean {
  let bytes = 0;
  for (const { requested, log } of sources) {
    if (!log || findFetchError(requested, log)) return true;
    bytes += log.readableBytes(requested.fetchOffset, requested.partitionMaxBytes, readLimit(log, isCommittedOnly));
    if (bytes >= minBytes) return true;
  }
  return sources.length === 0;
}

function read(
  topics: readonly { topic: string; sources: readonly FetchSource[] }[],
  maxBytes: number,
  isCommittedOnly: boolean,
): FetchReply {
  let totalBytes = 0;
  const readPartition = ({ requested, log }: FetchSource): FetchedPartition => {
    const { partition: partitionIndex, fetchOffset, partitionMaxBytes } = requested;
    const errorCode = log ? findFetchError(requested, log) : 'UNKNOWN_TOPIC_OR_PARTITION';
    if (!log || errorCode)
      return { partitionIndex, errorCode, highWatermark: -1, lastStableOffset: -1, logStartOffset: -1, records: [] };
    // The first batch is returned regardless of its size; otherwise a large batch would block its consumer.
    const maxPartitionBytes = Math.min(maxBytes - totalBytes, partitionMaxBytes);
    const isFirstBatch = totalBytes === 0;
    const { batches, bytes } = log.read(fetchOffset, maxPartitionBytes, isFirstBatch, readLimit(log, isCommittedOnly));
    totalBytes += bytes;
    const { start: logStartOffset, highWatermark, lastStableOffset } = log;
    const fetched = { partitionIndex, errorCode, highWatermark, lastStableOffset, logStartOffset, records: batches };
    if (!isCommittedOnly) return fetched;
    const lastBatch = batches.at(-1);
    return {
      ...fetched,
      abortedTransactions: lastBatch ? log.transactions.abortedIn(fetchOffset, lastOffsetOf(lastBatch) + 1) : [],
    };
  };
  return { responses: topics.map(({ topic, sources }) => ({ topic, partitions: sources.map(readPartition) })) };
}

function readLimit(log: PartitionLog, isCommittedOnly: boolean): number {
  return isCommittedOnly ? log.lastStableOffset : log.highWatermark;
}

function findFetchError(
  { fetchOffset, currentLeaderEpoch }: FetchPartition,
  log: PartitionLog,
): BrokerErrorName | null {
  if (log.isClosed) return 'UNKNOWN_TOPIC_OR_PARTITION';
  if (log.isOffline) return 'NOT_LEADER_OR_FOLLOWER';
  const isOutOfRange = fetchOffset < log.start || fetchOffset > log.end;
  return log.epochs.validateClientEpoch(currentLeaderEpoch) ?? (isOutOfRange ? 'OFFSET_OUT_OF_RANGE' : null);
}
