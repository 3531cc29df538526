import type { RoleBinding } from '../../common/model/sql.ts';

/** The tables of a database and their roles for the invariants. */
export interface SchemaDefinition {
  readonly sql: string;
  /** Table names in creation order. */
  readonly tables: readonly string[];
  readonly bindings: readonly RoleBinding[];
}

/** A variant's additions to the schema that the scenario names. */
export interface SchemaAddition {
  /** Runs after the schema's statements. */
  readonly sql: string;
  /** The tables that `sql` creates. */
  readonly tables: readonly string[];
  /** Rewrites the role bindings of a built-in schema. */
  bindings?(original: readonly RoleBinding[]): readonly RoleBinding[];
}

const history: SchemaDefinition = {
  sql: `CREATE TABLE inbox (
    event_id text PRIMARY KEY
);

CREATE TABLE history_events (
    event_id    text        PRIMARY KEY REFERENCES inbox(event_id),
    ticket_id   text        NOT NULL,
    from_status text        NOT NULL,
    to_status   text        NOT NULL,
    changed_at  timestamptz NOT NULL
);`,
  tables: ['inbox', 'history_events'],
  bindings: [
    { table: 'inbox', role: 'marker', eventColumn: 'event_id' },
    { table: 'history_events', role: 'effect', eventColumn: 'event_id' },
  ],
};

/** History without an inbox or a unique key, so it accepts duplicate rows. */
export const unprotectedHistory: SchemaDefinition = {
  sql: `CREATE TABLE history_events (
    event_id    text        NOT NULL,
    ticket_id   text        NOT NULL,
    from_status text        NOT NULL,
    to_status   text        NOT NULL,
    changed_at  timestamptz NOT NULL
);`,
  tables: ['history_events'],
  bindings: [{ table: 'history_events', role: 'effect', eventColumn: 'event_id' }],
};

const inventory: SchemaDefinition = {
  sql: `CREATE TABLE processed_events (
    event_id     text        PRIMARY KEY,
    processed_at timestamptz NOT NULL
);

CREATE TABLE inventory (
    product_id text    PRIMARY KEY,
    reserved   integer NOT NULL
);`,
  tables: ['processed_events', 'inventory'],
  bindings: [{ table: 'processed_events', role: 'marker', eventColumn: 'event_id' }],
};

/** Inventory without the primary key that rejects a duplicate marker. */
export const keylessInventory: SchemaDefinition = {
  ...inventory,
  sql: inventory.sql.replace('event_id     text        PRIMARY KEY', 'event_id     text        NOT NULL'),
};

const tickets: SchemaDefinition = {
  sql: `CREATE TABLE tickets (
    ticket_id text PRIMARY KEY,
    status    text NOT NULL
);

CREATE TABLE outbox (
    seq          bigint      GENERATED ALWAYS AS IDENTITY,
    event_id     text        PRIMARY KEY,
    ticket_id    text        NOT NULL,
    payload      jsonb       NOT NULL,
    published_at timestamptz
);`,
  tables: ['tickets', 'outbox'],
  bindings: [{ table: 'outbox', role: 'source', eventColumn: 'event_id', pendingColumns: ['published_at'] }],
};

const orders: SchemaDefinition = {
  sql: `CREATE TABLE orders (
    id          text PRIMARY KEY,
    customer_id text NOT NULL,
    status      text NOT NULL
);

CREATE TABLE outbox (
    seq            bigint      GENERATED ALWAYS AS IDENTITY,
    id             uuid        PRIMARY KEY,
    aggregate_type text        NOT NULL,
    aggregate_id   text        NOT NULL,
    event_type     text        NOT NULL,
    payload        jsonb       NOT NULL,
    published_at   timestamptz
);`,
  tables: ['orders', 'outbox'],
  bindings: [{ table: 'outbox', role: 'source', eventColumn: 'id', pendingColumns: ['published_at'] }],
};

/** Holds only deduplication markers, because the charges happen in an external system. */
const billing: SchemaDefinition = {
  sql: `CREATE TABLE processed_events (
    event_id     text        PRIMARY KEY,
    processed_at timestamptz NOT NULL
);`,
  tables: ['processed_events'],
  bindings: [{ table: 'processed_events', role: 'marker', eventColumn: 'event_id' }],
};

/** The schemas that a scenario can name. */
export const builtInSchemas: Readonly<Record<string, SchemaDefinition>> = {
  history,
  tickets,
  orders,
  billing,
  inventory,
};
