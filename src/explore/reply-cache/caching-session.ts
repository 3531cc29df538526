import { Bug } from '../../common/base/assert.ts';
import type { Instant } from '../../common/base/time.ts';
import type { RowChange, SqlValue } from '../../common/model/sql.ts';
import type { DriverSession, ResumedStatement, Session, SessionResult } from '../../servers/postgres/database.ts';
import type { ChannelNotification } from '../../servers/postgres/notifications.ts';
import type { DeferredBegin, Query, SessionTimes } from './server-state.ts';

/** The part of the caching server that its sessions call. */
export interface SessionHost {
  /** Registers a session and returns a key that is unique among the open sessions. */
  open(session: CachingSession): string;
  send(session: CachingSession, request: Pick<Query, 'kind' | 'text' | 'parameters'>): Promise<SessionResult>;
  end(session: CachingSession): Promise<readonly ResumedStatement[]>;
  uncommitted(session: CachingSession): Promise<readonly RowChange[]>;
}

const andChainPattern = /\band\s+chain\b/i;

export class CachingSession implements Session {
  readonly name: string;
  readonly database: string;
  readonly server: SessionHost;
  readonly scope: Query['scope'] | undefined;
  readonly key: string;
  readonly notifications: ChannelNotification[] = [];
  /** A BEGIN that is held back while the transaction holds no snapshot, locks or writes; otherwise null. */
  deferredBegin: DeferredBegin | null = null;
  /** Whether the transaction whose BEGIN is held back has run a query. */
  hasQueried = false;
  times: SessionTimes = { beganAt: null, activeAt: null, usesTimeouts: false };

  constructor(name: string, database: string, server: SessionHost, scope?: Query['scope']) {
    this.name = name;
    this.database = database;
    this.server = server;
    this.scope = scope;
    this.key = server.open(this);
  }

  /**
   * Call when one of this session's statements finishes or blocks. `text` is empty if the statement finished after a
   * wait.
   */
  noteActivity(text: string, { answer, transaction }: Omit<SessionResult, 'resumed'>, now: Instant): void {
    const usesTimeouts = this.times.usesTimeouts || 'lockTimeout' in answer || /_timeout/i.test(text);
    const isOpen = transaction !== 'none' || answer.kind === 'blocked';
    const startsChainedTransaction = andChainPattern.test(text);
    const beganAt = startsChainedTransaction ? now : (this.times.beganAt ?? now);
    this.times = { beganAt: isOpen ? beganAt : null, activeAt: isOpen && usesTimeouts ? now : null, usesTimeouts };
  }

  begin(): Promise<SessionResult> {
    return this.execute('BEGIN');
  }

  execute(text: string, parameters: readonly SqlValue[] = []): Promise<SessionResult> {
    return this.server.send(this, { kind: 'execute', text, parameters });
  }

  commit(): Promise<SessionResult> {
    return this.execute('COMMIT');
  }

  rollback(): Promise<SessionResult> {
    return this.execute('ROLLBACK');
  }

  raise(code: string): Promise<SessionResult> {
    return this.server.send(this, { kind: 'raise', text: code, parameters: [] });
  }

  async cancel(code: string, message: string): Promise<readonly ResumedStatement[]> {
    return (await this.server.send(this, { kind: 'cancel', text: code, parameters: [message] })).resumed;
  }

  uncommitted(): Promise<readonly RowChange[]> {
    return this.server.uncommitted(this);
  }

  close(): Promise<readonly ResumedStatement[]> {
    return this.server.end(this);
  }
}

/** Serves a module, whose protocol needs only `execute`. */
export class CachingDriverSession extends CachingSession implements DriverSession {
  describe = rejectDriverCall;
  toText = rejectDriverCall;
  toBinary = rejectDriverCall;
}

function rejectDriverCall(): never {
  throw new Bug('the reply cache cannot serve an external handler');
}
