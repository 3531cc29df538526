import type { Instant } from '../../base/time.js';
import type { SqlValue } from '../../model/sql.js';
import type { Executed, Session } from '../../postgres/ports.js';
import { describeStatement } from '../../postgres/sql/statement.js';
import type { Failure } from '../operations/server-call.js';

/** What PostgreSQL does when one of its time limits is over: it cancels the statement that waits, or ends the session. */
const timeoutActions = {
  statement_timeout: { ends: 'statement', code: '57014', message: 'canceling statement due to statement timeout' },
  lock_timeout: { ends: 'statement', code: '55P03', message: 'canceling statement due to lock timeout' },
  transaction_timeout: {
    ends: 'session',
    code: '25P04',
    message: 'terminating connection due to transaction timeout',
  },
  idle_in_transaction_session_timeout: {
    ends: 'session',
    code: '25P03',
    message: 'terminating connection due to idle-in-transaction timeout',
  },
} as const;
export type TimeoutSetting = keyof typeof timeoutActions;

/** Those that can end a statement come first: of two that are over at once, PostgreSQL reports the earlier of these. */
const settings = Object.keys(timeoutActions) as TimeoutSetting[];

type Limits = Partial<Record<TimeoutSetting, number>>;

/** A time limit that is over at `instant`. */
export interface Timeout {
  readonly setting: TimeoutSetting;
  readonly instant: Instant;
  readonly ends: 'statement' | 'session';
  readonly failure: Failure;
}

/** Shows or sets a time limit, as far as its words tell. */
const mentionsTimeout = /(?:lock|statement|transaction|session)_timeout\b|\bpg_settings\b|\bshow\s+all\b/i;

const millisecondsPerUnit: Readonly<Record<string, number>> = {
  ms: 1,
  s: 1000,
  min: 60_000,
  h: 3_600_000,
  d: 86_400_000,
};

/**
 * The time limits that a transaction has set for itself (`SET LOCAL lock_timeout = '2s'`). The clock of a scenario is virtual, so
 * PostgreSQL gets them only for as long as a statement may look at them, and the scenario's clock decides when one is over.
 */
export class SessionTimeouts {
  #limits: Limits = {};
  readonly #savepoints: { readonly name: string; readonly limits: Limits }[] = [];
  #inTransaction = false;
  #transactionStart: Instant = 0;
  /** Since when the session has waited or idled. */
  #lastActivity: Instant = 0;

  constructor(readonly session: Session) {}

  async execute(statement: string, parameters: readonly SqlValue[], now: Instant): Promise<Executed> {
    const usesTimeouts = mentionsTimeout.test(statement);
    if (usesTimeouts) await this.#setOnServer(this.#limits);
    const executed = await this.session.execute(statement, parameters);
    const { answer, transaction } = executed;
    this.#lastActivity = now;
    if (!this.#inTransaction) this.#transactionStart = now;
    this.#inTransaction = transaction !== 'none';
    if (!this.#inTransaction) this.#clear();
    else if (answer.kind === 'done') this.#trackSavepoints(statement, now);
    if (usesTimeouts && transaction === 'open' && answer.kind === 'done') {
      this.#limits = await this.#readFromServer(statement);
      await this.#setOnServer(Object.fromEntries(Object.keys(this.#limits).map((name) => [name, 0])));
    }
    return executed;
  }

  /** Its statement has ended, maybe after a wait. */
  statementEnded(now: Instant): void {
    this.#lastActivity = now;
  }

  /** The first time limit that is over unless the session is asked before, or unless what it waits for comes. */
  next(isBlocked: boolean): Timeout | null {
    if (!this.#inTransaction && !isBlocked) return null;
    const inactive = isBlocked ? 'idle_in_transaction_session_timeout' : 'statement_timeout, lock_timeout';
    let next: Timeout | null = null;
    for (const setting of settings) {
      const limit = this.#limits[setting];
      if (limit === undefined || inactive.includes(setting)) continue;
      const instant = (setting === 'transaction_timeout' ? this.#transactionStart : this.#lastActivity) + limit;
      const { ends, code, message } = timeoutActions[setting];
      if (next && next.instant <= instant) continue;
      next = { setting, instant, ends, failure: { code, constraint: null, position: null, message } };
    }
    return next;
  }

  #clear(): void {
    this.#limits = {};
    this.#savepoints.length = 0;
  }

  /** What is set behind a savepoint goes when the transaction goes back to it; another transaction begins without limits. */
  #trackSavepoints(statement: string, now: Instant): void {
    if (Object.keys(this.#limits).length === 0 && this.#savepoints.length === 0 && !/savepoint/i.test(statement))
      return;
    const { kind, chain } = describeStatement(statement);
    const name = /"(?:[^"]|"")+"|[^\s;]+(?=\s*;?\s*$)/.exec(statement)?.[0].toLowerCase() ?? '';
    if (chain) {
      this.#clear();
      this.#transactionStart = now;
    } else if (kind === 'savepoint') this.#savepoints.push({ name, limits: this.#limits });
    if (kind !== 'rollback-to' && kind !== 'release') return;
    const at = this.#savepoints.findLastIndex((savepoint) => savepoint.name === name);
    if (at < 0) return;
    if (kind === 'rollback-to') this.#limits = this.#savepoints[at]?.limits ?? {};
    this.#savepoints.length = kind === 'release' ? at : at + 1;
  }

  async #setOnServer(limits: Limits): Promise<void> {
    for (const [name, milliseconds] of Object.entries(limits)) {
      await this.session.execute(`SET LOCAL ${name} = ${milliseconds}`);
    }
  }

  /** SHOW takes no snapshot, so that the transaction is as it was. Not every server has each of them. */
  async #readFromServer(statement: string): Promise<Limits> {
    const limits: Limits = {};
    for (const setting of settings) {
      const isNamed = new RegExp(String.raw`\b${setting}\b`, 'i').test(statement);
      if (!isNamed && this.#limits[setting] === undefined) continue;
      const { answer } = await this.session.execute(`SHOW ${setting}`);
      const shown = answer.kind === 'done' ? answer.result.rows[0]?.[0] : null;
      const [, number = '0', unit = 'ms'] = /^(\d+)(\w*)$/.exec(shown ?? '') ?? [];
      const milliseconds = Number(number) * (millisecondsPerUnit[unit] ?? 1);
      if (milliseconds > 0) limits[setting] = milliseconds;
    }
    return limits;
  }
}
