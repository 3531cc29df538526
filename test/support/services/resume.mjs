// Two consumer groups in a row: node resume.mjs ledger MODE..., and node resume.mjs receipts MODE...
// The ledger is correct. In the mode starts-last, it waits until the receipts consumer has joined its group.
// The modes of the receipts consumer are:
// - seeks-to-end: starts at the newest offset, whatever its group has committed;
// - auto-commit: turns that option on, with which kafkajs also commits the offset of a seek;
// - own-offsets: seeks to the offset that it stored with its last receipt;
// - never-commits: commits no offset, like a cache;
// - prints: writes its receipts to the log instead of the database.

import { setTimeout as sleep } from 'node:timers/promises';
import { pool, transaction } from './database.mjs';
import { connectProducer, kafka, publish, retry } from './kafka.mjs';
import { retrying } from './loops.mjs';

const [role, ...modes] = process.argv.slice(2);
const topic = role === 'ledger' ? 'in' : 'booked';

async function book({ id, account, amount }) {
  await transaction(async (db) => {
    const { rowCount } = await db.query('INSERT INTO inbox VALUES ($1) ON CONFLICT DO NOTHING', [id]);
    if (rowCount === 1) await db.query('UPDATE accounts SET balance = balance + $2 WHERE name = $1', [account, amount]);
  });
  await publish('booked', account, { id, amount });
}

async function issueReceipt({ id, amount }, offset) {
  if (modes.includes('prints')) return console.log('receipt', id, amount);
  await transaction(async (db) => {
    await db.query('INSERT INTO receipts VALUES ($1, $2) ON CONFLICT DO NOTHING', [id, amount]);
    if (modes.includes('own-offsets')) await db.query('UPDATE consumer_offsets SET next_offset = $1', [offset + 1]);
  });
}

async function findStartOffset() {
  if (modes.includes('own-offsets'))
    return (await pool.query('SELECT next_offset::text FROM consumer_offsets')).rows[0].next_offset;
  if (!modes.includes('seeks-to-end')) return null;
  const admin = kafka.admin();
  await admin.connect();
  return (await admin.fetchTopicOffsets(topic))[0].high;
}

async function commit(offset) {
  if (modes.includes('never-commits')) return;
  // A commit fails during a rebalance, and the record is then delivered again.
  await consumer.commitOffsets([{ topic, partition: 0, offset: String(offset) }]).catch(console.error);
}

async function waitForGroup(group) {
  const admin = kafka.admin();
  await admin.connect();
  while ((await admin.describeGroups([group])).groups[0].state !== 'Stable') await sleep(20);
}

await pool.query('SELECT 1');
await connectProducer();
if (modes.includes('starts-last')) await waitForGroup('receipts');
const startOffset = await findStartOffset();
const consumer = kafka.consumer({ groupId: role, maxWaitTimeInMs: 100, retry });
await consumer.connect();
await consumer.subscribe({ topic, fromBeginning: true });
if (startOffset !== null)
  consumer.on(consumer.events.GROUP_JOIN, () => consumer.seek({ topic, partition: 0, offset: startOffset }));
const handle = role === 'ledger' ? book : issueReceipt;
await consumer.run({
  autoCommit: modes.includes('auto-commit'),
  async eachMessage({ message }) {
    await retrying(() => handle(JSON.parse(message.value), Number(message.offset)));
    await commit(Number(message.offset) + 1);
  },
});
// This gives the group a committed offset before its first record.
if (startOffset === '0') await commit(0);
