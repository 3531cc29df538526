import type { TraceEvent } from '../../trace/event.ts';
import type { AssignmentChanged } from '../../trace/group-event.ts';
import { inSyncBrokers, type ReplicasChanged } from '../../trace/log-event.ts';
import type { TransactionChanged } from '../../trace/transaction-event.ts';
import { storedLimits } from '../limits.ts';

export const markerNames = { committed: 'commit marker', aborted: 'abort marker' } as const;

/** The line of a snapshot about a transaction, a pause, compaction or replicas. Null for any other event. */
export function kafkaEventText(event: TraceEvent): string | null {
  const log = 'partition' in event ? `${event.topic}-${event.partition}` : '';
  switch (event.kind) {
    case 'transaction-changed':
      return `transactional.id ${event.transactionalId}: ${transactionState(event)}`;
    case 'offset-pending':
      return `group ${event.group}: offset ${event.offset} of ${log} waits for the transaction of ${event.transactionalId}`;
    case 'pause-changed': {
      const causeNote = event.cause === 'rebalance' ? ' (a revoked partition loses its pause)' : '';
      return `${event.process}: paused partitions of ${event.topic}: [${event.partitions.join(', ')}]${causeNote}`;
    }
    case 'log-compacted': {
      const shown = event.offsets.slice(0, storedLimits.records);
      const omitted = event.offsets.length - shown.length;
      const noun = event.offsets.length > 1 ? 'offsets' : 'offset';
      return `${log}: compaction removes ${noun} ${shown.join(', ')}${omitted > 0 ? ` ... ${omitted}` : ''}`;
    }
    case 'replicas-changed':
      return event.change === 'progress' ? null : `${log}: ${replicasState(event)}`;
    default:
      return null;
  }
}

/** The line about a cooperative rebalance, or one topic of several. Null if the member keeps all that it has. */
export function partialAssignmentText({
  process,
  topic,
  partitions,
  added,
  removed,
  cause,
}: AssignmentChanged): string | null {
  const names = (numbers: readonly number[]) => partitionNames(topic, numbers);
  if (cause === 'assigned' || cause === 'discovered') {
    const gainedPartitions = added ?? partitions;
    const keptPartitions = partitions.filter((partition) => !gainedPartitions.includes(partition));
    return gainedPartitions.length === 0
      ? null
      : `${process} is given ${names(gainedPartitions)}${keptPartitions.length > 0 ? ` and keeps ${names(keptPartitions)}` : ''}`;
  }
  const releasedPartitions = removed ? names(removed) : `its partitions of ${topic}`;
  const keptNote = partitions.length > 0 ? ` and keeps ${names(partitions)}` : '';
  return `${process} ${cause === 'lost' ? 'has lost' : 'gives up'} ${releasedPartitions}${keptNote}`;
}

/** The line under a log that has replicas. */
export function replicaEnds({ highWatermark, replicas }: ReplicasChanged): string {
  return `high watermark ${highWatermark}; log end ${replicas.map(({ broker, logEnd }) => `${logEnd} on broker ${broker}`).join(', ')}`;
}

function partitionNames(topic: string, partitions: readonly number[]): string {
  return partitions.map((partition) => `${topic}-${partition}`).join(', ');
}

function transactionState({ state, epoch, previous, cause }: TransactionChanged): string {
  if (state === 'ready')
    return `epoch ${epoch}${previous === undefined ? '' : `, which fences the earlier producer of ${previous}`}`;
  if (!cause) return `the transaction is ${state}`;
  return `the coordinator aborts the transaction (${cause === 'timeout' ? 'transaction.timeout.ms' : 'a new producer takes the id'})`;
}

function replicasState(event: ReplicasChanged): string {
  if (event.leader === null) return 'no leader, the partition is offline';
  const elections = { election: 'election, ', 'unclean-election': 'unclean election, ' };
  const election = event.change === 'election' || event.change === 'unclean-election' ? elections[event.change] : '';
  return `${election}leader ${event.leader}, in sync [${inSyncBrokers(event).join(', ')}]`;
}
