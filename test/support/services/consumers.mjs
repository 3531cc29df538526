import { existsSync, writeFileSync } from 'node:fs';
import { setTimeout as sleep } from 'node:timers/promises';
import { createTables, pool, transaction } from './database.mjs';
import { connectProducer, kafka, publish, retry } from './kafka.mjs';
import { enqueue, queueTable, startWorkers } from './lease.mjs';
import { logError, retrying } from './loops.mjs';
import {
  chargeAndReserve,
  inboxTable,
  insertAndReserve,
  isInInbox,
  markAndReserve,
  reserve,
  reserveOnce,
  stockTable,
} from './stock.mjs';

const UNIQUE_VIOLATION = '23505';
const seen = new Set();
let pause;

/** Repeats `work` until it succeeds, and only then commits the offset. */
function commitAfter(work) {
  return async (event, commit) => {
    await retrying(() => work(event));
    await commit();
  };
}

/** After its first error it pauses beyond the session timeout. kafkajs sends no heartbeat inside a handler. */
async function reserveWithPause(event) {
  try {
    await reserveOnce(event);
  } catch (error) {
    pause ??= sleep(6500);
    await pause;
    throw error;
  }
}

/** Each mode handles an event, and calls `commit` to commit its offset. */
export const consumers = {
  // Right.
  right: { handle: commitAfter(reserveOnce) },
  'retry-after-pause': { handle: commitAfter(reserveWithPause) },
  lease: { handle: commitAfter(enqueue), tables: [stockTable, queueTable], start: startWorkers },
  'notes-starts': {
    handle: commitAfter(reserveOnce),
    tables: [stockTable, inboxTable, 'nodes (started_at timestamptz DEFAULT now())'],
    start: () => pool.query('INSERT INTO nodes DEFAULT VALUES'),
  },
  // Its start waits for the transactions of any other copy, as a migration does.
  migrates: { handle: commitAfter(reserveOnce), start: () => transaction((db) => db.query('LOCK stock')) },
  // Once the file SLOW_FILE exists, the event e1 takes SLOW_MILLISECONDS.
  'slows-down': {
    handle: commitAfter(async (event) => {
      if (event.id === 'e1' && existsSync(process.env.SLOW_FILE)) await sleep(Number(process.env.SLOW_MILLISECONDS));
      await reserveOnce(event);
    }),
  },
  // Calls PAYMENTS_URL.
  'call-with-key': { handle: commitAfter((event) => chargeAndReserve(event, { 'idempotency-key': event.id })) },

  // Doubles.
  'no-inbox': { handle: commitAfter((event) => reserve(pool, event)), tables: [stockTable] },
  // Its inbox is a set in its memory.
  remembers: {
    tables: [stockTable],
    handle: commitAfter((event) => (seen.has(event.id) ? null : reserve(pool, event).then(() => seen.add(event.id)))),
  },
  'call-without-key': { handle: commitAfter((event) => chargeAndReserve(event, {})) },
  'select-then-insert': {
    tables: [stockTable, 'inbox (event_id text NOT NULL)'],
    handle: commitAfter((event) =>
      transaction(async (db) => {
        if (!(await isInInbox(db, event))) await insertAndReserve(db, event);
      }),
    ),
  },

  // Loses.
  'two-transactions': { handle: commitAfter((event) => markAndReserve(pool, event)) },
  latest: { handle: commitAfter(reserveOnce), fromBeginning: false },
  'commit-first': {
    async handle(event, commit) {
      await commit();
      await retrying(() => reserveOnce(event));
    },
  },
  swallow: { handle: (event, commit) => reserveOnce(event).catch(logError).then(commit) },
  // The commit for the next record passes the failed one.
  skip: { handle: (event, commit) => reserveOnce(event).then(commit, logError) },
  drop: {
    handle: (event, commit) =>
      retrying(() => reserveOnce(event), 10)
        .catch(() => console.error(`dropped ${event.id}`))
        .then(commit),
  },
  'drop-after-pause': { handle: (event, commit) => retrying(() => reserveWithPause(event), 10).then(commit, commit) },
  // Each failed attempt leaves a file, by which a test can hold up its clock.
  'drop-aloud': {
    handle: (event, commit) =>
      retrying(async () => {
        try {
          await reserveOnce(event);
        } catch (error) {
          writeFileSync(process.env.FAILED_FILE, '');
          await sleep(200);
          throw error;
        }
      }, 10).then(commit, commit),
  },

  // Parks.
  'dead-letter': {
    start: connectProducer,
    handle: (event, commit) =>
      retrying(() => reserveOnce(event), 10)
        .catch(() => retrying(() => publish('orders.dlq', event.product, event)))
        .then(commit),
  },

  // Gets stuck.
  'crash-on-duplicate': {
    handle: commitAfter((event) =>
      transaction((db) => insertAndReserve(db, event)).catch((error) => {
        if (error.code === UNIQUE_VIOLATION) crash(error);
        throw error;
      }),
    ),
  },
};

export async function consume({ handle, tables = [stockTable, inboxTable], fromBeginning = true, start }, period) {
  await createTables(tables);
  await start?.(period);
  const consumer = kafka.consumer({
    groupId: 'stock',
    // The shortest session that a broker allows by default.
    sessionTimeout: 6000,
    heartbeatInterval: 100,
    maxWaitTimeInMs: 50,
    retry,
  });
  consumer.on(consumer.events.CRASH, ({ payload }) => payload.restart || crash(payload.error));
  await consumer.connect();
  await consumer.subscribe({ topic: 'orders', fromBeginning });
  await consumer.run({
    autoCommit: false,
    eachMessage: ({ topic, partition, message }) =>
      handle(JSON.parse(message.value), () =>
        consumer.commitOffsets([{ topic, partition, offset: String(Number(message.offset) + 1) }]),
      ),
  });
}

function crash(error) {
  logError(error);
  process.exit(1);
}
