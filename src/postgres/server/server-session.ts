import type { Instant } from '../../base/time.js';
import type { Row, RowChange, SqlValue } from '../../model/sql.js';
import type { BackendReply } from '../backend-reply.js';
import { executeOnStandby } from '../changes/hot-standby.js';
import type { ResumedStatement, Session, SessionResult } from '../ports.js';
import type { SessionCall } from '../session-call.js';
import type { DatabaseRoles } from '../setup-sql.js';
import type { ServerConnection } from './connection.js';
import type { ServerTable } from './tables.js';
import type { SentStatement, Waiter } from './wait-detector.js';

/** A scenario's database on a server. */
export interface ServerDatabase {
  /** The quoted schemas of its extensions; missing if its definition asks for none. */
  extensionSchemas?: Set<string>;
  readonly name: string;
  /** The schema's name on the server, unquoted. */
  readonly schema: string;
  readonly definition: string;
  /** True for a replica. */
  readonly readOnly: boolean;
  /** Null if the URL's user is not a superuser. Sessions then run as that user, who also owns the tables. */
  readonly roles: DatabaseRoles | null;
  tables: readonly ServerTable[];
  /** The OIDs of each table's column types, in `SELECT *` order. */
  readonly columnTypes: Map<string, readonly number[]>;
}

/** A call in flight, and its reply once it arrives. */
export interface SentCall extends SentStatement {
  readonly call: SessionCall;
  reply: BackendReply | null;
  /** Why no reply came. */
  error: Error | null;
  /** The statement's position in the order of blocking; null if it has not blocked. */
  blockOrder: number | null;
}

/** Executes the calls of a {@link ServerSession}. */
export interface SessionExecutor {
  call(session: ServerSession, call: SessionCall): Promise<SessionResult>;
  uncommitted(session: ServerSession): Promise<readonly RowChange[]>;
  cancel(session: ServerSession, code: string, message: string): Promise<readonly ResumedStatement[]>;
  close(session: ServerSession): Promise<readonly ResumedStatement[]>;
}

/** A session on a server. Its connection is opened by the first call. */
export class ServerSession implements Session {
  connection: ServerConnection | null = null;
  sent: SentCall | null = null;
  waitsFor: readonly Waiter[] = [];
  closed = false;
  /** False if the role and search path may have changed and must be set again. */
  identityIsSet = false;
  /** The virtual time last set on the connection. */
  clock: Instant | null = null;
  /** The expected values of the protected settings. */
  settings: Row = [];

  constructor(
    readonly name: string,
    readonly database: ServerDatabase,
    readonly executor: SessionExecutor,
  ) {}

  begin(): Promise<SessionResult> {
    return this.executor.call(this, { kind: 'begin', text: '', parameters: [] });
  }

  execute(statement: string, parameters: readonly SqlValue[] = []): Promise<SessionResult> {
    const send = () => this.executor.call(this, { kind: 'execute', text: statement, parameters });
    if (!this.database.readOnly) return send();
    const raise = (text: string, message: string) =>
      this.executor.call(this, { kind: 'raise', text, parameters: [message] });
    return executeOnStandby(statement, send, raise);
  }

  commit(): Promise<SessionResult> {
    return this.executor.call(this, { kind: 'commit', text: '', parameters: [] });
  }

  rollback(): Promise<SessionResult> {
    return this.executor.call(this, { kind: 'rollback', text: '', parameters: [] });
  }

  raise(code: string): Promise<SessionResult> {
    return this.executor.call(this, { kind: 'raise', text: code, parameters: [] });
  }

  uncommitted(): Promise<readonly RowChange[]> {
    return this.executor.uncommitted(this);
  }

  cancel(code: string, message: string): Promise<readonly ResumedStatement[]> {
    return this.executor.cancel(this, code, message);
  }

  close(): Promise<readonly ResumedStatement[]> {
    return this.executor.close(this);
  }
}

/** Checks only the first keyword of a statement, so ROLLBACK TO counts too. */
export function endsTransaction({ kind, text }: SessionCall): boolean {
  return kind === 'commit' || kind === 'rollback' || /^\s*(?:commit|end|rollback|abort)\b/i.test(text);
}
