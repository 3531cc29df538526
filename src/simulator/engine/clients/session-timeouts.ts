import type { Instant } from '../../../common/base/time.js';
import type { Session, SessionResult } from '../../../servers/postgres/database.js';
import { functionNameAt, someCodeToken } from '../../../servers/postgres/sql/code.js';
import { isWord, splitStatements } from '../../../servers/postgres/sql/split.js';
import { describeStatement } from '../../../servers/postgres/sql/statement.js';
import type { Failure } from '../operations/server-call.js';

/** When a timeout expires, PostgreSQL cancels the statement or ends the session. */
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

/** In order of priority: if two expire at the same instant, PostgreSQL reports the one listed first. */
const timeoutSettings = Object.keys(timeoutActions) as TimeoutSetting[];

type Limits = Partial<Record<TimeoutSetting, number>>;

/** A timeout that expires at `instant`. */
export interface Timeout {
  readonly setting: TimeoutSetting;
  readonly instant: Instant;
  readonly ends: 'statement' | 'session';
  readonly failure: Failure;
}

const settingFunctions = ['set_config', 'current_setting'];

/** A statement without one of these words cannot access a timeout, and need not be tokenized. */
const timeoutAccessHint = /_timeout|pg_settings|show/i;

/** A value as SHOW prints it, such as `2s` or `0`. */
const durationPattern = /^(\d+)(\w*)$/;

/**
 * Returns the timeout settings that a statement names. Returns null if it cannot access any, even by listing all
 * settings.
 */
function findTimeoutSettings(statement: string): TimeoutSetting[] | null {
  if (!timeoutAccessHint.test(statement)) return null;
  const mentionsSetting = (name: string) =>
    someCodeToken(statement, (tokens, index) => {
      if (tokens[index]?.value.toLowerCase() !== name) return false;
      // In `set_config('name', ...)`, the function name is two tokens before the setting.
      const isArgument = settingFunctions.includes(functionNameAt(tokens, index - 2));
      const isCommand = isWord(tokens[index - 1], 'local', 'session', 'show', 'reset', 'set');
      return isArgument || (isCommand && !isWord(tokens[0], 'update', 'insert', 'with'));
    });
  const mentionedSettings = timeoutSettings.filter(mentionsSetting);
  const readsAllSettings =
    mentionsSetting('all') || someCodeToken(statement, (tokens, index) => isWord(tokens[index], 'pg_settings'));
  return mentionedSettings.length > 0 || readsAllSettings ? mentionedSettings : null;
}

const millisecondsPerUnit: Readonly<Record<string, number>> = {
  ms: 1,
  s: 1000,
  min: 60_000,
  h: 3_600_000,
  d: 86_400_000,
};

/**
 * Runs a transaction's timeouts (`SET LOCAL lock_timeout = '2s'`) on the scenario's virtual clock. PostgreSQL would
 * measure real time, so this class keeps the values and sets them to 0 on the server. It restores them only for a
 * statement that may read or change them.
 */
export class SessionTimeouts {
  #limits: Limits = {};
  readonly #savepoints: { readonly name: string; readonly limits: Limits }[] = [];
  #inTransaction = false;
  #transactionStart: Instant = 0;
  /** When the session became blocked or idle. */
  #lastActivity: Instant = 0;

  constructor(readonly session: Session) {}

  async execute(statement: string, send: () => Promise<SessionResult>, now: Instant): Promise<SessionResult> {
    const mentionedSettings = findTimeoutSettings(statement);
    if (mentionedSettings) await this.#setOnServer(this.#limits);
    const executed = await send();
    const { answer, transaction } = executed;
    this.#lastActivity = now;
    if (!this.#inTransaction) this.#transactionStart = now;
    this.#inTransaction = transaction !== 'none';
    if (!this.#inTransaction) this.#clear();
    else if (answer.kind === 'done') this.#trackSavepoints(statement, now);
    if (mentionedSettings && transaction === 'open' && answer.kind === 'done') {
      this.#limits = await this.#readFromServer(mentionedSettings);
      await this.#setOnServer(Object.fromEntries(Object.keys(this.#limits).map((name) => [name, 0])));
    }
    return executed;
  }

  statementEnded(now: Instant): void {
    this.#lastActivity = now;
  }

  /** The timeout that expires first if the session stays blocked or idle. */
  nextTimeout(isBlocked: boolean): Timeout | null {
    if (!this.#inTransaction && !isBlocked) return null;
    const inapplicableSettings: readonly TimeoutSetting[] = isBlocked
      ? ['idle_in_transaction_session_timeout']
      : ['statement_timeout', 'lock_timeout'];
    let nextTimeout: Timeout | null = null;
    for (const setting of timeoutSettings) {
      const limit = this.#limits[setting];
      if (limit === undefined || inapplicableSettings.includes(setting)) continue;
      const instant = (setting === 'transaction_timeout' ? this.#transactionStart : this.#lastActivity) + limit;
      const { ends, code, message } = timeoutActions[setting];
      if (nextTimeout && nextTimeout.instant <= instant) continue;
      nextTimeout = { setting, instant, ends, failure: { code, constraint: null, position: null, message } };
    }
    return nextTimeout;
  }

  #clear(): void {
    this.#limits = {};
    this.#savepoints.length = 0;
  }

  /** ROLLBACK TO undoes the timeouts set after the savepoint. A chained transaction starts without timeouts. */
  #trackSavepoints(statement: string, now: Instant): void {
    const hasTrackedState = Object.keys(this.#limits).length > 0 || this.#savepoints.length > 0;
    if (!hasTrackedState && !/savepoint/i.test(statement)) return;
    const { kind, chain } = describeStatement(statement);
    const savepointName = splitStatements(statement)[0]?.tokens.at(-1)?.value ?? '';
    if (chain) {
      this.#clear();
      this.#transactionStart = now;
    } else if (kind === 'savepoint') this.#savepoints.push({ name: savepointName, limits: this.#limits });
    if (kind !== 'rollback-to' && kind !== 'release') return;
    const index = this.#savepoints.findLastIndex(({ name }) => name === savepointName);
    if (index < 0) return;
    if (kind === 'rollback-to') this.#limits = this.#savepoints[index]?.limits ?? {};
    // Both discard the later savepoints. RELEASE also discards the named one.
    this.#savepoints.length = kind === 'release' ? index : index + 1;
  }

  async #setOnServer(limits: Limits): Promise<void> {
    for (const [name, milliseconds] of Object.entries(limits)) {
      await this.session.execute(`SET LOCAL ${name} = ${milliseconds}`);
    }
  }

  /**
   * SHOW takes no snapshot, so it does not affect the transaction. Reads only the settings in use, because older
   * servers lack some.
   */
  async #readFromServer(mentionedSettings: readonly TimeoutSetting[]): Promise<Limits> {
    const limits: Limits = {};
    for (const setting of timeoutSettings) {
      if (!mentionedSettings.includes(setting) && this.#limits[setting] === undefined) continue;
      const { answer } = await this.session.execute(`SHOW ${setting}`);
      const durationText = answer.kind === 'done' ? answer.result.rows[0]?.[0] : null;
      const [, number = '0', unit = 'ms'] = durationPattern.exec(durationText ?? '') ?? [];
      const milliseconds = Number(number) * (millisecondsPerUnit[unit] ?? 1);
      if (milliseconds > 0) limits[setting] = milliseconds;
    }
    return limits;
  }
}
