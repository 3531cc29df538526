import { randomUUID } from 'node:crypto';
import { setTimeout as sleep } from 'node:timers/promises';
import { pool, transaction } from '../database.mjs';
import { pg } from '../drivers.cjs';
import { publish } from '../kafka.mjs';
import { every } from '../loops.mjs';

const queue = (db, body) => db.query('INSERT INTO outbox (payload) VALUES ($1)', [{ ...body, event_id: randomUUID() }]);
const store = (db, { id, account, amount }, status) =>
  db.query('INSERT INTO payments VALUES ($1, $2, $3, $4)', [id, account, amount, status]);
const place = (body, commit) =>
  transaction(async (db) => {
    await store(db, body, 'new');
    await queue(db, body);
    await db.query('NOTIFY outbox');
    return 201;
  }, commit);
const send = ({ payload }) => publish('out', payload.account, payload);
const markSent = ({ id }) => pool.query('UPDATE outbox SET sent_at = now() WHERE id = $1', [id]);
const unsent = async () =>
  (await pool.query('SELECT *, due <= now() AS is_due FROM outbox WHERE sent_at IS NULL ORDER BY id')).rows;
const take = (db, { account, amount }) =>
  db.query('UPDATE accounts SET balance = balance - $2 WHERE name = $1', [account, amount]);

async function drain() {
  for (const row of await unsent()) await send(row).then(() => markSent(row));
}

/** Each takes whether it is the corrected twin. */
export const servers = {
  // The relay goes by the highest id that it has sent.
  cursor: (isFixed) => ({
    request: place,
    relay: () =>
      every(100, async () => {
        const after = isFixed
          ? '(o.transaction, o.id) > (p.transaction, p.id) AND o.transaction < pg_snapshot_xmin(pg_current_snapshot()) ORDER BY o.transaction,'
          : 'o.id > p.id ORDER BY';
        for (const row of (await pool.query(`SELECT o.* FROM outbox o, relay_position p WHERE ${after} o.id`)).rows) {
          await send(row);
          await pool.query('UPDATE relay_position SET id = $1, transaction = $2', [row.id, row.transaction]);
        }
      }),
  }),
  // A failed row waits for its back-off, while the next one goes out.
  overtakes: (isFixed) => ({
    request: place,
    relay: () =>
      every(100, async () => {
        for (const row of await unsent()) {
          const putOff = () =>
            pool.query("UPDATE outbox SET due = now() + interval '1s' WHERE id = $1", [row.id]).then(() => false);
          const isSent = row.is_due && (await send(row).then(() => markSent(row), putOff));
          if (!isSent && isFixed) return;
        }
      }),
  }),
  // The connection that listens is never opened again.
  listen(isFixed) {
    let hasNews = true;
    async function listen() {
      const client = new pg.Client({ connectionString: process.env.DATABASE_URL });
      client.on('error', () => {}).on('notification', () => (hasNews = true));
      if (isFixed) client.once('end', () => setTimeout(() => listen().catch(() => {}), 200));
      await client.connect();
      await client.query('LISTEN outbox');
      hasNews = true;
    }
    const relay = () =>
      listen().then(() =>
        every(100, async () => {
          if (!hasNews) return;
          hasNews = false;
          await drain().catch(() => (hasNews = true));
        }),
      );
    return { request: place, relay };
  },
  // The flag is cleared after the pass, so a row that comes during it is forgotten.
  'wake-up'(isFixed) {
    let hasNews = true;
    const relay = () =>
      every(100, async () => {
        if (!hasNews) return;
        if (isFixed) hasNews = false;
        await drain();
        if (!isFixed) hasNews = false;
      });
    return { relay, request: (body) => place(body).finally(() => (hasNews = true)) };
  },
  // Both withdrawals see enough money. In the twin, whichever comes second is declined.
  overdraft: (isFixed) => ({
    request: (body) =>
      transaction(async (db) => {
        const read = `SELECT balance FROM accounts WHERE name = $1 ${isFixed ? 'FOR UPDATE' : ''}`;
        const isCovered = (await db.query(read, [body.account])).rows[0].balance >= body.amount;
        if (isCovered) await take(db, body);
        await store(db, body, isCovered ? 'paid' : 'declined');
        return 201;
      }),
  }),
  // The second request reaches the database late.
  'slow-overdraft': (isFixed) => ({
    async request(body) {
      if (body.id === 'e2') await sleep(5000);
      return servers.overdraft(isFixed).request(body);
    },
  }),
  // A failed write is retried from an in-memory timer, although it may have been applied.
  'late-retry': (isFixed) => ({
    async request(body) {
      const write = () =>
        transaction(async (db) => {
          const { rowCount } = await db.query('SELECT FROM payments WHERE id = $1', [body.id]);
          if (!isFixed || rowCount === 0) await store(db, body, 'new');
        });
      await write().catch(() => setTimeout(write, 1500));
      return 202;
    },
  }),
  // A repeat is looked for with SELECT, and no key backs that up.
  repeat: (isFixed) => ({
    request: (body) =>
      transaction(async (db) => {
        if (isFixed) await db.query('SELECT pg_advisory_xact_lock(hashtext($1))', [body.id]);
        if ((await db.query('SELECT FROM payments WHERE id = $1', [body.id])).rowCount === 0)
          await store(db, body, 'new');
        return 201;
      }),
  }),
  // It is right. In a race, PostgreSQL refuses one of the two requests, which then leaves nothing.
  'first-come': () => ({
    request: (body) =>
      transaction(async (db) => {
        await db.query('SET TRANSACTION ISOLATION LEVEL SERIALIZABLE');
        const [{ count }] = (await db.query('SELECT count(*) FROM payments')).rows;
        await store(db, body, count === '0' ? 'first' : 'later');
        return 201;
      }),
  }),
  // It is right. The first request asks for a payment, which its own consumer makes; the second cancels or refunds it.
  saga: () => ({
    request: (body) =>
      body.id === 'e1'
        ? place(body)
        : pool
            .query("UPDATE payments SET status = CASE status WHEN 'paid' THEN 'refunded' ELSE 'cancelled' END")
            .then(() => 201),
    relay: () =>
      every(100, async () => {
        for (const row of await unsent()) await publish('in', 'anna', row.payload).then(() => markSent(row));
      }),
    batch: () => pool.query("UPDATE payments SET status = 'paid' WHERE status = 'new'").then(() => {}),
  }),
  // The request hands its row to the relay's process by NOTIFY, and the relay's start looks for no older rows.
  'hand-over': () => ({ request: place }),
  'late-commit-reply': () => ({ request: (body) => place(body, 'COMMIT; SELECT pg_sleep(1)') }),
  'hand-over-relay'(isFixed) {
    async function relay() {
      const client = new pg.Client({ connectionString: process.env.DATABASE_URL });
      await client.connect();
      await client.on('notification', () => void drain()).query('LISTEN outbox');
      if (isFixed) await drain();
    }
    return { relay };
  },
  // Its first query after a notification needs a new connection, and PostgreSQL takes two seconds to accept that.
  'slow-login-relay'() {
    async function relay() {
      const client = new pg.Client({ connectionString: process.env.DATABASE_URL });
      await client.connect();
      // Takes the pool's only idle connection.
      await pool.connect();
      pool.options.options = '-c post_auth_delay=2';
      await client.on('notification', () => void drain()).query('LISTEN outbox');
    }
    return { relay };
  },
};
