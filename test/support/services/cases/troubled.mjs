// Services that do not do their work even without faults, or do more than it after one.
import { pool } from '../database.mjs';
import { outbox, post, withOrders, withOutbox } from './parts.mjs';

/** Dead-letters each event for which `work` throws. */
const deadLettering = (work) => ({
  sql: 'CREATE TABLE orders (customer text, amount int CHECK (amount < 3));',
  async before(event, send) {
    await work(event).catch(() => send('in-dlq', { value: JSON.stringify(event) }));
  },
  handle() {},
});

const register = () => post('/register', { name: 'orders' });

export const troubled = {
  'misspells-column': deadLettering(({ user }) => pool.query('INSERT INTO orders (costumer) VALUES ($1)', [user])),
  'rejects-all': deadLettering(() => Promise.reject(new Error('unknown format'))),
  'rejects-one': deadLettering(({ user, n }) => pool.query('INSERT INTO orders VALUES ($1, $2)', [user, n])),
  // The first row blocks the others for as long as the peer rejects it.
  'sends-oldest-first': {
    ...withOutbox,
    hasPeer: true,
    async relay(ask) {
      const [row] = await ask('SELECT * FROM outbox WHERE sent_at IS NULL ORDER BY id LIMIT 1');
      if (!row) return;
      await post('/orders', row.payload, { 'idempotency-key': row.payload.event_id });
      await ask('UPDATE outbox SET sent_at = now() WHERE id = $1', row.id);
    },
  },
  registers: { ...withOrders, hasPeer: true, start: register },
  'registers-and-charges': {
    ...withOrders,
    hasPeer: true,
    start: register,
    before: ({ user, n }) => post('/charges', { user, n }),
  },
  // After a failed send, the row is selected and marked as failed again and again.
  'fails-row-forever': {
    ...withOutbox,
    sql: `${outbox()} ALTER TABLE outbox ADD status text DEFAULT 'new'; CREATE TABLE orders (customer text);`,
    hasPeer: true,
    async relay(ask) {
      const mark = (id, status) => ask('UPDATE outbox SET status = $2, sent_at = now() WHERE id = $1', id, status);
      for (const { id, payload, status } of await ask("SELECT * FROM outbox WHERE status <> 'sent' ORDER BY id")) {
        if (status === 'failed') await mark(id, 'failed');
        else
          await post('/orders', payload, { 'idempotency-key': payload.event_id }).then(
            () => mark(id, 'sent'),
            () => mark(id, 'failed'),
          );
      }
    },
  },
};
