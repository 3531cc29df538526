import type { WaitObstacle } from '../../../model/refusal.js';
import type { EngineRefusal } from '../../../postgres/ports.js';

const advice = 'Run it on a real server: --postgres URL.';

/** Why an engine does not do what a session asks. */
export const engineRefusals: Readonly<
  Record<EngineRefusal['reason'], (session: string, other: string, why: string) => string>
> = {
  setting: (session, setting) =>
    `${session} has changed ${setting}, which belongs to the simulator: sessions know their database and the virtual clock by their settings. Leave ${setting} as it is.`,
  isolation: (session, other) =>
    `${session} asks PostgreSQL for something while ${other} has a transaction above READ COMMITTED open; the embedded PostgreSQL would lose its snapshot. ${advice}`,
  deferred: (session, other) =>
    `${session} asks PostgreSQL for something while ${other} has a transaction open in a database with deferred constraints; the embedded PostgreSQL would check them too early. ${advice}`,
  'comes-back': (session) =>
    `${session} goes on with its transaction after another session has spoken, and something of it would be lost in the embedded PostgreSQL: a transaction id that somebody has seen, a cursor, a setting or an advisory lock behind a savepoint, an emptied or locked table. There it can only commit or roll back. ${advice}`,
  'not-parked': (session) =>
    `the transaction of ${session} holds something that the embedded PostgreSQL cannot keep while another session speaks. ${advice}`,
  'too-many': (session) =>
    `${session} has one open transaction more than the embedded PostgreSQL can keep. End some of them first, or run it on a real server: --postgres URL.`,
  waits: (session, other, why) => {
    const whom = other === '' ? 'another session' : other;
    const reason = why === '' ? 'might come to something else than on a server' : why;
    return `a statement of ${session} would have to wait for ${whom}, which the embedded PostgreSQL does not do here: the statement ${reason}. ${advice}`;
  },
  'lock-waits': (session, other) =>
    `${session} asks PostgreSQL for something while ${other} has a transaction open, and this build of the embedded PostgreSQL does not show when a statement waits. ${advice}`,
  views: (session, other) =>
    `${session} asks for the server's view of its sessions while ${other} has a transaction open; the embedded PostgreSQL has one session for all. ${advice}`,
  'server-only': (session, words) =>
    `${session} uses ${words}, which belongs to a session of its own; the embedded PostgreSQL has one session for all. ${advice}`,
  'own-schema': (session, database) =>
    `${session} names its own database ${database} in a statement, and on a server that schema has another name. Leave the name of the schema out.`,
  'locked-table': (session) =>
    `${session} keeps everybody from a table, so that its rows cannot be read. End its transaction first.`,
  'saved-state': () => 'rows cannot be put back on a server.',
};

export const waitObstacles: Readonly<Record<WaitObstacle['kind'], (words: string) => string>> = {
  statement: (words) => `is ${words}, and only INSERT, UPDATE, DELETE and SELECT ... FOR UPDATE can wait`,
  clause: (words) =>
    `has ${words}, and only a statement about one table can wait; another table can stand in a subquery`,
  query: () =>
    'has a subquery that refers to the row outside, locks rows, or calls a function that can change its answer',
  function: (words) => `calls ${words}, which may answer something else when the wait is over`,
  table: (words) => `writes to ${words}, which has triggers, rules or partitions`,
  view: (words) => `goes through the view ${words}; name the table instead`,
  range: (words) => `has ${words}; use WHERE and LIMIT instead`,
  sequence: () => 'draws numbers from a sequence for several rows; insert the rows one by one',
  parent: (words) => `refers to a row of ${words} whose key was written again during the wait`,
  'key-share': () => 'has FOR KEY SHARE, and one of its rows was updated during the wait; use FOR SHARE',
  'no-key': (words) => `is about ${words}, a table without a primary key`,
  'key-column': (words) => `sets ${words}, a column of a unique key`,
  rows: () => 'has changed or locked other rows before it comes to this one; take the rows one by one',
};
