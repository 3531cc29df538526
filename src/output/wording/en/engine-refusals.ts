import type { UnsupportedWait } from '../../../common/model/refusal.js';
import type { EngineRefusal } from '../../../servers/postgres/database.js';

const useRealServer = 'Run it on a real server: --postgres local.';

/** Why a database engine rejects a request. `why` is a text from {@link waitObstacles}, or empty. */
export const engineRefusals: Readonly<
  Record<EngineRefusal['reason'], (session: string, other: string, why: string) => string>
> = {
  setting: (session, setting) =>
    `${session} changed ${setting}, which the simulator manages: it keeps each session's database and clock in settings. Do not change ${setting}.`,
  isolation: (session, other) =>
    `${session} sends a statement while ${other} has a transaction above READ COMMITTED open; the embedded PostgreSQL would lose its snapshot. ${useRealServer}`,
  deferred: (session, other) =>
    `${session} sends a statement while ${other} has a transaction open in a database with deferred constraints; the embedded PostgreSQL would check them too early. ${useRealServer}`,
  'comes-back': (session) =>
    `${session} continues its transaction after another session ran a statement, but the embedded PostgreSQL would lose part of its state: a transaction id that was already read, a cursor, a setting or an advisory lock after a savepoint, or a truncated or locked table. The transaction can only commit or roll back. ${useRealServer}`,
  'not-parked': (session) =>
    `the transaction of ${session} has state that the embedded PostgreSQL cannot keep while another session runs a statement. ${useRealServer}`,
  'too-many': (session) =>
    `${session} exceeds the embedded PostgreSQL's limit on open transactions. End some of them first, or run it on a real server: --postgres local.`,
  waits: (session, other, why) => {
    const blocker = other === '' ? 'another session' : other;
    const reason = why === '' ? 'might give a different result than on a real server' : why;
    return `a statement of ${session} would have to wait for ${blocker}, but the embedded PostgreSQL cannot simulate this wait: the statement ${reason}. ${useRealServer}`;
  },
  'lock-waits': (session, other) =>
    `${session} sends a statement while ${other} has a transaction open, and this build of the embedded PostgreSQL cannot detect lock waits. ${useRealServer}`,
  views: (session, other) =>
    `${session} queries the state of the server's sessions while ${other} has a transaction open; the embedded PostgreSQL runs all sessions on one backend. ${useRealServer}`,
  'server-only': (session, words) =>
    `${session} uses ${words}, which needs a dedicated backend; the embedded PostgreSQL runs all sessions on one backend. ${useRealServer}`,
  'refused-sql': (session, words, why) =>
    `${session} sent ${words}, which inbox-sim does not run, even with --postgres: ${why}.`,
  'own-schema': (session, database) =>
    `${session} uses its database name ${database} as a schema, but on a server that schema has a different name. Remove the schema prefix.`,
  'locked-table': (session) =>
    `${session} holds an ACCESS EXCLUSIVE lock on a table, so the simulator cannot read the rows. End its transaction first.`,
  'saved-state': () => 'saving and restoring a database is not supported on a real server.',
};

/** Why a statement cannot wait for a lock. Each text follows the words "the statement". */
export const waitObstacles: Readonly<Record<UnsupportedWait['kind'], (words: string) => string>> = {
  clause: (words) => `uses ${words} before the wait; move that part into a separate statement`,
  function: (words) => `calls ${words}, which may return a different value after the wait`,
  sequence: () => 'takes values from a sequence for several rows; insert the rows one by one',
  conflict: (words) => `may have skipped a duplicate in ${words}, and rows of that table changed during the wait`,
  exception: () => 'gets a deadlock or a timeout inside a block with EXCEPTION',
};
