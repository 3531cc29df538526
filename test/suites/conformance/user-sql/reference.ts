import pg from 'pg';
import type { EmbeddedServer } from '../../../support/embedded-server.ts';
import { countRows, type Outcome, type Reply, type RowCounts, sumRows } from './outcome.ts';
import { type DatabaseDefinition, ownerName, type SqlCase, schemaSql, type Workload } from './workload.ts';

export interface ReferenceOutcome extends Outcome {
  /** If PostgreSQL found no table, the one that a documented fallback of inbox-sim may use. */
  readonly fallback: Relation | undefined;
}

export interface ReferenceRun {
  readonly outcomes: ReadonlyMap<SqlCase, ReferenceOutcome>;
  readonly finalRows: RowCounts;
}

interface Relation {
  readonly database: string;
  readonly schema: string;
  readonly name: string;
  /** A `relkind`, `f` for a function or `e` for an enum. */
  readonly kind: string;
}

/** A table's name is also the name of its row type. */
const missingName = /^(?:relation|type|function) "?([^"(]+).* does not exist$/;
const textTypes = { getTypeParser: () => (text: string) => text };

/** Creates a database with an owner who is not a superuser, in place of an earlier one. Returns the owner's URL. */
export async function createDatabase(server: EmbeddedServer, name: string): Promise<string> {
  const owner = ownerName(name);
  await server.ask(`DROP DATABASE IF EXISTS ${name} WITH (FORCE)`);
  await server.ask(`DROP ROLE IF EXISTS ${owner}; CREATE ROLE ${owner} LOGIN PASSWORD 'test'`);
  await server.ask(`CREATE DATABASE ${name} OWNER ${owner}`);
  return `postgres://${owner}:test@127.0.0.1:${server.port}/${name}?sslmode=disable`;
}

/** Runs a workload's SQL unedited, on one real database for each of its databases. */
export async function runReference(server: EmbeddedServer, workload: Workload): Promise<ReferenceRun> {
  const clients = new Map<string, pg.Client>();
  try {
    const relations: Relation[] = [];
    for (const database of workload.databases) {
      const client = await connect(await loadSchema(server, database));
      clients.set(database.name, client);
      relations.push(...(await listRelations(client)));
    }
    let rows = await readTables(clients, relations);
    const outcomes = new Map<SqlCase, ReferenceOutcome>();
    for (const sqlCase of workload.cases) {
      const { reply, missing } = await execute(clients.get(sqlCase.database)!, sqlCase.referenceSql);
      const before = rows;
      rows = await readTables(clients, relations);
      const fallback = missing && !sqlCase.forbidsFallback ? findFallback(missing, sqlCase, relations) : undefined;
      outcomes.set(sqlCase, { reply, changes: sumRows([rows], [before]), fallback });
    }
    return { outcomes, finalRows: rows };
  } finally {
    for (const client of clients.values()) await client.end();
  }
}

async function connect(url: string): Promise<pg.Client> {
  const client = new pg.Client({ connectionString: url, types: textTypes });
  await client.connect();
  return client;
}

/** Like a migration tool, it uses a connection of its own. */
async function loadSchema(server: EmbeddedServer, database: DatabaseDefinition): Promise<string> {
  const url = await createDatabase(server, database.name);
  const client = await connect(url);
  await client.query(schemaSql(database)).finally(() => client.end());
  return url;
}

async function listRelations(client: pg.Client): Promise<Relation[]> {
  const { rows } = await client.query<Relation>(`
    SELECT current_database() AS database, nspname AS schema, name, kind FROM (
      SELECT relname, relkind, relnamespace FROM pg_class WHERE relkind IN ('r', 'v', 'S')
      UNION SELECT proname, 'f', pronamespace FROM pg_proc
      UNION SELECT typname, 'e', typnamespace FROM pg_type WHERE typtype = 'e') objects (name, kind, namespace)
    JOIN pg_namespace n ON n.oid = namespace WHERE nspname NOT IN ('pg_catalog', 'information_schema')`);
  return rows;
}

async function execute(client: pg.Client, text: string): Promise<{ reply: Reply; missing?: string | undefined }> {
  try {
    const { rowCount, fields, rows } = await client.query({ text, rowMode: 'array' });
    return { reply: { count: rowCount, columns: fields.map((field) => field.name), rows } };
  } catch (error) {
    if (!(error instanceof pg.DatabaseError)) throw error;
    return { reply: { error: error.code! }, missing: missingName.exec(error.message)?.[1] };
  }
}

async function readTables(clients: ReadonlyMap<string, pg.Client>, relations: readonly Relation[]): Promise<RowCounts> {
  const contents: RowCounts[] = [];
  for (const { database, schema, name } of relations.filter((relation) => relation.kind === 'r')) {
    const { rows } = await clients.get(database)!.query(`SELECT * FROM "${schema}"."${name}"`);
    const isBare = findByBareName(database, name, relations)?.schema === schema;
    contents.push(countRows(database, isBare ? name : `${schema}.${name}`, rows));
  }
  return sumRows(contents);
}

function findByBareName(database: string, name: string, relations: readonly Relation[]): Relation | undefined {
  const matches = relations.filter((relation) => relation.database === database && relation.name === name);
  return matches.length === 1 ? matches[0] : matches.find((relation) => relation.schema === 'public');
}

function findFallback(missing: string, sqlCase: SqlCase, relations: readonly Relation[]): Relation | undefined {
  const [name, database = sqlCase.database] = missing.split('.').reverse();
  return findByBareName(database, name!, relations);
}
