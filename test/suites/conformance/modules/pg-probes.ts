import pg from 'pg';
import { type Probe, type ProbeGenerator, pick, type Random, show } from './harness.ts';

export const schema = `
  CREATE EXTENSION citext;
  CREATE TYPE mood AS ENUM ('e1', 'sad');
  CREATE DOMAIN short AS text CHECK (length(VALUE) < 3);
  CREATE TABLE items (id text PRIMARY KEY, amount int NOT NULL DEFAULT 1 CHECK (amount > 0));
  CREATE TABLE parts (item text REFERENCES items DEFERRABLE INITIALLY DEFERRED);
  CREATE FUNCTION announce() RETURNS trigger LANGUAGE plpgsql AS $$ BEGIN RAISE NOTICE 'gone: %', OLD.id; RETURN OLD; END $$;
  CREATE TRIGGER announce BEFORE DELETE ON items FOR EACH ROW EXECUTE FUNCTION announce();`;

export const expectedErrors = ['42601', '42703', '42P01'];

const instant = new Date('2026-01-02T03:04:05.678Z');
const bytes = (hex: string) => Buffer.from(hex, 'hex');

const valuesByType: Readonly<Record<string, readonly unknown[]>> = {
  text: ['', 'ёж 🦔', "it's \\x41", Buffer.from('e1'), Buffer.from('ёж'), bytes(''), bytes('ff'), 'a\0b'],
  citext: ['Ab', Buffer.from('Ab')],
  bytea: [bytes('00ff'), new Uint8Array([1, 2]), '\\x01', 'e1'],
  int: [0, -7, 2 ** 31, bytes('00000005'), bytes('05')],
  bigint: [2n ** 62n, '12', bytes('0000000000000009')],
  numeric: ['1.50', 1e21, Number.NaN],
  float8: [0.1, Number.POSITIVE_INFINITY, bytes('3ff8000000000000')],
  boolean: [true, 'no', bytes('01')],
  uuid: ['01010101-0101-0101-0101-010101010101', Buffer.alloc(16, 1)],
  json: [{ a: [1, null] }, Buffer.from('{"a":1}')],
  jsonb: [{ b: instant }, Buffer.from('{"a":1}'), Buffer.from('\u0001[]')],
  timestamptz: [instant, '2026-01-02 03:04:05.678912+03', 'infinity'],
  timestamp: [instant],
  date: [instant, '2026-02-30'],
  interval: ['1 day 2 hours', { toPostgres: () => '3 s' }],
  'text[]': [['a b', null, '"'], [], [['a'], ['b']]],
  'bytea[]': [[bytes('01'), null]],
  mood: ['sad', Buffer.from('e1'), null],
  short: [Buffer.from('e1'), Buffer.from('long'), undefined],
};

type Query = string | (pg.QueryConfig & { readonly rowMode?: 'array' });

const firstUserType = 16_384;

function describeResult({ command, rowCount, rows, fields }: pg.QueryResult): unknown {
  return [command, rowCount, rows, fields.map(({ name, dataTypeID }) => [name, Math.min(dataTypeID, firstUserType)])];
}

function describeError(error: unknown): unknown {
  if (!(error instanceof pg.DatabaseError)) return String(error);
  const { severity, code, message, detail, hint, position, table, column, constraint } = error;
  return [severity, code, message, detail, hint, position, error.schema, table, column, constraint].join('|');
}

async function attempt(client: pg.Pool | pg.ClientBase, query: Query): Promise<unknown> {
  try {
    // node-postgres adds its callback to the object.
    return [await client.query(typeof query === 'string' ? query : { ...query })].flat().map(describeResult);
  } catch (error) {
    return describeError(error);
  }
}

export function probeQuery(query: Query): Probe {
  return { name: show(query), run: ({ pool }) => attempt(pool, query) };
}

/** Returns the results, notices and notifications of a new client, in order. */
export function probeSession(queries: readonly Query[], config: pg.ClientConfig = {}): Probe {
  return {
    name: show([config, queries]),
    async run({ connectionString }) {
      const url = new URL(connectionString);
      if (config.database) url.pathname = config.database;
      const client = new pg.Client({ ...config, connectionString: url.href });
      const events: unknown[] = [];
      const notifications: unknown[] = [];
      client.on('notice', ({ severity, code, message, detail, hint }) =>
        events.push([severity, code, message, detail, hint]),
      );
      client.on('notification', ({ payload, processId }) =>
        notifications.push([payload, processId === Object(client).processID]),
      );
      await client.connect();
      for (const query of [...queries, 'ROLLBACK']) events.push(await attempt(client, query));
      await client.end();
      return [events, notifications];
    },
  };
}

function drawCast(random: Random): Query {
  const [type, values] = pick(random, Object.entries(valuesByType));
  const value = pick(random, random(4) === 0 ? Object.values(valuesByType).flat() : values);
  const form = pick(random, [{}, { rowMode: 'array' }, { name: type }] as const);
  return { text: `SELECT $1::${type} AS value`, values: [value], ...form };
}

function drawStatement(random: Random): string {
  const id = `'e${random(4)}'`;
  return pick(random, [
    `INSERT INTO items VALUES (${id}, ${pick(random, [1, 2, 0, null])})`,
    `INSERT INTO items VALUES (${id}) ON CONFLICT DO NOTHING RETURNING *`,
    `INSERT INTO parts VALUES (${id})`,
    `UPDATE items SET amount = amount + 1 WHERE id = ${id} RETURNING amount`,
    `DELETE FROM items WHERE id = ${id}`,
    'SELECT * FROM items ORDER BY id',
    `NOTIFY changes, ${id}`,
    `DO $$ BEGIN RAISE INFO 'first'; RAISE ${pick(random, ['DEBUG', 'LOG', 'NOTICE', 'WARNING', 'EXCEPTION'])} ${id} USING HINT = 'h', DETAIL = 'd'; END $$`,
    pick(random, ['SELECT 1 / 0', 'SELECT amont FROM items', 'TABLE missing', 'SELECT FROM items', '']),
  ]);
}

function drawQuery(random: Random): Query {
  const id = pick(random, [String, Buffer.from])(`e${random(4)}`);
  return pick(random, [
    drawStatement(random),
    drawStatement(random),
    `${drawStatement(random)}; ${drawStatement(random)}`,
    drawCast(random),
    {
      text: 'INSERT INTO items VALUES ($1, $2) RETURNING id',
      values: [id, 1, 2].slice(0, pick(random, [1, 2, 2, 2, 3])),
    },
  ]);
}

const transactionCommands = [
  'BEGIN',
  'BEGIN READ ONLY',
  'COMMIT',
  'COMMIT',
  'ROLLBACK',
  'SAVEPOINT s',
  'ROLLBACK TO s',
];

function drawTransactions(random: Random): Probe {
  const queries = Array.from({ length: 6 }, () =>
    random(3) === 0 ? pick(random, transactionCommands) : drawQuery(random),
  );
  return probeSession([pick(random, ['BEGIN', 'LISTEN changes']), ...queries, 'COMMIT']);
}

function drawSettings(random: Random): Probe {
  const [name, config] = pick<[string, pg.ClientConfig]>(random, [
    ['application_name', { application_name: "anna's worker" }],
    ['application_name', { options: '-c application_name=w1' }],
    ['work_mem', { options: '-c work_mem=2MB' }],
    ['app.tenant', { options: '-c app.tenant=a' }],
    ['statement_timeout', { statement_timeout: 60_000 }],
    ['work_mem', { database: 'missing' }],
  ]);
  const changes = ['BEGIN', 'ROLLBACK', `SET ${name} = '90000'`, `RESET ${name}`, `SELECT current_setting('${name}')`];
  return probeSession(Array.from({ length: 3 }, () => [pick(random, changes), `SHOW ${name}`]).flat(), config);
}

export const pgGenerators: readonly ProbeGenerator[] = [
  (random) => probeQuery(drawCast(random)),
  (random) => probeQuery(drawQuery(random)),
  (random) => probeSession([`CREATE EXTENSION IF NOT EXISTS ${pick(random, ['plpgsql', '"citext"'])}`]),
  drawTransactions,
  drawSettings,
];

export const everyValue: readonly Probe[] = Object.entries(valuesByType).map(([type, values]) =>
  probeSession(values.map((value) => ({ text: `SELECT $1::${type}`, values: [value] }))),
);
