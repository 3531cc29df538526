// The consumer loop: fetch, handle, commit the offset. Billing and inventory use it too.

import { fetchNext } from '../fetch-next.ts';
import type { ConsumedRecord, ConsumerPorts, Ports, SqlClient } from '../ports.ts';
import type { WorkResult } from '../program.ts';
import { requireEventId } from '../require-event-id.ts';
import { type Checkpoint, type CheckpointRule, markFetched, markResolved, newCheckpoint } from './checkpoint.ts';
import type { HandlerResult } from './process-once.ts';
import { decodeHistoryEvent, type HistoryEvent, type HistoryRepository } from './repository.ts';

/** The offset commit strategy. */
export interface OffsetCommitStrategy {
  /**
   * Whether the offset is committed after or before the record is handled. `before` is a deliberate bug (at-most-once
   * delivery).
   */
  readonly commitOffset: 'after' | 'before';
  readonly checkpoint: CheckpointRule;
  /** Deliberate bug: commit past records whose outcome is unknown. */
  readonly commitsPastUnknown: boolean;
}

/** The behavior that differs between History consumer variants. See `variants.ts`. */
export interface ConsumerStrategy extends OffsetCommitStrategy {
  /** The outcome of a record that is not a valid event. */
  readonly unreadableOutcome: 'unknown' | 'rejected';
  handle(repository: HistoryRepository, event: HistoryEvent): Promise<HandlerResult>;
  repository(sql: SqlClient): HistoryRepository;
}

/** After an `unknown` outcome, a consumer takes the next record, rereads the same one, or stops until a restart. */
export type OnUnknown = 'continue' | 'seek-back' | 'stop';

export interface ConsumerMemory {
  readonly checkpoints: Record<string, Checkpoint>;
  stopped: boolean;
}

export function newConsumerMemory(): ConsumerMemory {
  return { checkpoints: {}, stopped: false };
}

/** One unit of work of the History consumer. */
export function consumeNextHistoryEvent(
  ports: ConsumerPorts,
  memory: ConsumerMemory,
  strategy: ConsumerStrategy,
  onUnknown: OnUnknown,
): Promise<WorkResult> {
  return consume(ports, memory, strategy, onUnknown, (record) => decodeAndHandle(ports, record, strategy));
}

/**
 * Fetches one record, handles it, and commits its offset according to `strategy`.
 *
 * A failed offset commit is not retried, because the next commit covers it.
 *
 * A rejected record is resolved once the broker acknowledges it in the dead-letter topic. If there is no ack or no such
 * topic, it is treated like an unknown outcome.
 */
export async function consume(
  ports: Pick<Ports, 'consumer' | 'deadLetters' | 'conclude'>,
  memory: ConsumerMemory,
  strategy: OffsetCommitStrategy,
  onUnknown: OnUnknown,
  handleRecord: (record: ConsumedRecord) => Promise<HandlerResult>,
): Promise<WorkResult> {
  if (memory.stopped) return 'stopped';
  const record = await fetchNext(ports);
  if (!record) return 'idle';

  const { topic, partition, offset } = record;
  const topicPartition = `${topic}-${partition}`;
  const checkpoint = memory.checkpoints[topicPartition] ?? newCheckpoint(offset);
  memory.checkpoints[topicPartition] = checkpoint;
  markFetched(checkpoint, offset, record.logStart, record.gapStart);
  if (strategy.commitOffset === 'before') await tryCommitOffset(ports, record, offset + 1);

  const result = await handleRecord(record);
  const outcome = result.outcome === 'rejected' && !ports.deadLetters ? 'unknown' : result.outcome;
  ports.conclude(record, outcome, 'error' in result ? result.error : undefined);
  const isResolved = outcome === 'rejected' ? await tryDeadLetter(ports, record) : outcome !== 'unknown';

  if (isResolved || strategy.commitsPastUnknown) markResolved(checkpoint, offset, strategy.checkpoint);
  if (strategy.commitOffset === 'after' && checkpoint.next > checkpoint.sent) {
    checkpoint.sent = checkpoint.next;
    await tryCommitOffset(ports, record, checkpoint.next);
  }
  if (!isResolved) {
    if (onUnknown === 'seek-back') trySeekBack(ports, record);
    if (onUnknown === 'stop') memory.stopped = true;
  }
  return 'handled';
}

async function decodeAndHandle(
  ports: ConsumerPorts,
  record: ConsumedRecord,
  strategy: ConsumerStrategy,
): Promise<HandlerResult> {
  let event: HistoryEvent;
  try {
    const eventIdPaths = ports.consumer.eventId;
    event = decodeHistoryEvent(record.value, eventIdPaths && requireEventId(record, eventIdPaths));
  } catch (error) {
    return { outcome: strategy.unreadableOutcome, error };
  }
  return strategy.handle(strategy.repository(ports.sql), event);
}

/** Sends a record to the dead-letter topic. Returns whether the broker acknowledged it. */
async function tryDeadLetter(
  { deadLetters }: Pick<Ports, 'deadLetters'>,
  { key, value, headers }: ConsumedRecord,
): Promise<boolean> {
  if (!deadLetters) return false;
  try {
    await deadLetters.send({ topic: deadLetters.topic, partition: null, key, value, headers });
    return true;
  } catch {
    return false;
  }
}

async function tryCommitOffset(ports: Pick<Ports, 'consumer'>, record: ConsumedRecord, offset: number): Promise<void> {
  try {
    await ports.consumer.commitOffset(record.topic, record.partition, offset);
  } catch {
    // The broker may or may not have stored the offset. Either way, the next commit overwrites it.
  }
}

function trySeekBack(ports: Pick<Ports, 'consumer'>, { topic, partition, offset }: ConsumedRecord): void {
  try {
    ports.consumer.seek(topic, partition, offset);
  } catch {
    // The partition was reassigned. Its new owner continues from the committed offset.
  }
}
