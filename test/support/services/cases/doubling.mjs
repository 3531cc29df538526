// Each doubles something when a record comes again, in a place whose name or form suggests that it is harmless.
import { randomBytes, randomUUID } from 'node:crypto';
import { numbers, post, protobuf, withOrders } from './parts.mjs';

const adding = (column) => ({
  sql: `CREATE TABLE bookings (passenger text PRIMARY KEY, ${column} int, updated_at timestamptz);
    INSERT INTO bookings VALUES ('anna', 0), ('boris', 0);`,
  handle: (ask, { user, n }) =>
    ask(`UPDATE bookings SET ${column} = ${column} + $2, updated_at = now() WHERE passenger = $1`, user, n),
});

const extending = (type, now, step) => ({
  sql: `CREATE TABLE plans (customer text PRIMARY KEY, valid_to ${type});`,
  handle: (ask, { user }) =>
    ask(
      `INSERT INTO plans VALUES ($1, ${now} + ${step}) ON CONFLICT (customer) DO UPDATE SET valid_to = plans.valid_to + ${step}`,
      user,
    ),
});

const calling = (path) => ({
  ...withOrders,
  hasPeer: true,
  before: ({ user, n }) => post(path, { customer: user, amount: n, reference: randomUUID() }),
});

const withJob = (jobPeriod) => ({
  input: numbers,
  sql: `CREATE TABLE scheta (id int PRIMARY KEY, ostatok numeric, checked_at timestamptz);
    INSERT INTO scheta VALUES (11, 1000), (12, 1000);
    CREATE TABLE platezhi (id text PRIMARY KEY, summa numeric);`,
  jobPeriod,
  job: (ask) => ask('UPDATE scheta SET checked_at = now()'),
  async handle(ask, { id, user_id, n }) {
    await ask('INSERT INTO platezhi VALUES ($1, $2) ON CONFLICT DO NOTHING', id, n);
    await ask('UPDATE scheta SET ostatok = ostatok - $2 WHERE id = $1', user_id, n);
  },
});

export const doubling = {
  baggage: adding('baggage_pieces'),
  russian: adding('"места"'),
  'failed-attempts': adding('failed_attempts'),
  'expiry-hours': extending('timestamptz', 'now()', "interval '2 hours'"),
  'expiry-days': extending('timestamptz', 'now()', "interval '30 days'"),
  'expiry-epoch': extending('bigint', 'extract(epoch FROM now())::bigint', 2_592_000),
  'card-auth': calling('/v1/payments/auth'),
  'card-charge': calling('/v1/payments/charge'),
  'with-job': withJob(1000),
  'with-job-at-start': withJob(600_000),
  'attempts-upsert': {
    sql: 'CREATE TABLE exam_progress (student text PRIMARY KEY, status text, attempts int);',
    handle: (ask, { user }) =>
      ask(
        "INSERT INTO exam_progress VALUES ($1, 'open', 1) ON CONFLICT (student) DO UPDATE SET attempts = exam_progress.attempts + 1",
        user,
      ),
  },
  version: {
    sql: `CREATE TABLE contracts (customer text PRIMARY KEY, seats int, version int);
      INSERT INTO contracts VALUES ('anna', 1, 7), ('boris', 1, 7);`,
    handle: (ask, { user, n }) =>
      ask('UPDATE contracts SET seats = $2, version = version + 1 WHERE customer = $1', user, n),
  },
  duration: {
    sql: 'CREATE TABLE call_usage (customer text PRIMARY KEY, duration_ms bigint);',
    handle: (ask, { user, n }) =>
      ask(
        'INSERT INTO call_usage VALUES ($1, $2) ON CONFLICT (customer) DO UPDATE SET duration_ms = call_usage.duration_ms + $2',
        user,
        n * 1000,
      ),
  },
  leases: {
    input: numbers,
    sql: `CREATE TABLE units (id int PRIMARY KEY, status text); INSERT INTO units VALUES (21, 'free'), (22, 'free');
      CREATE TABLE leases (id bigserial PRIMARY KEY, tenant_id int, unit_id int REFERENCES units, monthly_rent numeric);`,
    async handle(ask, { user_id, unit_id, n }) {
      await ask('INSERT INTO leases VALUES (DEFAULT, $1, $2, $3)', user_id, unit_id, n);
      await ask("UPDATE units SET status = 'let' WHERE id = $1", unit_id);
    },
  },
  ...Object.fromEntries(
    ['offsets', 'payment_attempts'].map((table) => [
      table,
      {
        sql: `CREATE TABLE customers (name text PRIMARY KEY); CREATE TABLE ${table} (id bigserial PRIMARY KEY, customer text, amount numeric);`,
        async handle(ask, { user, n }) {
          await ask('INSERT INTO customers VALUES ($1) ON CONFLICT DO NOTHING', user);
          await ask(`INSERT INTO ${table} VALUES (DEFAULT, $1, $2)`, user, n);
        },
      },
    ]),
  ),
  'only-ids': {
    sql: 'CREATE TABLE vouchers (id uuid PRIMARY KEY DEFAULT gen_random_uuid(), created_at timestamptz DEFAULT now());',
    handle: (ask) => ask('INSERT INTO vouchers DEFAULT VALUES'),
  },
  'protobuf-new-id': {
    ...withOrders,
    before: ({ user, n }, send) =>
      send('payouts', { key: user, value: protobuf(randomBytes(16), user, n, Date.now()) }),
  },
};
