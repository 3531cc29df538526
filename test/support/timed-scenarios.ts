// Scenarios whose result depends on when their `advance` steps happen.

const lines = (steps: readonly string[]) => steps.map((step) => `  - ${step}\n`).join('');

export const clean = 'Cleaner: DELETE FROM inbox WHERE keep_until <= now()';

interface InboxWorld {
  /** How long an inbox row is retained. */
  readonly keep?: string;
  readonly topic?: string;
  readonly reset?: string;
  readonly begin?: readonly string[];
  readonly commit?: string;
}

export const idleTimeout = { begin: ["C: SET LOCAL idle_in_transaction_session_timeout = '10s'"] };
export const ignoredIdleTimeout = { ...idleTimeout, commit: '{C: COMMIT, expect: {error: 25P03}}' };

/** A consumer with an inbox handles one record, and `rest` follows. */
export function inbox(rest: readonly string[], world: InboxWorld = {}): string {
  const { keep = '5 minutes', topic = '', reset = 'earliest', begin = [], commit = 'C: COMMIT' } = world;
  return `id: cleanup
databases:
  db:
    schema: |
      CREATE TABLE inbox (event_id text PRIMARY KEY, keep_until timestamptz NOT NULL);
      CREATE TABLE done (event_id text);
    roles: {effect: done}
topics: {orders: {partitions: 1, config: {${topic}}, records: [{value: {event_id: e1}}]}}
groups: {app: {topic: orders, reset: ${reset}, committed: {0: 0}}}
actors: {C: {database: db, group: app}, Cleaner: {database: db}}
invariants: [one-row-per-event, no-lost-event]
steps:
${lines([
  '{C: {fetch: 1}, as: m}',
  'C: BEGIN',
  ...begin,
  `{C: "INSERT INTO inbox VALUES (\${m.event}, now() + interval '${keep}') ON CONFLICT DO NOTHING RETURNING event_id", as: fresh}`,
  `{C: "INSERT INTO done VALUES (\${each.event_id})", each: fresh}`,
  commit,
  `C: {commit-offset: "\${m.next}"}`,
  ...rest,
])}`;
}

/** Two workers claim the same job with a 30-second lease. A fenced worker writes only while it owns the job. */
export function lease(isFenced: boolean, advances: readonly string[]): string {
  const work = (name: string) => [
    `{${name}: "UPDATE jobs SET owner = '${name}', until = now() + interval '30s' WHERE NOT finished AND (until IS NULL OR until < now()) RETURNING id", as: job}`,
    `{${name}: "WITH own AS (UPDATE jobs SET finished = true WHERE id = \${each.id}${isFenced ? ` AND owner = '${name}'` : ''} RETURNING id) INSERT INTO done SELECT id FROM own", each: job}`,
  ];
  return `id: lease
databases:
  db:
    schema: |
      CREATE TABLE jobs (id text, finished boolean, owner text, until timestamptz);
      CREATE TABLE done (event_id text);
    rows: {jobs: [[e1, false, null, null]]}
    roles: {effect: done}
actors: {A: {database: db}, B: {database: db}}
invariants: [one-row-per-event]
steps:
${lines([...work('A'), ...advances.map((time) => `advance: ${time}`), ...work('B')])}`;
}

/** A relay claims rows for `leaseTime`. After a crash, the rows stay claimed until the lease expires. */
export function leasingRelay(leaseTime: string): string {
  return `id: leasing-relay
databases:
  db:
    schema: CREATE TABLE outbox (event_id text PRIMARY KEY, sent boolean, until timestamptz)
    rows: {outbox: [[e1, null, null]]}
    roles: {source: {table: outbox, pending: sent}}
topics: {t: {partitions: 1}}
actors: {R: {database: db}}
invariants: [no-lost-event]
steps:
${lines([
  `{R: "UPDATE outbox SET until = now() + interval '${leaseTime}' WHERE sent IS NULL AND (until IS NULL OR until < now()) RETURNING event_id", as: rows}`,
  `{R: {produce: {topic: t, value: {event_id: "\${each.event_id}"}}}, each: rows}`,
  `{R: "UPDATE outbox SET sent = true WHERE event_id = \${each.event_id}", each: rows}`,
  'advance: 1m',
])}`;
}

export const takeOne = 'B: UPDATE stock SET n = n - 1 WHERE id = 1';
export const takeOneOrGoOn = `{${takeOne}, expect: {error: 55P03}}`;

/** B waits for the row of A with a lock timeout of 2 seconds. `update` is its step, and a receipt follows. */
export function lockWait(update: string, advances: readonly string[]): string {
  return `id: lock-wait
databases:
  db:
    schema: CREATE TABLE stock (id int PRIMARY KEY, n int); CREATE TABLE receipts (n int)
    rows: {stock: [[1, 5]]}
actors: {A: {database: db}, B: {database: db}}
invariants:
  - {name: booked, database: db, sql: "SELECT 1 FROM receipts, stock WHERE stock.n >= 5", message: not booked}
steps:
${lines([
  'A: BEGIN',
  'A: SELECT n FROM stock WHERE id = 1 FOR UPDATE',
  'B: BEGIN',
  "B: SET LOCAL lock_timeout = '2s'",
  update,
  ...advances.map((time) => `advance: ${time}`),
  'B: COMMIT',
  'B: INSERT INTO receipts VALUES (1)',
  'A: COMMIT',
])}`;
}

/** One statement of B can wait for two locks in turn, with a lock timeout of 2 seconds for each. */
export const twoLockWaits = `id: two-lock-waits
databases:
  db:
    schema: |
      CREATE TABLE receipts (n int);
      CREATE FUNCTION take() RETURNS void LANGUAGE sql SET lock_timeout = '2s'
        AS 'SELECT pg_advisory_xact_lock(1), pg_advisory_xact_lock(2); INSERT INTO receipts VALUES (1)';
actors: {A: {database: db}, B: {database: db}}
steps:
${lines([
  'A: SELECT pg_advisory_lock(1), pg_advisory_lock(2)',
  '{B: SELECT take(), expect: {error: 55P03}}',
  'advance: 1s',
  'A: SELECT pg_advisory_unlock(1)',
  'advance: 1s',
  'A: SELECT pg_advisory_unlock(2)',
])}`;

/** A member freezes while it handles a record. After its session timeout the other member gets the partition. */
export function zombie(hasKey: boolean, time: string): string {
  const insert = (name: string) =>
    `{${name}: "INSERT INTO done VALUES (\${each.event}) ON CONFLICT DO NOTHING", each: m}`;
  return `id: zombie
databases: {db: {schema: "CREATE TABLE done (event_id text${hasKey ? ' PRIMARY KEY' : ''})", roles: {effect: done}}}
topics: {t: {partitions: 1, records: [{value: {event_id: e1}}]}}
broker: {group.initial.rebalance.delay.ms: 0}
groups: {g: {topic: t, reset: earliest}}
actors: {A: {database: db, group: g, subscribe: true}, B: {database: db, group: g, subscribe: true}}
invariants: [one-row-per-event]
steps:
${lines([
  'A: join',
  '{A: fetch, as: m}',
  'freeze: A',
  'B: join',
  `advance: ${time}`,
  '{B: fetch, as: m}',
  insert('B'),
  `B: {commit-offset: {partition: 0, offset: "\${m.last.next}"}}`,
  'thaw: A',
  insert('A'),
  `A: {commit-offset: {partition: 0, offset: "\${m.last.next}"}}`,
])}`;
}

/** A consumer with auto-commit fetches one record at a time, and stores both only at the end. */
export function autoCommit(advances: readonly string[]): string {
  return `id: auto-commit
databases: {db: {schema: "CREATE TABLE done (event_id text PRIMARY KEY)", roles: {effect: done}}}
topics: {t: {partitions: 1, records: [{value: {event_id: e1}}, {value: {event_id: e2}}]}}
groups: {g: {topic: t, reset: earliest}}
actors: {C: {database: db, group: g, consumer: {enable.auto.commit: true}}}
invariants: [no-lost-event]
steps:
${lines([
  '{C: {fetch: 1}, as: first}',
  ...advances.map((time) => `advance: ${time}`),
  '{C: {fetch: 1}, as: second}',
  `C: INSERT INTO done VALUES (\${first.event}), (\${second.event}) ON CONFLICT DO NOTHING`,
  'C: {commit-offset: 2}',
])}`;
}

/** Stores the start of a transaction, and then the time of a later statement. */
export const clocks = `id: clocks
databases: {db: {schema: "CREATE TABLE t (at timestamptz DEFAULT now())"}}
actors: {A: {database: db}}
invariants: [{name: apart, database: db, sql: SELECT 1 FROM t HAVING max(at) - min(at) = interval '2s', message: apart}]
steps:
${lines(['A: BEGIN', 'A: INSERT INTO t DEFAULT VALUES', 'A: COMMIT', 'A: INSERT INTO t DEFAULT VALUES', 'advance: 1s', 'advance: 2s'])}`;

/** The history program reads a topic that keeps its records for two days. */
export function retention(variant: string, time: string, reset = 'earliest', records = 'e1'): string {
  return `id: retention
databases: {history: {schema: history}}
topics: {t: {partitions: 1, config: {retention.ms: 2d}, records: [${records}]}}
events:
  e1: {topic: t, value: {event_id: e1, ticket_id: k, from_status: a, to_status: b, changed_at: "2026-10-03T08:00:00Z"}}
groups: {g: {topic: t, reset: ${reset}, committed: {0: 0}}}
processes: {p: {program: history, variant: ${variant}, group: g, database: history}}
invariants: [one-row-per-event, no-lost-event]
steps:
  - run: p
  - advance: ${time}
`;
}
