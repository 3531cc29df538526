// Decides when a log is compacted, and up to which offset (rule R7, `LogCleanerManager`).

import { earliest, type Instant } from '../../../../common/base/time.ts';
import type { BrokerState } from '../broker-state.ts';
import type { PartitionLog } from '../partition-log.ts';
import { PeriodicCheck } from '../periodic-check.ts';
import { compact } from './compact.ts';

/** A candidate compaction round, which cleans the log up to the end of one dirty segment. */
interface CandidateRound {
  readonly end: number;
  /** When `min.compaction.lag.ms` has passed for all its segments. */
  readonly allowedFrom: Instant;
  /** When the dirty ratio or `max.compaction.lag.ms` triggers this round; null if neither will. */
  readonly dueAt: Instant | null;
}

export function createCleanerCheck({ topics, config, emit }: BrokerState, startedAt: Instant): PeriodicCheck {
  const compactedLogs = () => topics.all().flatMap((topic) => (topic.setup.isCompacted ? topic.logs : []));
  return new PeriodicCheck(
    startedAt,
    config['log.cleaner.backoff.ms'],
    () => earliest(compactedLogs().flatMap((log) => planRounds(log).map(({ dueAt }) => dueAt))),
    (now) => {
      for (const log of compactedLogs()) {
        const round = planRounds(log).findLast(({ allowedFrom }) => allowedFrom <= now);
        if (!round || round.dueAt === null || round.dueAt > now) continue;
        const removed = compact(log, round.end, now);
        if (removed.length > 0)
          emit({ kind: 'log-compacted', topic: log.topic, partition: log.partition, removed }, now);
      }
    },
  );
}

/** Lists the candidate rounds. They exclude the active segment and everything beyond the last stable offset. */
function planRounds(log: PartitionLog): CandidateRound[] {
  if (log.isOffline) return [];
  const { 'min.compaction.lag.ms': minLag, 'max.compaction.lag.ms': maxLag } = log.config;
  const segments = log.segments();
  const firstDirtyOffset = Math.max(log.cleanedUntil, log.start);
  const segmentEnd = (index: number) => segments[index + 1]?.base ?? log.end;
  const closedSegments = segments.slice(0, -1);
  const dirtySegments = closedSegments.filter((_, index) => segmentEnd(index) > firstDirtyOffset);
  const oldestTimestamp = earliest(dirtySegments.map(({ firstTimestamp }) => firstTimestamp));
  const isLagUnlimited = maxLag === Number.MAX_SAFE_INTEGER;
  const overdueAt = oldestTimestamp === null || isLagUnlimited ? null : oldestTimestamp + maxLag + 1;
  const cleanCount = closedSegments.length - dirtySegments.length;
  const cleanBytes = segments.slice(0, cleanCount).reduce((sum, { bytes }) => sum + bytes, 0);
  const { lastStableOffset } = log;
  const rounds: CandidateRound[] = [];
  let allowedFrom = Number.NEGATIVE_INFINITY;
  let dirtyBytes = 0;
  for (const [index, { bytes, largestTimestamp }] of dirtySegments.entries()) {
    const end = segmentEnd(cleanCount + index);
    if (end > lastStableOffset) break;
    if (minLag > 0 && largestTimestamp !== null) allowedFrom = Math.max(allowedFrom, largestTimestamp + minLag);
    dirtyBytes += bytes;
    const isDirtyEnough = dirtyBytes / (cleanBytes + dirtyBytes) > log.config['min.cleanable.dirty.ratio'];
    let dueAt: number | null;
    if (isDirtyEnough) dueAt = allowedFrom;
    else if (overdueAt === null) dueAt = null;
    else dueAt = Math.max(allowedFrom, overdueAt);
    rounds.push({ end, allowedFrom, dueAt });
  }
  return rounds;
}
