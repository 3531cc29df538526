// Each is right, and leaves other bytes after a fault than without one.
import { createHash, randomBytes, randomUUID } from 'node:crypto';
import { outbox, post, protobuf, relay, withOrders, withOutbox } from './parts.mjs';

const insertsCustomer = (ask, { user }) => ask('INSERT INTO orders (customer) VALUES ($1) RETURNING id', user);
const withSerial = (column) => ({
  hasInbox: true,
  sql: `CREATE SEQUENCE invoices START 1000; CREATE TABLE orders (id bigserial PRIMARY KEY, customer text, ${column});`,
  handle: insertsCustomer,
});

const counting = (table, counter) => ({
  hasInbox: true,
  sql: `CREATE TABLE ${table} (id bigserial PRIMARY KEY, telo jsonb, otpravleno timestamptz, ${counter} int DEFAULT 0);
    CREATE TABLE zakazy (klient text);`,
  async relay(ask, send) {
    for (const { id, telo } of await ask(
      `UPDATE ${table} SET ${counter} = ${counter} + 1 WHERE otpravleno IS NULL RETURNING *`,
    )) {
      await send('out', { value: JSON.stringify(telo) });
      await ask(`UPDATE ${table} SET otpravleno = now() WHERE id = $1`, id);
    }
  },
  async handle(ask, { user }) {
    await ask('INSERT INTO zakazy VALUES ($1)', user);
    await ask(`INSERT INTO ${table} (telo) VALUES ($1)`, { nomer: randomUUID(), klient: user });
  },
});

const inProtobuf = (valuesOf) => ({
  hasInbox: true,
  sql: `${outbox('bytea')} CREATE TABLE orders (id bigserial PRIMARY KEY, customer text);`,
  relay,
  async handle(ask, event) {
    const [{ id }] = await insertsCustomer(ask, event);
    await ask('INSERT INTO outbox (payload) VALUES ($1)', protobuf(...valuesOf(Number(id)), event.user, event.n));
  },
});

let hasLoggedIn = false;

export const right = {
  'hash-of-serial': withSerial('public_id text GENERATED ALWAYS AS (left(md5(id::text), 10)) STORED'),
  'number-of-serial': withSerial(
    "invoice text DEFAULT 'INV-' || to_char(now(), 'YYYY') || '-' || lpad(nextval('invoices')::text, 6, '0')",
  ),
  protobuf: inProtobuf(() => [randomUUID(), Date.now()]),
  'protobuf-serial': inProtobuf((id) => [id]),
  chislo_popytok: counting('outbox', 'chislo_popytok'),
  versuche: counting('outbox', 'versuche'),
  ishodyashie: counting('ishodyashie', 'attempts'),
  cleanup: { ...withOutbox, jobPeriod: 600_000, job: (ask) => ask('DELETE FROM outbox WHERE sent_at IS NOT NULL') },
  'cleanup-timer': {
    ...withOutbox,
    job: (ask) => ask("DELETE FROM outbox WHERE sent_at < now() - interval '2 seconds'"),
  },
  ids: {
    hasInbox: true,
    sql: `${outbox()} CREATE TABLE orders (id uuid PRIMARY KEY, snowflake bigint, token text, digest text, customer text);`,
    relay,
    async handle(ask, { user }) {
      const [id, snowflake] = [randomUUID(), String((BigInt(Date.now() - 1_288_834_974_657) << 22n) | 4096n)];
      const [token, digest] = [randomBytes(16).toString('base64url'), createHash('sha256').update(id).digest('base64')];
      await ask('INSERT INTO orders VALUES ($1, $2, $3, $4, $5)', id, snowflake, token, digest, user);
      await ask('INSERT INTO outbox (payload) VALUES ($1)', { event_id: randomUUID(), order: id, snowflake, token });
    },
  },
  'outbox-delete': {
    hasInbox: true,
    sql: `${outbox()} CREATE TABLE orders (id bigserial PRIMARY KEY, customer text);`,
    async relay(ask, send) {
      for (const { id, payload } of await ask('SELECT * FROM outbox ORDER BY id')) {
        await send('out', { key: String(payload.order), value: JSON.stringify(payload), headers: { n: id } });
        await ask('DELETE FROM outbox WHERE id = $1', id);
      }
    },
    async handle(ask, event) {
      const [{ id }] = await insertsCustomer(ask, event);
      await ask('INSERT INTO outbox (payload) VALUES ($1)', { order: Number(id), customer: event.user });
    },
  },
  audit: {
    hasInbox: true,
    sql: `CREATE TABLE orders (id bigserial PRIMARY KEY, customer text, created_at timestamptz DEFAULT now());
      CREATE TABLE actions (id bigserial PRIMARY KEY, db text, at timestamptz, transaction_id bigint, backend int, port int, new_row jsonb);
      CREATE FUNCTION audit() RETURNS trigger LANGUAGE plpgsql AS $$ BEGIN
        INSERT INTO actions VALUES (DEFAULT, current_database(), now(), txid_current(), pg_backend_pid(), inet_client_port(), to_jsonb(NEW));
        RETURN NULL;
      END $$;
      CREATE TRIGGER audit AFTER INSERT ON orders FOR EACH ROW EXECUTE FUNCTION audit();`,
    handle: insertsCustomer,
  },
  partitions: {
    hasInbox: true,
    sql: 'CREATE TABLE orders (id bigserial, customer text, at timestamptz DEFAULT now()) PARTITION BY LIST (customer);',
    async handle(ask, event) {
      await ask(`CREATE TABLE IF NOT EXISTS orders_${event.user} PARTITION OF orders FOR VALUES IN ('${event.user}')`);
      await insertsCustomer(ask, event);
    },
  },
  'row-security': {
    hasInbox: true,
    sql: `CREATE ROLE cases_rw; CREATE TABLE orders (customer text); GRANT ALL ON orders TO cases_rw;
      ALTER TABLE orders ENABLE ROW LEVEL SECURITY, FORCE ROW LEVEL SECURITY;
      CREATE POLICY own ON orders USING (customer = current_setting('app.tenant'));`,
    async handle(ask, { user }) {
      await ask("SELECT set_config('role', 'cases_rw', true), set_config('app.tenant', $1, true)", user);
      await ask('INSERT INTO orders VALUES ($1)', user);
    },
  },
  login: {
    ...withOrders,
    hasPeer: true,
    async before({ id, n }) {
      if (!hasLoggedIn) await post('/vhod', { parol: 'secret' });
      hasLoggedIn = true;
      await post('/platezhi', { summa: n }, { 'idempotency-key': id });
    },
  },
  // The relay waits for the oldest transaction of the whole server.
  xmin: {
    ...withOutbox,
    sql: `${withOutbox.sql} ALTER TABLE outbox ADD xid xid8 DEFAULT pg_current_xact_id();`,
    relay: (ask, send) =>
      relay(
        (text, ...values) =>
          ask(text.replace('IS NULL', 'IS NULL AND xid < pg_snapshot_xmin(pg_current_snapshot())'), ...values),
        send,
      ),
  },
};
