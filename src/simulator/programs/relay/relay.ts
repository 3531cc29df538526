import type { Instant } from '../../../common/base/time.ts';
import { type RecordsPerRow, toRecords } from '../../../common/model/outbox-records.ts';
import type { CommittedTransaction, OutboxRow, Ports, QueuedRecord } from '../ports.ts';
import type { WorkResult } from '../program.ts';
import { type GapMemory, rowsBeforeGap } from './gaps.ts';
import { type EventIdSource, toOutboxRows } from './outbox.ts';
import type { PollingStrategy } from './strategies.ts';

/** When the relay marks a row as published. Only `after-ack` is safe. */
export type MarkTiming = 'after-ack' | 'before-send' | 'on-enqueue';

/** With `after-ack`, which ack marks a row that produces several records. Only `last-record` is safe. */
export type MarkAfter = 'last-record' | 'first-record';

export interface RelayConfig {
  /** The polling strategy; null if the relay streams from a replication slot instead. */
  readonly polling: PollingStrategy | null;
  /** The maximum number of rows per poll, or per read from the slot. */
  readonly batch: number;
  /** The pause between polls, in milliseconds. */
  readonly interval: number;
  readonly mark: MarkTiming;
  readonly markAfter: MarkAfter;
  readonly eventId: EventIdSource;
  readonly records: RecordsPerRow;
}

export interface RelayMemory extends GapMemory {
  /** The earliest time of the next poll. */
  nextPoll: Instant;
}

export type RelayPorts = Pick<Ports, 'sql' | 'producer' | 'changes' | 'clock' | 'newId'>;

export function newRelayMemory(): RelayMemory {
  return { nextPoll: 0 };
}

/** One unit of work: publishes one batch in order. After a failure, the next unit retries the unmarked rows. */
export async function relayNextBatch(ports: RelayPorts, memory: RelayMemory, config: RelayConfig): Promise<WorkResult> {
  if (!config.polling) return streamChanges(ports, config);
  await ports.clock.sleepUntil(memory.nextPoll);
  const workResult = await poll(ports, memory, config, config.polling);
  memory.nextPoll = ports.clock.now() + config.interval;
  return workResult;
}

async function poll(
  ports: RelayPorts,
  memory: RelayMemory,
  config: RelayConfig,
  polling: PollingStrategy,
): Promise<WorkResult> {
  const { sql, clock } = ports;
  const { gapTimeout } = polling;
  const queued: QueuedRecord[] = [];
  let publishedCount = 0;
  let waitsForGap = false;
  try {
    if (polling.locksRows) await sql.begin();
    const polledRows = toOutboxRows(await sql.query('poll', polling.poll, [String(config.batch)]));
    const rows = gapTimeout === undefined ? polledRows : rowsBeforeGap(polledRows, memory, clock.now(), gapTimeout);
    waitsForGap = rows.length === 0 && polledRows.length > 0;
    const mark = async (row: OutboxRow) => {
      await sql.query('mark', polling.mark, polling.markParameters(row));
    };
    for (const row of rows) {
      if (!(await publishRow(ports, config, row, mark, queued))) break;
      publishedCount++;
    }
    if (polling.locksRows) {
      if (publishedCount > 0) await sql.commit();
      else await ignoreFailure(() => sql.rollback());
    }
  } catch {
    // A later poll finds the unmarked rows again. Release the row locks, in case the session is still alive.
    if (polling.locksRows) await ignoreFailure(() => sql.rollback());
  }
  for (const record of queued) await ignoreFailure(() => record.deliver());
  // A relay that waits for a gap is not idle: it will send the rows after the gap without any further change.
  return publishedCount > 0 || waitsForGap ? 'handled' : 'idle';
}

/**
 * Sends and marks one row, in the order that the config specifies. Returns false if the send failed and the row is
 * unmarked. The caller must then stop, so that later rows do not overtake it.
 */
async function publishRow(
  ports: RelayPorts,
  { mark: markTiming, markAfter, eventId, records: perRow }: RelayConfig,
  row: OutboxRow,
  mark: (row: OutboxRow) => Promise<void>,
  queued: QueuedRecord[],
): Promise<boolean> {
  const { producer } = ports;
  const publishing = { topic: producer.topic, eventId: producer.eventId, records: perRow };
  const records = toRecords(row, publishing, eventId === 'publish' ? ports.newId : undefined);
  switch (markTiming) {
    case 'after-ack':
    case 'before-send': {
      let acksNeeded: number = records.length;
      if (markTiming === 'before-send') acksNeeded = 0;
      else if (markAfter === 'first-record') acksNeeded = 1;
      for (const record of records.slice(0, acksNeeded)) {
        if (!(await succeeds(() => producer.send(record)))) return false;
      }
      await mark(row);
      for (const record of records.slice(acksNeeded)) await ignoreFailure(() => producer.send(record));
      return true;
    }
    case 'on-enqueue':
      // `enqueue` only buffers the record. If the delivery fails later, the row is already marked.
      for (const record of records) queued.push(producer.enqueue(record));
      await mark(row);
      return true;
  }
}

/** Publishes the next transactions from the replication slot and confirms each as a whole. */
async function streamChanges(ports: RelayPorts, config: RelayConfig): Promise<WorkResult> {
  const { changes } = ports;
  const queued: QueuedRecord[] = [];
  let publishedCount = 0;
  try {
    for (const transaction of await changes.read(config.batch)) {
      if (!(await publishTransaction(ports, config, transaction, queued))) {
        changes.reconnect();
        break;
      }
      publishedCount++;
    }
  } catch {
    changes.reconnect();
  }
  for (const record of queued) await ignoreFailure(() => record.deliver());
  return publishedCount > 0 ? 'handled' : 'idle';
}

/** Like `publishRow`, but confirms the position instead of marking rows. Returns false if it stays unconfirmed. */
async function publishTransaction(
  ports: RelayPorts,
  config: RelayConfig,
  { position, rows }: CommittedTransaction,
  queued: QueuedRecord[],
): Promise<boolean> {
  const confirm = () => ports.changes.confirm(position);
  const confirmsFirst = config.mark === 'before-send' || rows.length === 0;
  if (confirmsFirst) await confirm();
  for (const [index, row] of rows.entries()) {
    // The position covers the whole transaction, so it stands in for the mark of the last row only.
    const confirmsAfterRow = !confirmsFirst && index === rows.length - 1;
    const skipMark = async () => {};
    const isPublished = confirmsAfterRow
      ? await publishRow(ports, config, row, confirm, queued)
      : await publishRow(ports, { ...config, markAfter: 'last-record' }, row, skipMark, queued);
    if (!isPublished) return false;
  }
  return true;
}

async function succeeds(action: () => Promise<void>): Promise<boolean> {
  try {
    await action();
    return true;
  } catch {
    return false;
  }
}

async function ignoreFailure(action: () => Promise<void>): Promise<void> {
  await succeeds(action);
}
