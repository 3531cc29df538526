import type { Instant } from '../../../common/base/time.ts';
import type { Session, SessionResult } from '../../../servers/postgres/database.ts';
import { functionNameAt, someCodeToken } from '../../../servers/postgres/sql/code.ts';
import { consistsOf, createWordFilter, findPhrases, startsWith } from '../../../servers/postgres/sql/phrases.ts';
import { isWord, splitStatements } from '../../../servers/postgres/sql/split.ts';
import { describeStatement } from '../../../servers/postgres/sql/statement.ts';
import { listItems } from '../../../servers/postgres/sql/tree.ts';
import { parkTimeout, parseTimeout, unparkTimeout, waitErrors } from '../../../servers/postgres/wait-timeouts.ts';
import type { Failure } from '../operations/server-call.ts';

/** When a timeout expires, PostgreSQL cancels the statement or ends the session. */
const timeoutActions = {
  statement_timeout: { ends: 'statement', ...waitErrors.statement },
  lock_timeout: { ends: 'statement', ...waitErrors.lock },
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

export function isSimulatedTimeout(name: string): boolean {
  return Object.hasOwn(timeoutActions, name);
}

/** Reads a statement such as `SET "lock_timeout" TO '500'`, which a connection sends for each of its options. */
function parseSessionAssignment(statement: string): [setting: TimeoutSetting, value: string] | null {
  const tokens = splitStatements(statement)[0]?.tokens ?? [];
  const name = tokens[1]?.value ?? '';
  const value = tokens[3]?.value ?? '';
  const isPlain = consistsOf(tokens, 'set <name> to|= <number>|<string>') && plainDuration.test(value);
  return isPlain && isSimulatedTimeout(name) ? [name as TimeoutSetting, value] : null;
}

/** Holds for `SET lock_timeout = 5`, `RESET ALL` and `set_config('lock_timeout', '5', false)`, but for no local form. */
function changesSession(statement: string): boolean {
  const tokens = splitStatements(statement)[0]?.tokens ?? [];
  const calls = findPhrases(statement, 'set_config (');
  const isNotLocal = calls.some(({ nodes }) => listItems(nodes[1])[2]?.[0]?.value === 'false');
  return isNotLocal || (startsWith(tokens, 'set|reset') && !startsWith(tokens, 'set local'));
}

function listSettings(limits: Limits): TimeoutSetting[] {
  return Object.keys(limits) as TimeoutSetting[];
}

function park(limits: Limits): Limits {
  return Object.fromEntries(Object.entries(limits).map(([name, limit]) => [name, parkTimeout(limit)]));
}

/** A timeout that expires at `instant`. */
export interface Timeout {
  readonly setting: TimeoutSetting;
  readonly instant: Instant;
  readonly ends: 'statement' | 'session';
  readonly failure: Failure;
}

const settingFunctions = ['set_config', 'current_setting'];

/** A statement without one of these words cannot access a timeout, and need not be tokenized. */
const mayAccessTimeout = createWordFilter('*_timeout* pg_settings show reset discard');
const plainDuration = /^\d+(?:ms|s|min|h|d)?$/;

/**
 * Returns the timeout settings that a statement names. Returns null if it cannot access any, even by listing all
 * settings.
 */
function findTimeoutSettings(statement: string): TimeoutSetting[] | null {
  if (!mayAccessTimeout(statement)) return null;
  const mentionsSetting = (name: string) =>
    someCodeToken(statement, (tokens, index) => {
      if (tokens[index]?.value.toLowerCase() !== name) return false;
      // In `set_config('name', ...)`, the function name is two tokens before the setting.
      const isArgument = settingFunctions.includes(functionNameAt(tokens, index - 2));
      const isCommand = isWord(tokens[index - 1], 'local', 'session', 'show', 'reset', 'discard', 'set');
      return isArgument || (isCommand && !isWord(tokens[0], 'update', 'insert', 'with'));
    });
  const mentionedSettings = timeoutSettings.filter(mentionsSetting);
  const readsAllSettings =
    mentionsSetting('all') || someCodeToken(statement, (tokens, index) => isWord(tokens[index], 'pg_settings'));
  return mentionedSettings.length > 0 || readsAllSettings ? mentionedSettings : null;
}

/**
 * Runs a session's timeouts (`SET LOCAL lock_timeout = '2s'`) on the scenario's virtual clock. PostgreSQL would
 * measure real time, so this class keeps the values and parks them on the server. It restores them only for a
 * statement that may read or change them.
 */
export class SessionTimeouts {
  readonly session: Session;
  #limits: Limits = {};
  /** Those that apply outside a transaction. Only a driver can set them, usually from the options of its connection. */
  #sessionLimits: Limits = {};
  /** Those of them that the server has got too. */
  readonly #serverSettings = new Set<string>();
  /** The settings that the current transaction may have changed for the whole session. */
  readonly #changedSettings = new Set<TimeoutSetting>();
  readonly #savepoints: { readonly name: string; readonly limits: Limits }[] = [];
  #transactionStart: Instant = 0;
  /** When the session became blocked or idle. */
  #lastActivity: Instant = 0;
  /** The one that applies to the blocked statement, which a function may have set. */
  lockTimeout: number | undefined;
  /** When the blocked statement began to wait for the current lock. */
  waitingSince: Instant = 0;

  constructor(session: Session) {
    this.session = session;
  }

  /** `wasInTransaction` is false for the first statement of a transaction. */
  async execute(
    statement: string,
    send: () => Promise<SessionResult>,
    now: Instant,
    wasInTransaction: boolean,
  ): Promise<SessionResult> {
    if (!wasInTransaction) {
      this.#begin(now);
      this.#changedSettings.clear();
    }
    const mentionedSettings = findTimeoutSettings(statement);
    const assignment = mentionedSettings && !wasInTransaction ? parseSessionAssignment(statement) : null;
    if (assignment) return this.#keepForSession(...assignment);
    if (mentionedSettings) await this.#setOnServer(this.#limits, wasInTransaction);
    const executed = await send();
    const { answer, transaction } = executed;
    this.#lastActivity = now;
    this.waitingSince = now;
    if (answer.kind === 'blocked') return executed;
    if (mentionedSettings && (!wasInTransaction || changesSession(statement))) {
      const affected = wasInTransaction && mentionedSettings.length > 0 ? [] : listSettings(this.#limits);
      for (const setting of [...mentionedSettings, ...affected]) this.#changedSettings.add(setting);
    }
    const isRolledBack = wasInTransaction && (answer.kind !== 'done' || answer.result.tag !== 'COMMIT');
    if (transaction === 'none' && isRolledBack) this.#changedSettings.clear();
    if (transaction === 'none') await this.#updateSessionLimits();
    else if (answer.kind === 'done') this.#trackSavepoints(statement, now);
    if (mentionedSettings && transaction === 'open' && answer.kind === 'done') {
      this.#limits = await this.#readFromServer(mentionedSettings);
      await this.#setOnServer(park(this.#limits), true);
    }
    return executed;
  }

  /** Undefined if the session has none. */
  get statementTimeout(): number | undefined {
    return this.#limits.statement_timeout;
  }

  statementEnded(now: Instant): void {
    this.#lastActivity = now;
  }

  /** The timeout that expires first if the session stays blocked or idle. */
  nextTimeout(isBlocked: boolean, isInTransaction: boolean): Timeout | null {
    if (!isInTransaction && !isBlocked) return null;
    const inapplicableSettings: readonly TimeoutSetting[] = isBlocked
      ? ['idle_in_transaction_session_timeout']
      : ['statement_timeout', 'lock_timeout'];
    let nextTimeout: Timeout | null = null;
    for (const setting of timeoutSettings) {
      const limit = setting === 'lock_timeout' ? (this.lockTimeout ?? this.#unsentLockTimeout) : this.#limits[setting];
      if (limit === undefined || inapplicableSettings.includes(setting)) continue;
      const instant = this.#startOf(setting) + limit;
      const { ends, code, message } = timeoutActions[setting];
      if (nextTimeout && nextTimeout.instant <= instant) continue;
      nextTimeout = { setting, instant, ends, failure: { code, constraint: null, position: null, message } };
    }
    return nextTimeout;
  }

  /** The server reports any other lock timeout with the wait, even if a function has changed it. */
  get #unsentLockTimeout(): number | undefined {
    const isUnsent = this.#limits === this.#sessionLimits && !this.#serverSettings.has('lock_timeout');
    return isUnsent ? this.#limits.lock_timeout : undefined;
  }

  #startOf(setting: TimeoutSetting): Instant {
    if (setting === 'transaction_timeout') return this.#transactionStart;
    return setting === 'lock_timeout' ? this.waitingSince : this.#lastActivity;
  }

  #begin(now: Instant): void {
    this.#limits = this.#sessionLimits;
    this.#savepoints.length = 0;
    this.#transactionStart = now;
  }

  /**
   * A setting of a session would keep a search from merging any states. So PostgreSQL only checks the value: outside a
   * transaction, SET LOCAL has no effect but a warning.
   */
  async #keepForSession(setting: TimeoutSetting, value: string): Promise<SessionResult> {
    const scope = this.#serverSettings.has(setting) ? '' : 'LOCAL ';
    const executed = await this.session.execute(`SET ${scope}${setting} = '${value}'`);
    const { answer } = executed;
    if (answer.kind !== 'done') return executed;
    const limit = parseTimeout(value);
    this.#replaceSessionLimits([setting], limit > 0 ? { [setting]: limit } : {});
    if (scope === '' && limit > 0) await this.#setOnServer(park({ [setting]: limit }), false);
    return { ...executed, answer: { ...answer, result: { ...answer.result, notices: [] } } };
  }

  async #updateSessionLimits(): Promise<void> {
    const changed = [...this.#changedSettings];
    this.#changedSettings.clear();
    this.#limits = {};
    const limits = await this.#readFromServer(changed);
    this.#replaceSessionLimits(changed, limits);
    await this.#setOnServer(park(limits), false);
  }

  #replaceSessionLimits(settings: readonly TimeoutSetting[], limits: Limits): void {
    const kept = Object.entries(this.#sessionLimits).filter(([name]) => !settings.includes(name as TimeoutSetting));
    this.#sessionLimits = { ...Object.fromEntries(kept), ...limits };
    this.#limits = this.#sessionLimits;
  }

  /** ROLLBACK TO undoes the timeouts set after the savepoint. A chained transaction starts with those of the session. */
  #trackSavepoints(statement: string, now: Instant): void {
    const hasTrackedState = Object.keys(this.#limits).length > 0 || this.#savepoints.length > 0;
    if (!hasTrackedState && !/savepoint/i.test(statement)) return;
    const { kind, chain } = describeStatement(statement);
    const savepointName = splitStatements(statement)[0]?.tokens.at(-1)?.value ?? '';
    if (chain) this.#begin(now);
    else if (kind === 'savepoint') this.#savepoints.push({ name: savepointName, limits: this.#limits });
    if (kind !== 'rollback-to' && kind !== 'release') return;
    const index = this.#savepoints.findLastIndex(({ name }) => name === savepointName);
    if (index < 0) return;
    if (kind === 'rollback-to') this.#limits = this.#savepoints[index]?.limits ?? {};
    // Both discard the later savepoints. RELEASE also discards the named one.
    this.#savepoints.length = kind === 'release' ? index : index + 1;
  }

  async #setOnServer(limits: Limits, isLocal: boolean): Promise<void> {
    for (const [name, milliseconds] of Object.entries(limits)) {
      if (!isLocal) this.#serverSettings.add(name);
      await this.session.execute(`SET ${isLocal ? 'LOCAL ' : ''}${name} = ${milliseconds}`);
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
      const milliseconds = unparkTimeout(parseTimeout(durationText));
      if (milliseconds > 0) limits[setting] = milliseconds;
    }
    return limits;
  }
}
