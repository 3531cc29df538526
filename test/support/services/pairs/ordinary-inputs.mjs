import { pool, transaction } from '../database.mjs';
import { kafka, publish, sendRecord } from '../kafka.mjs';
import { every, logError, retrying } from '../loops.mjs';

const book = ({ id, account, amount }) =>
  transaction(async (db) => {
    const { rowCount } = await db.query('INSERT INTO inbox VALUES ($1) ON CONFLICT DO NOTHING', [id]);
    if (rowCount) await db.query('UPDATE accounts SET balance = balance + $2 WHERE name = $1', [account, amount]);
  });
const park = (value) => pool.query('INSERT INTO dead_letters VALUES ($1) ON CONFLICT DO NOTHING', [String(value)]);

/** Leaves a failed record uncommitted, and goes on with the next. */
const skipping = (accepts) => ({
  async record({ value }, commit) {
    const payment = JSON.parse(value);
    if (!accepts(payment) || (await book(payment).then(() => true, logError))) await commit();
  },
});

/** Sends the whole outbox in one request. */
function batchRelay(toMessage) {
  const producer = kafka.producer();
  const relay = async () => {
    const { rows } = await pool.query('SELECT * FROM outbox WHERE sent_at IS NULL ORDER BY id');
    if (rows.length === 0) return;
    await producer.connect();
    await producer.send({ topic: 'out', messages: rows.map(toMessage) });
    await pool.query('UPDATE outbox SET sent_at = now() WHERE id = ANY($1)', [rows.map(({ id }) => id)]);
  };
  return {
    request: (payment) => pool.query('INSERT INTO outbox (payload) VALUES ($1)', [payment]).then(() => 201),
    relay: () => every(50, relay),
  };
}

/** Publishes each price without a key, and keeps a view of the prices from those events. */
function pricing({ toRecord = () => ({}), guard = '' }) {
  const upsert = (table, condition) => `INSERT INTO ${table} VALUES ($1, $2, $3)
    ON CONFLICT (account) DO UPDATE SET event_id = $2, amount = $3 ${condition}`;
  return {
    async request({ id, account, amount }) {
      await pool.query(upsert('prices', ''), [account, id, amount]);
      await sendRecord('in', { value: JSON.stringify({ id, account, amount }), ...toRecord(account) });
      return 201;
    },
    async record({ value }, commit) {
      const { id, account, amount } = JSON.parse(value);
      await retrying(() => pool.query(upsert('shown_prices', guard), [account, id, amount]));
      await commit();
    },
  };
}

/** Services whose bugs show with inputs that were not chosen for them. Each takes whether it is the fixed version. */
export const ordinaryInputs = {
  'skips-one': () => skipping(() => true),
  'skips-known-id': () => skipping(({ id }) => id === 'e1'),
  // The failed record is retried, but every later one is dropped.
  'stays-degraded'(isFixed) {
    let isDegraded = false;
    const bookOrDegrade = (payment) =>
      book(payment).catch((error) => {
        isDegraded = !isFixed;
        throw error;
      });
    return {
      async record({ value }, commit) {
        if (!isDegraded) await retrying(() => bookOrDegrade(JSON.parse(value)));
        await commit();
      },
    };
  },
  // Two transactions take their outbox ids in one order, and the row's lock in the other.
  'late-lock': (isFixed) => ({
    request: ({ id, account, amount }) =>
      transaction(async (db) => {
        if (isFixed) await db.query('SELECT pg_advisory_xact_lock(7)');
        await db.query('INSERT INTO outbox (payload) VALUES ($1)', [{ id, account, amount }]);
        await db.query(
          'INSERT INTO prices VALUES ($1, $2, $3) ON CONFLICT (account) DO UPDATE SET event_id = $2, amount = $3',
          [account, id, amount],
        );
        return 201;
      }),
    relay: () =>
      every(50, () =>
        transaction(async (db) => {
          const { rows } = await db.query('SELECT * FROM outbox WHERE sent_at IS NULL ORDER BY id FOR UPDATE');
          for (const { id, payload } of rows) {
            await publish('in', payload.account, { ...payload, seq: Number(id) });
            await db.query('UPDATE outbox SET sent_at = now() WHERE id = $1', [id]);
          }
        }),
      ),
    async record({ value }, commit) {
      const { id, account, amount, seq } = JSON.parse(value);
      const upsert = `INSERT INTO shown_prices VALUES ($1, $2, $3, $4)
        ON CONFLICT (account) DO UPDATE SET event_id = $2, amount = $3, seq = $4 WHERE shown_prices.seq < $4`;
      await retrying(() => pool.query(upsert, [account, id, amount, seq]));
      await commit();
    },
  }),
  // Commits the offset of whichever record finishes first. A call that times out is retried, which would hide that.
  'impatient-pool': (isFixed) => ({
    async record({ value }, commit) {
      const payment = JSON.parse(value);
      const charge = () =>
        fetch(`${process.env.PAYMENTS_URL}/charges`, {
          method: 'POST',
          headers: { 'idempotency-key': payment.id },
          body: value,
          signal: AbortSignal.timeout(2500),
        });
      const done = retrying(() => charge().then(() => book(payment))).then(commit);
      if (isFixed) await done;
      else done.catch(logError);
    },
  }),
  'no-key': (isFixed) => pricing({ guard: isFixed ? 'WHERE shown_prices.event_id < $2' : '' }),
  'own-partitioner': () => pricing({ toRecord: () => ({ partition: 0 }) }),
  // One bad record fails its whole batch, forever.
  'whole-batch': (isFixed) => ({
    async batch(messages) {
      const groups = isFixed ? messages.map((message) => [message]) : [messages];
      for (const group of groups)
        await retrying(async () => {
          for (const payment of group.map(({ value }) => JSON.parse(value))) await book(payment);
        });
    },
  }),
  'sends-together': () => batchRelay(({ payload }) => ({ key: payload.account, value: JSON.stringify(payload) })),
  // A retry differs from the first attempt by more than an id or a time.
  'marks-retries'() {
    const attempted = new Set();
    return batchRelay(({ id, payload }) => {
      const value = JSON.stringify(payload, null, attempted.has(id) ? 1 : 0);
      attempted.add(id);
      return { key: payload.account, value };
    });
  },
  // Like a client that delivers a transaction's marker as a record.
  'reads-markers': (isFixed) => ({
    async batch(messages, _, highWatermark) {
      for (const { value } of messages) await retrying(() => book(JSON.parse(value)));
      const lastOffset = Number(messages.at(-1).offset);
      if (!isFixed && Number(highWatermark) > lastOffset + 1) await retrying(() => park(lastOffset + 1));
    },
  }),
};
