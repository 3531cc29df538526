import type { Instant } from '../../../common/base/time.ts';
import type { Row, RowChange } from '../../../common/model/sql.ts';
import type { BackendReply } from '../backend-reply.ts';
import type { WaitError } from '../backends/process.ts';
import { BaseSession } from '../base-session.ts';
import type { ConversionResult, DriverSession, ResumedStatement, SessionResult } from '../database.ts';
import type { Conversion } from '../driver/binary-format.ts';
import type { DriverSql } from '../driver/driver-sql.ts';
import type { SchemaMap } from '../schemas/schema-map.ts';
import type { SessionSql } from '../schemas/session-sql.ts';
import type { SessionCall } from '../session-call.ts';
import type { DatabaseRoles } from '../setup-sql.ts';
import { isWord, splitStatements } from '../sql/split.ts';
import { mentionsListen } from '../sql/traits.ts';
import type { WaitTimeouts } from '../wait-timeouts.ts';
import type { ServerConnection } from './connection.ts';
import type { ServerTable } from './tables.ts';
import type { SentStatement, Waiter } from './wait-detector.ts';

/** A scenario's database on a server. */
export interface ServerDatabase {
  readonly name: string;
  readonly schemas: SchemaMap;
  readonly sql: SessionSql;
  /** Whether the run has taken the lock that protects extensions. */
  usesExtensions?: true;
  readonly definition: string;
  /** Whether its definition may expose or compare transaction ids. */
  readonly usesTransactionIds: boolean;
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
  /** The error, if no reply arrived. */
  error: Error | null;
  /** The statement's position in the order of blocking; null if it has not blocked. */
  blockOrder: number | null;
  readonly sentAt: Instant;
  /** The last wait that a call has seen: when it began on the virtual clock, and on the server's. */
  wait: { readonly since: Instant; readonly serverSince: string | null };
  /** Those of the session before the call. */
  readonly timeouts: WaitTimeouts;
  /** The `lock_timeout` that the waiting code has set, if any. Only that of a function's SET clause can be known. */
  codeTimeout: number | 'unknown' | null;
  /** Replaces the error of a statement that we canceled. */
  injectedError: WaitError | null;
}

export type ConnectedSession = ServerSession & { readonly connection: ServerConnection };

/** Executes the calls of a {@link ServerSession}. */
export interface SessionExecutor {
  call(session: ServerSession, call: SessionCall): Promise<SessionResult>;
  convert(session: ServerSession, conversion: Conversion): Promise<ConversionResult<string>>;
  uncommitted(session: ServerSession): Promise<readonly RowChange[]>;
  cancel(session: ServerSession, code: string, message: string): Promise<readonly ResumedStatement[]>;
  close(session: ServerSession): Promise<readonly ResumedStatement[]>;
}

/** A session on a server. Its connection is opened by the first call. */
export class ServerSession extends BaseSession implements DriverSession {
  readonly database: ServerDatabase;
  readonly executor: SessionExecutor;
  connection: ServerConnection | null = null;
  sent: SentCall | null = null;
  waitsFor: readonly Waiter[] = [];
  isClosed = false;
  mayListen: boolean;
  mayHaveTimeouts: boolean;
  hasSkippedDeadlockCheck = false;
  /** False if the role and search path may have changed and must be set again. */
  identityIsSet = false;
  /** The virtual time last set on the connection. */
  clock: Instant | null = null;
  /** The expected values of the protected settings. */
  settings: Row = [];

  constructor(name: string, database: ServerDatabase, executor: SessionExecutor, driver: DriverSql | null = null) {
    super(name, database.readOnly, driver);
    this.database = database;
    this.executor = executor;
    this.mayListen = mentionsListen(database.definition);
    this.mayHaveTimeouts = /_timeout/i.test(database.definition);
  }

  protected call(call: SessionCall): Promise<SessionResult> {
    return this.executor.call(this, call);
  }

  protected convert(conversion: Conversion): Promise<ConversionResult<string>> {
    return this.executor.convert(this, conversion);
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

/** Whether the call ends a transaction. Only the first keyword is checked, so ROLLBACK TO also matches. */
export function endsTransaction({ kind, text }: SessionCall): boolean {
  if (kind === 'describe') return false;
  const [first] = splitStatements(text)[0]?.tokens ?? [];
  return kind === 'commit' || kind === 'rollback' || isWord(first, 'commit', 'end', 'rollback', 'abort');
}
