import { assertDefined } from '../../../../src/common/base/assert.ts';
import type { RowChange } from '../../../../src/common/model/sql.ts';
import type {
  Database,
  DatabaseServer,
  ResumedStatement,
  Session,
  SessionResult,
} from '../../../../src/servers/postgres/database.ts';
import type { Schedule } from '../../../support/random-schedules/schedule.ts';
import { begin, schema } from '../../../support/random-schedules/schema.ts';

/** The result of a schedule on one engine: a line for each statement, then the rows. */
export interface Played {
  readonly lines: readonly string[];
  /** Why the engine did not finish, unsupported SQL included. */
  readonly failure: string | null;
  /**
   * The first line at which several statements could resume at once, in an order that PostgreSQL does not define;
   * Infinity if there is none.
   */
  readonly open: number;
}

/**
 * The embedded engine never vacuums its catalogue after TRUNCATE, so a database is replaced after this many schedules.
 */
const schedulesPerDatabase = 1000;

/** A session is identified by its index. Blocking sessions are listed in this order. */
const sessionNames = ['S0', 'S1', 'S2'];

const unlockAll = 'SELECT pg_advisory_unlock_all()';

/** A database and its sessions. */
interface Stage {
  readonly database: Database;
  readonly sessions: readonly Session[];
}

/** Runs schedules on one engine, one after another. */
export class Player {
  readonly server: DatabaseServer;
  #stage: Stage | null = null;
  #played = 0;
  /** Statements that may have changed the tables since they were last restored. */
  #written = '';

  constructor(server: DatabaseServer) {
    this.server = server;
  }

  async play(schedule: Schedule): Promise<Played> {
    const { database, sessions: all } = await this.#begin(schedule);
    const takesSessionLocks = schedule.some(({ text }) => text.includes('advisory_lock'));
    const sessions = new Set<Session>();
    const blocked = new Map<Session, readonly string[]>();
    const lastSent = new Map<Session, string>();
    const lines: string[] = [];
    let open = Number.POSITIVE_INFINITY;
    const sessionOf = (index: number): Session => {
      const session = assertDefined(all[index], 'session');
      sessions.add(session);
      return session;
    };
    const note = (session: Session, text: string, { answer, changes, transaction, resumed }: SessionResult) => {
      lastSent.set(session, text);
      if (countWaitersBehind(session.name, blocked) > 1) open = Math.min(open, lines.length);
      if (answer.kind === 'blocked') blocked.set(session, answer.by);
      for (const statement of resumed) blocked.delete(statement.session);
      lines.push(
        [
          `${session.name} ${text}`,
          shown({ session, answer, changes, transaction } as ResumedStatement, text),
          ...resumed.map((statement) => shown(statement, lastSent.get(statement.session) ?? '')),
        ].join(' | '),
      );
    };
    try {
      for (const { session: index, text } of schedule) {
        const session = sessionOf(index);
        if (!blocked.has(session)) note(session, text, await session.execute(text));
      }
      // A session that is still blocked at the end resumes after the others have ended.
      for (let round = 0; round <= sessions.size; round++) {
        for (const session of sessions) {
          if (!blocked.has(session)) note(session, 'COMMIT', await session.commit());
          if (!blocked.has(session) && takesSessionLocks) note(session, unlockAll, await session.execute(unlockAll));
        }
      }
      // PostgreSQL does not detect a deadlock that includes a wait for a safe snapshot.
      if (blocked.size > 0) {
        this.#stage = null;
        return { lines, failure: null, open };
      }
      for (const { table, rows } of await database.tables()) lines.push(`${table}: ${JSON.stringify(rows)}`);
    } catch (error) {
      // The open transactions cannot be finished now, so the next schedule gets a new database.
      this.#stage = null;
      return { lines, failure: `${(error as Error).stack}`, open };
    }
    return { lines, failure: null, open };
  }

  /** A database with its initial rows, and its sessions, which all schedules reuse. */
  async #begin(schedule: Schedule): Promise<Stage> {
    if (!this.#stage || ++this.#played % schedulesPerDatabase === 0) {
      await this.server.reset();
      const database = await this.server.createDatabase('d', schema);
      this.#written = schema;
      this.#stage = { database, sessions: sessionNames.map((name) => database.session(name)) };
    }
    const [first] = this.#stage.sessions;
    for (const text of begin(this.#written)) {
      const { answer } = await assertDefined(first, 'session').execute(text);
      if (answer.kind !== 'done') throw new Error(`${text}: ${JSON.stringify(answer)}`);
    }
    this.#written = schedule.map(({ text }) => text).join('\n');
    return this.#stage;
  }
}

/** The number of other sessions that wait for `name`, directly or in a chain. */
function countWaitersBehind(name: string, blocked: ReadonlyMap<Session, readonly string[]>): number {
  const reached = new Set([name]);
  for (const blocker of reached) {
    for (const [waiter, by] of blocked) if (by.includes(blocker)) reached.add(waiter.name);
  }
  return reached.size - 1;
}

function shown(
  {
    session,
    answer,
    changes,
    transaction,
  }: ResumedStatement | (Omit<ResumedStatement, 'answer'> & { answer: SessionResult['answer'] }),
  text: string,
): string {
  const what = describeAnswer(answer, text);
  const committed = inAnyOrder(changes).map(({ table, kind, before, after }) => `${kind} ${table} ${before} ${after}`);
  return [session.name, what, transaction, ...committed].join(' ; ');
}

function describeAnswer(answer: ResumedStatement['answer'] | SessionResult['answer'], text: string): string {
  if (answer.kind === 'done')
    return `${answer.result.tag} ${JSON.stringify(sortedUnlessOrdered(answer.result.rows, text))}`;
  return answer.kind === 'error'
    ? `${answer.failure.code} ${answer.failure.constraint}`
    : `blocked by ${answer.by.join(', ')}`;
}

function sortedUnlessOrdered(rows: readonly (readonly (string | null)[])[], text: string): unknown {
  return /^SELECT .* ORDER BY/.test(text) ? rows : rows.map((row) => JSON.stringify(row)).toSorted();
}

/** The rows that one statement changes come in physical order, which is undefined. */
function inAnyOrder(changes: readonly RowChange[]): RowChange[] {
  const runs: RowChange[][] = [];
  for (const change of changes) {
    const last = runs.at(-1);
    if (last?.[0]?.table === change.table && last[0].kind === change.kind) last.push(change);
    else runs.push([change]);
  }
  const text = ({ before, after }: RowChange) => JSON.stringify([before, after]);
  return runs.flatMap((run) => run.toSorted((one, other) => (text(one) < text(other) ? -1 : 1)));
}
