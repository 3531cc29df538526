import type { Instant } from '../../base/time.js';
import type { CommittedTransaction, OutboxRow, Ports, QueuedRecord } from '../ports.js';
import type { UnitEnd } from '../program.js';
import { type EventIdSource, rowsOf, toRecord } from './outbox.js';
import type { PollingStrategy } from './strategies.js';

/** When the relay marks a row as published. Only `after-ack` is safe. */
export type MarkTiming = 'after-ack' | 'before-send' | 'on-enqueue';

export interface RelayDesign {
  /** Null if the relay streams from a replication slot instead. */
  readonly polling: PollingStrategy | null;
  /** The maximum number of rows per poll, or per read from the slot. */
  readonly batch: number;
  /** The pause between polls, in milliseconds. */
  readonly interval: number;
  readonly mark: MarkTiming;
  readonly eventId: EventIdSource;
}

export interface RelayMemory {
  /** The earliest time of the next poll. */
  nextPoll: Instant;
}

export type RelayPorts = Pick<Ports, 'sql' | 'producer' | 'changes' | 'clock' | 'newId'>;

export function newRelayMemory(): RelayMemory {
  return { nextPoll: 0 };
}

/** One unit of work: publishes one batch in order. After a failure, the next unit retries the unmarked rows. */
export async function relayOnce(ports: RelayPorts, memory: RelayMemory, design: RelayDesign): Promise<UnitEnd> {
  if (!design.polling) return streamChanges(ports, design);
  await ports.clock.sleepUntil(memory.nextPoll);
  const end = await poll(ports, design, design.polling);
  memory.nextPoll = ports.clock.now() + design.interval;
  return end;
}

async function poll(ports: RelayPorts, design: RelayDesign, polling: PollingStrategy): Promise<UnitEnd> {
  const { sql } = ports;
  const queued: QueuedRecord[] = [];
  let published = 0;
  try {
    if (polling.locksRows) await sql.begin();
    const rows = rowsOf(await sql.query('poll', polling.poll, [String(design.batch)]));
    const mark = async (row: OutboxRow) => void (await sql.query('mark', polling.mark, polling.markParameters(row)));
    for (const row of rows) {
      if (!(await publishRow(ports, design, row, mark, queued))) break;
      published++;
    }
    if (polling.locksRows) await (published > 0 ? sql.commit() : ignoreFailure(() => sql.rollback()));
  } catch {
    // A later poll finds the unmarked rows again. Release the row locks, in case the session is still alive.
    if (polling.locksRows) await ignoreFailure(() => sql.rollback());
  }
  for (const record of queued) await ignoreFailure(() => record.deliver());
  return published > 0 ? 'handled' : 'idle';
}

/**
 * Sends and marks one row, in the order that the design specifies. Returns false if the send failed and the row is
 * unmarked. The caller must then stop, so that later rows do not overtake it.
 */
async function publishRow(
  ports: RelayPorts,
  { mark: markTiming, eventId }: RelayDesign,
  row: OutboxRow,
  mark: (row: OutboxRow) => Promise<void>,
  queued: QueuedRecord[],
): Promise<boolean> {
  const { producer } = ports;
  const record = toRecord(row, producer.topic, eventId, ports.newId);
  switch (markTiming) {
    case 'after-ack':
      if (!(await succeeds(() => producer.send(record)))) return false;
      await mark(row);
      return true;
    case 'before-send':
      await mark(row);
      await ignoreFailure(() => producer.send(record));
      return true;
    case 'on-enqueue':
      // `enqueue` only buffers the record. If the delivery fails later, the row is already marked.
      queued.push(producer.enqueue(record));
      await mark(row);
      return true;
  }
}

/** Publishes the next transactions from the replication slot and confirms each as a whole. */
async function streamChanges(ports: RelayPorts, design: RelayDesign): Promise<UnitEnd> {
  const { changes } = ports;
  const queued: QueuedRecord[] = [];
  let published = 0;
  try {
    for (const transaction of await changes.read(design.batch)) {
      if (!(await publishTransaction(ports, design, transaction, queued))) {
        changes.reconnect();
        break;
      }
      published++;
    }
  } catch {
    changes.reconnect();
  }
  for (const record of queued) await ignoreFailure(() => record.deliver());
  return published > 0 ? 'handled' : 'idle';
}

/** Like `publishRow`, but confirms the position instead of marking rows. Returns false if it stays unconfirmed. */
async function publishTransaction(
  ports: RelayPorts,
  { mark, eventId }: RelayDesign,
  { position, rows }: CommittedTransaction,
  queued: QueuedRecord[],
): Promise<boolean> {
  const { producer, changes } = ports;
  if (mark === 'before-send') await changes.confirm(position);
  for (const row of rows) {
    const record = toRecord(row, producer.topic, eventId, ports.newId);
    if (mark === 'on-enqueue') queued.push(producer.enqueue(record));
    else if (!(await succeeds(() => producer.send(record))) && mark === 'after-ack') return false;
  }
  if (mark !== 'before-send') await changes.confirm(position);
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
