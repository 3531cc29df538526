import { limits } from '../../common/base/limits.ts';
import type { UnsupportedError } from '../../servers/postgres/database.ts';

/** Why a database engine rejects a request. `explanation` is empty unless it rejects the SQL. */
export const unsupportedReasons: Readonly<
  Record<UnsupportedError['reason'], (session: string, other: string, explanation: string) => string>
> = {
  setting: (session, setting) =>
    `${session} changed ${setting}, which the simulator manages: it keeps each session's database and clock in settings. Do not change ${setting}.`,
  'too-many': (session) =>
    `${session} needs a backend, but the embedded PostgreSQL has only ${limits.backends} for sessions with a transaction, a lock or other state. End some of them first, or run it on a real server: --postgres local.`,
  'refused-sql': (session, statement, explanation) =>
    `${session} sent ${statement}, which inbox-sim does not run, even with --postgres: ${explanation}.`,
  'renamed-schema': (session, schema) => `${session}: ${renamedSchema(schema)}.`,
  'locked-table': (session) =>
    `${session} holds an ACCESS EXCLUSIVE lock on a table, so the simulator cannot read the rows. End its transaction first.`,
  'timeout-order': (session) =>
    `${session} waits for locks under several timers, and inbox-sim cannot determine which expires first. In a deadlock, use timeouts above 1s.`,
  'server-timeout': (session) =>
    `${session} depends on a timeout that a function sets or catches, or that ends a deadlock. A real server cannot run it on the virtual clock. Run the scenario without --postgres.`,
  'saved-state': () => 'saving and restoring a database is not supported on a real server.',
};

export function renamedSchema(schema: string): string {
  return `with several databases or --postgres URL, the schema ${schema} has another name, and inbox-sim cannot replace a name that SQL computes or passes as a value. Write ${schema}.NAME in the text of the statement, or omit the schema`;
}
