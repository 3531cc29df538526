import type { SqlValue } from '../../../common/model/sql.ts';
import type { OutboxRow } from '../ports.ts';
import type { SchemaAddition } from '../schemas.ts';

/** How a polling relay finds unpublished rows and stores its progress. */
export interface PollingStrategy {
  /** Selects the next batch. `$1` is the batch size. */
  readonly poll: string;
  readonly mark: string;
  markParameters(row: OutboxRow): readonly SqlValue[];
  /** Whether the batch runs in one transaction that locks its rows against other relays until the marks commit. */
  readonly locksRows: boolean;
  /** How long to wait for a missing `seq`, in milliseconds. `poll` must then return the cursor as `last_seq`. */
  readonly gapTimeout?: number;
}

const bySeq = ({ seq = null }: OutboxRow): readonly SqlValue[] => [seq];

const markRow = 'UPDATE outbox SET published_at = now() WHERE seq = $1';

/** Polls for rows whose `published_at` is NULL. */
export const flag: PollingStrategy = {
  poll: 'SELECT * FROM outbox WHERE published_at IS NULL ORDER BY seq LIMIT $1',
  mark: markRow,
  markParameters: bySeq,
  locksRows: false,
};

/** Like `flag`, but locks the rows while it publishes them. Other relays skip locked rows. */
export const claim: PollingStrategy = {
  ...flag,
  poll: `${flag.poll} FOR UPDATE SKIP LOCKED`,
  locksRows: true,
};

/**
 * Deliberately buggy: stores the highest `seq` sent. A row gets its number at INSERT but becomes visible at COMMIT, so
 * the cursor can pass a row that commits late.
 */
export const idCursor: PollingStrategy = {
  poll: 'SELECT * FROM outbox WHERE seq > (SELECT last_seq FROM relay_cursor) ORDER BY seq LIMIT $1',
  mark: 'UPDATE relay_cursor SET last_seq = $1',
  markParameters: bySeq,
  locksRows: false,
};

/**
 * Like `idCursor`, but waits for a missing `seq`. The wait must end, because a rollback leaves a permanent gap. So a
 * transaction that outlasts the timeout still loses its row.
 */
export function gapAwareCursor(gapTimeout: number): PollingStrategy {
  const poll = 'SELECT outbox.*, last_seq FROM outbox, relay_cursor WHERE seq > last_seq ORDER BY seq LIMIT $1';
  return { ...idCursor, poll, gapTimeout };
}

/**
 * Deliberately buggy: stores the latest `created_at` sent. `now()` is the start of the transaction, so the cursor can
 * pass a row that commits late. It also skips unsent rows whose timestamp equals the cursor.
 */
export const timestampCursor: PollingStrategy = {
  poll: 'SELECT * FROM outbox WHERE created_at > (SELECT last_at FROM relay_cursor) ORDER BY created_at, seq LIMIT $1',
  mark: 'UPDATE relay_cursor SET last_at = $1',
  markParameters: ({ created_at = null }) => [created_at],
  locksRows: false,
};

/**
 * A cursor over transaction ids that never passes the oldest open transaction. All transactions with lower ids have
 * ended, so no row can appear behind the cursor.
 */
export const xmin: PollingStrategy = {
  poll: `SELECT outbox.* FROM outbox, relay_cursor
WHERE (xid, seq) > (last_xid, last_seq) AND xid < pg_snapshot_xmin(pg_current_snapshot())
ORDER BY xid, seq LIMIT $1`,
  mark: 'UPDATE relay_cursor SET (last_xid, last_seq) = (SELECT xid, seq FROM outbox WHERE seq = $1)',
  markParameters: bySeq,
  locksRows: false,
};

/** A relay with a cursor or a slot never sets `published_at`, so the outbox's binding loses its `pendingColumns`. */
function withoutPublishedFlag(sql: string, tables: readonly string[]): SchemaAddition {
  return {
    sql,
    tables,
    bindings: (original) =>
      original.map((binding) => {
        const { table, role, eventColumn } = binding;
        return role === 'source' ? { table, role, eventColumn } : binding;
      }),
  };
}

const cursorTable = ['relay_cursor'];

/** Schema changes by strategy name. `flag` and `claim` need none. */
export const schemaAdditions = {
  'id-cursor': withoutPublishedFlag(
    'CREATE TABLE relay_cursor (last_seq bigint NOT NULL);\nINSERT INTO relay_cursor VALUES (0);',
    cursorTable,
  ),
  'timestamp-cursor': withoutPublishedFlag(
    `ALTER TABLE outbox ADD COLUMN created_at timestamptz NOT NULL DEFAULT now();
CREATE TABLE relay_cursor (last_at timestamptz NOT NULL);
INSERT INTO relay_cursor VALUES ('-infinity');`,
    cursorTable,
  ),
  xmin: withoutPublishedFlag(
    `ALTER TABLE outbox ADD COLUMN xid xid8 NOT NULL DEFAULT pg_current_xact_id();
CREATE TABLE relay_cursor (last_xid xid8 NOT NULL, last_seq bigint NOT NULL);
INSERT INTO relay_cursor VALUES ('0', 0);`,
    cursorTable,
  ),
  cdc: withoutPublishedFlag('', []),
} as const;
