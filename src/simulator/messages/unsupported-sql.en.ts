import type { UnsupportedSqlCode } from '../../common/model/unsupported-sql.ts';

const defineInSchema = 'define it in the database\'s "schema"';
const removeIt = 'remove it';
const unsupportedSessionState = (stateName: string) => ({
  why: `${stateName} belongs to a session, and the query of an invariant may only read rows`,
  instead: 'move it to a step or a handler, which may use it',
});

/** Why a SQL statement is not allowed, and what to use instead. */
export const unsupportedSql: Readonly<Record<UnsupportedSqlCode, { readonly why: string; readonly instead: string }>> =
  {
    copy: {
      why: 'it needs a data stream from the client or a file on the server',
      instead: 'use INSERT, or list the rows in the database\'s "rows"',
    },
    'schema-change': { why: 'the schema cannot change once the steps start', instead: defineInSchema },
    'temporary-table': {
      why: 'the simulator tracks only the tables of the schema',
      instead: defineInSchema,
    },
    'select-into': {
      why: 'it creates a table',
      instead: `if you need a table, ${defineInSchema}; to save a value, use "as"`,
    },
    'session-setting': {
      why: 'it outlives the transaction, and the simulator manages the settings of a session',
      instead: 'use SET LOCAL within the transaction',
    },
    'search-path': {
      why: "the simulator uses search_path to select the session's database",
      instead: 'set the actor\'s database in "actors"',
    },
    notification: {
      why: 'only the sessions of actors and of inline code can listen, and an invariant cannot notify',
      instead: 'run it in a step or in inline code',
    },
    'prepared-statement': unsupportedSessionState('a prepared statement'),
    'cursor-with-hold': unsupportedSessionState('a cursor WITH HOLD'),
    'session-lock': unsupportedSessionState('this lock'),
    'sequence-memory': unsupportedSessionState('the last value of a sequence'),
    'transaction-id': {
      why: 'a transaction id read as a number or text depends on what ran before',
      instead: 'use pg_current_xact_id() and pg_current_snapshot() without a cast',
    },
    role: { why: 'roles and privileges are not simulated', instead: removeIt },
    'two-phase-commit': {
      why: 'prepared transactions are disabled, as they are by default in PostgreSQL',
      instead: 'use two ordinary transactions, whose commits can fail independently',
    },
    library: { why: 'it loads a library file on the server', instead: removeIt },
    maintenance: { why: 'the simulator handles maintenance, and no scenario depends on it', instead: removeIt },
    server: { why: "it affects the whole server, not just the scenario's database", instead: removeIt },
    extension: {
      why: 'only the extensions that PGlite ships are available, and only in "schema"',
      instead: 'leave it out (pg_dump has --exclude-extension)',
    },
    schema: {
      why: 'schemas cannot change once the steps start',
      instead: defineInSchema,
    },
    'server-file': {
      why: 'it reads files on the server',
      instead: 'list the rows in the database\'s "rows"',
    },
    sleep: { why: 'scenarios run on a simulated clock', instead: 'add a step such as "advance: 5s"' },
    'other-server': {
      why: 'one database cannot connect to another',
      instead: 'read in one step, save the result with "as", and write in another step',
    },
  };
