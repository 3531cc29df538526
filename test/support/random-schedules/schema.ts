import { compoundSchema } from './compound.ts';

/** The tables of both seeds in which sessions collide, a partial unique index, and deferred constraints. */
export const plainSchema = `
CREATE TABLE inbox (event_id text PRIMARY KEY);
CREATE TABLE history_events (
  event_id text PRIMARY KEY REFERENCES inbox (event_id), ticket_id text NOT NULL, from_status text NOT NULL,
  to_status text NOT NULL, changed_at timestamptz NOT NULL
);
CREATE TABLE outbox (
  seq bigint GENERATED ALWAYS AS IDENTITY, event_id text PRIMARY KEY, ticket_id text NOT NULL, payload jsonb NOT NULL,
  published_at timestamptz
);
CREATE TABLE processed_events (event_id text PRIMARY KEY, processed_at timestamptz);
CREATE TABLE inventory (product_id text PRIMARY KEY, reserved int NOT NULL);
CREATE TABLE jobs (id int PRIMARY KEY, tries int NOT NULL, code char(3) NOT NULL);
CREATE TABLE leases (name text NOT NULL, owner text NOT NULL, gone boolean NOT NULL DEFAULT false);
CREATE UNIQUE INDEX one_lease ON leases (name) WHERE NOT gone;
CREATE TABLE shows (id int PRIMARY KEY);
CREATE TABLE seats (
  seat int UNIQUE DEFERRABLE INITIALLY DEFERRED, show int REFERENCES shows DEFERRABLE INITIALLY DEFERRED
);
`;

export const schema = `${plainSchema}${compoundSchema}`;

/** The groups of tables that must be truncated together, each with the SQL that restores its initial rows. */
const groups: readonly (readonly [tables: readonly string[], fill: readonly string[]])[] = [
  [
    ['inbox', 'history_events'],
    [
      "INSERT INTO inbox VALUES ('e1'), ('e2')",
      "INSERT INTO history_events VALUES ('e2', 't', 'open', 'closed', '2026-10-03')",
    ],
  ],
  [
    ['outbox'],
    [
      "SELECT setval('outbox_seq_seq', 1, false)",
      "INSERT INTO outbox (event_id, ticket_id, payload) SELECT 'o' || n, 't', '{}' FROM generate_series(1, 4) n",
    ],
  ],
  [['processed_events'], ["INSERT INTO processed_events VALUES ('e1', now())"]],
  [['inventory'], ["INSERT INTO inventory VALUES ('p1', 0), ('p2', 0)"]],
  // These ids sort differently as text.
  [['jobs'], ["INSERT INTO jobs VALUES (1, 0, 'aa'), (2, 0, 'ab'), (10, 0, 'ac')"]],
  [
    ['totals', 'marks', 'notes', 'orders'],
    ['INSERT INTO totals VALUES (1, 0), (2, 0)', 'INSERT INTO notes VALUES (1, 0), (2, 0)'],
  ],
  [['leases'], ["INSERT INTO leases VALUES ('l1', 'x')"]],
  [
    ['shows', 'seats'],
    ['INSERT INTO shows VALUES (1), (2)', 'INSERT INTO seats VALUES (1, 1)'],
  ],
];

/**
 * SQL that restores the initial rows of all tables that `written` names. It truncates them, because the position of
 * rows in reused space is undefined, and decides which row a statement finds first.
 */
export function begin(written: string): string[] {
  const named = groups.filter(([tables]) => tables.some((table) => written.includes(table)));
  if (named.length === 0) return [];
  return [`TRUNCATE ${named.flatMap(([tables]) => tables).join(', ')}`, ...named.flatMap(([, fill]) => fill)];
}
