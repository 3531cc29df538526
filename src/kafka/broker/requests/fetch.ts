import type { BrokerErrorName } from '../../errors.js';
import type { Request, Respond } from '../../protocol/api.js';
import type { FetchedPartition, FetchPartition, FetchReply } from '../../protocol/fetch.js';
import type { BrokerState } from '../broker-state.js';
import type { PartitionLog } from '../partition-log.js';

/** A partition of the request, with the log that it named when the request came. */
interface Source {
  readonly asked: FetchPartition;
  readonly log: PartitionLog | undefined;
}

/** Replies once there are `minBytes` to read or a partition has an error, or else after `maxWaitMs` (rule L6). */
export function fetch(state: BrokerState, { body, now }: Request<'Fetch'>, respond: Respond<'Fetch'>): void {
  const topics = body.topics.map(({ topic, partitions }) => ({
    topic,
    sources: partitions.map((asked) => ({ asked, log: state.topics.partition(topic, asked.partition) })),
  }));
  const sources = topics.flatMap((each) => each.sources);
  state.replies.wait(
    {
      sender: respond,
      deadline: now + body.maxWaitMs,
      logs: sources.flatMap(({ log }) => log ?? []),
      isReady: () => isReady(sources, body.minBytes),
      respond: (at) => respond(read(topics, body.maxBytes), at),
    },
    now,
  );
}

/** Counts bytes without reading a batch (`DelayedFetch.tryComplete`). */
function isReady(sources: readonly Source[], minBytes: number): boolean {
  let bytes = 0;
  for (const { asked, log } of sources) {
    if (!log || errorOf(asked, log)) return true;
    bytes += log.readableBytes(asked.fetchOffset, asked.partitionMaxBytes);
    if (bytes >= minBytes) return true;
  }
  return sources.length === 0;
}

function read(topics: readonly { topic: string; sources: readonly Source[] }[], maxBytes: number): FetchReply {
  let total = 0;
  const readPartition = ({ asked, log }: Source): FetchedPartition => {
    const { partition: partitionIndex, fetchOffset, partitionMaxBytes } = asked;
    const errorCode = log ? errorOf(asked, log) : 'UNKNOWN_TOPIC_OR_PARTITION';
    if (!log || errorCode)
      return { partitionIndex, errorCode, highWatermark: -1, lastStableOffset: -1, logStartOffset: -1, records: [] };
    // The first batch of a reply always fits, or a large one would block its consumer.
    const { batches, bytes } = log.read(fetchOffset, Math.min(maxBytes - total, partitionMaxBytes), total === 0);
    total += bytes;
    const { start: logStartOffset, highWatermark } = log;
    return {
      partitionIndex,
      errorCode,
      highWatermark,
      lastStableOffset: highWatermark,
      logStartOffset,
      records: batches,
    };
  };
  return { responses: topics.map(({ topic, sources }) => ({ topic, partitions: sources.map(readPartition) })) };
}

function errorOf({ fetchOffset, currentLeaderEpoch }: FetchPartition, log: PartitionLog): BrokerErrorName | null {
  if (log.isClosed) return 'UNKNOWN_TOPIC_OR_PARTITION';
  const isOutOfRange = fetchOffset < log.start || fetchOffset > log.end;
  return log.epochs.errorFor(currentLeaderEpoch) ?? (isOutOfRange ? 'OFFSET_OUT_OF_RANGE' : null);
}
