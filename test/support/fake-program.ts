import type {
  DeliveredRecord,
  ExternalHandler,
  HostResult,
  HostSession,
  ProgramFailure,
  SqlHost,
} from '../../src/common/model/external-handler.ts';
import type { Outcome } from '../../src/common/model/names.ts';
import { closesSession, type SqlValue } from '../../src/common/model/sql.ts';

/** Rejects with the SQLSTATE as its message, or with `lost`. */
export type Query = (statement: string, ...parameters: SqlValue[]) => Promise<HostResult>;

export interface FakeContext {
  /** Uses one connection, and opens another after it has closed. */
  readonly query: Query;
  readonly host: SqlHost;
  /** The program's log. The hints of SQL errors go here. */
  readonly log: string[];
}

export type FakeHandler = (record: DeliveredRecord, context: FakeContext) => Promise<Outcome | ProgramFailure>;

export function queryOn(connect: () => HostSession, log: string[] = []): Query {
  let session: HostSession | null = null;
  return async (statement, ...parameters) => {
    session ??= connect();
    const reply = await session.execute({ statement, parameters, parameterTypes: [] });
    if (reply.kind === 'done') return reply.value;
    if (reply.kind === 'lost' || closesSession(reply.failure.code)) {
      session.close();
      session = null;
    } else if (reply.hint) log.push(reply.hint);
    throw new Error(reply.kind === 'lost' ? 'lost' : reply.failure.code);
  };
}

/** An external handler without a process or a port. If the handler throws, it replies `unknown`. */
export function fakeProgram(handler: FakeHandler = inboxHandler): ExternalHandler & { starts: number; kills: number } {
  return {
    command: 'fake',
    starts: 0,
    kills: 0,
    start(host) {
      this.starts++;
      const log: string[] = [];
      const context = { host, log, query: queryOn(() => host.connect(), log) };
      return {
        handle: (record) =>
          handler(record, context).then(
            (outcome) => (typeof outcome === 'string' ? { kind: 'answer', outcome, reason: null } : outcome),
            (error: Error) => ({ kind: 'answer', outcome: 'unknown', reason: error.message }),
          ),
        log: () => log,
        kill: async () => void this.kills++,
      };
    },
  };
}

export async function tryInbox(query: Query, { value }: DeliveredRecord): Promise<boolean> {
  const insert = 'INSERT INTO inbox VALUES ($1) ON CONFLICT DO NOTHING RETURNING event_id';
  return (await query(insert, JSON.parse(value ?? '').event_id ?? null)).rows.length > 0;
}

export async function saveHistory(query: Query, { value }: DeliveredRecord): Promise<void> {
  const event = JSON.parse(value ?? '');
  const values = ['event_id', 'ticket_id', 'from_status', 'to_status', 'changed_at'].map((name) => event[name] ?? null);
  await query('INSERT INTO history_events VALUES ($1, $2, $3, $4, $5)', ...values);
}

/** The correct handler of the lesson. */
export const inboxHandler: FakeHandler = async (record, { query }) => {
  await query('BEGIN');
  try {
    const isNew = await tryInbox(query, record);
    if (isNew) await saveHistory(query, record);
    await query(isNew ? 'COMMIT' : 'ROLLBACK');
    return isNew ? 'applied' : 'already-applied';
  } catch (error) {
    await query('ROLLBACK').catch(() => {});
    throw error;
  }
};
