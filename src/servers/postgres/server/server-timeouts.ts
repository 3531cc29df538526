// A server does not show the settings of a waiting backend, and can only be made to cancel it with 57014. Where that is
// not enough to reproduce a timeout, the run stops.

import { assertDefined } from '../../../common/base/assert.ts';
import { UnsupportedError } from '../database.ts';
import { findPhrases, hasPhrase } from '../sql/phrases.ts';
import { literal } from '../sql/quote.ts';
import { expiresBeforeCheck, parkTimeout, parseTimeout, unparkTimeouts, waitErrors } from '../wait-timeouts.ts';
import type { RunContext } from './run-context.ts';
import type { ConnectedSession, SentCall } from './server-session.ts';
import { setRoleSql } from './session-setup.ts';

/** `source` is the body of a function. */
function setsLockTimeout(source: string): boolean {
  const calls = findPhrases(source, 'set_config (');
  return (
    hasPhrase(source, 'set local|session? lock_timeout') ||
    calls.some(({ nodes }) => nodes[1]?.children?.[0]?.value.toLowerCase() === 'lock_timeout')
  );
}

/** The conditions that include 55P03 or 40P01. */
const lockConditions =
  'others|lock_not_available|object_not_in_prerequisite_state|deadlock_detected|transaction_rollback';
const lockStates = ['55P03', '55000', '40P01', '40000'];

function catchesLockError(source: string): boolean {
  const states = findPhrases(source, 'when|or sqlstate <string>').map(({ nodes }) => nodes[2]?.value ?? '');
  return hasPhrase(source, `when|or ${lockConditions}`) || states.some((state) => lockStates.includes(state));
}

export type CallTiming = Pick<SentCall, 'sentAt' | 'timeouts' | 'skipsDeadlockCheck'>;

/** Call before a statement. Turns its deadlock check off if a timeout could end the deadlock first. */
export async function prepareTimeouts(
  run: RunContext,
  session: ConnectedSession,
  sessions: readonly ConnectedSession[],
): Promise<CallTiming> {
  const { connection, database } = session;
  const isUsable = connection.status !== 'E';
  const shown =
    isUsable && session.mayHaveTimeouts ? await connection.script('SHOW lock_timeout; SHOW statement_timeout') : null;
  const [lock = 0, statement = 0] = shown?.results.map(({ rows }) => parseTimeout(rows[0]?.[0])) ?? [];
  const timeouts = unparkTimeouts(lock, statement);
  const isAwaited = sessions.some(({ waitsFor }) => waitsFor.includes(session));
  const mayRace = isAwaited && (expiresBeforeCheck(timeouts) || hasExpiringWait(run, sessions));
  const skipsDeadlockCheck = isUsable && mayRace && run.facts.hasLockNotices;
  // A rollback can bring an earlier value back, so from now on every statement needs its own.
  session.hasSkippedDeadlockCheck ||= skipsDeadlockCheck;
  if (isUsable && session.hasSkippedDeadlockCheck) {
    const value = skipsDeadlockCheck ? parkTimeout(0) : 'DEFAULT';
    await connection.runInternal(
      `${setRoleSql(null)}; SET deadlock_timeout = ${value}; ${setRoleSql(database.roles?.session ?? null)}`,
    );
  }
  return { sentAt: run.now(), timeouts, skipsDeadlockCheck };
}

function hasExpiringWait(run: RunContext, sessions: readonly ConnectedSession[]): boolean {
  return sessions.some(
    ({ sent }) => sent && expiresBeforeCheck(knownTimeouts(sent), run.now(), { ...sent, ...sent.wait }),
  );
}

export function knownTimeouts({ timeouts, codeTimeout }: SentCall): SentCall['timeouts'] {
  return typeof codeTimeout === 'number' ? { ...timeouts, lock: codeTimeout } : timeouts;
}

/** The functions that an error context names, innermost first, and then the statement. Without a context, all functions. */
async function readCallStack(run: RunContext, { database, sent }: ConnectedSession, context: string | null) {
  const statement = { source: sent?.call.text ?? '', lockSetting: null };
  const isOwn = database.roles
    ? `has_schema_privilege(${literal(database.roles.session)}, n.oid, 'USAGE')`
    : `starts_with(nspname, ${literal(run.names.shared)})`;
  const { rows } = await run.admin.runInternal(
    `SELECT prosrc, (SELECT entry FROM unnest(proconfig) entry WHERE starts_with(entry, 'lock_timeout='))
     FROM pg_proc p JOIN pg_namespace n ON n.oid = pronamespace,
       strpos(translate($1, '.("«»', '     '), ' ' || proname || ' ') place
     WHERE p.oid >= 16384 AND place IS DISTINCT FROM 0 AND nspname <> $2 AND ${isOwn} ORDER BY place`,
    [context, run.names.shared],
  );
  return [...rows.map(([source, lockSetting]) => ({ source: source ?? '', lockSetting })), statement];
}

/** See {@link SentCall.codeTimeout}. */
export async function readCodeTimeout(
  run: RunContext,
  session: ConnectedSession,
  context = session.connection.waitContext,
): Promise<SentCall['codeTimeout']> {
  if (!session.mayHaveTimeouts) return null;
  for (const { source, lockSetting } of await readCallStack(run, session, context)) {
    if (setsLockTimeout(source)) return 'unknown';
    if (lockSetting) return context === null ? 'unknown' : parseTimeout(lockSetting);
  }
  return null;
}

/** Call when a statement has ended. @throws UnsupportedError unless it ended as it would on the virtual clock. */
export async function checkTimeouts(
  run: RunContext,
  session: ConnectedSession,
  sessions: readonly ConnectedSession[],
): Promise<void> {
  const sent = assertDefined(session.sent, 'statement');
  const { reply, injectedError } = sent;
  const { routine, where = '' } = reply?.errorFields ?? {};
  const isDeadlock = routine === 'DeadLockReport' && !sent.skipsDeadlockCheck;
  const hasTimedOut = routine === 'ProcessInterrupts' && reply?.failure?.code === waitErrors.lock.code;
  const { waitContext, isStillWaiting } = session.connection;
  if (!isDeadlock && !hasTimedOut && !injectedError && waitContext === null) return;
  const unsupported = new UnsupportedError('server-timeout', [session.name]);
  const codeTimeout = await readCodeTimeout(run, session, isDeadlock || hasTimedOut ? where : waitContext);
  const isUncertain = codeTimeout === 'unknown' || codeTimeout !== sent.codeTimeout;
  if (isUncertain && (run.now() > sent.sentAt || (isDeadlock && codeTimeout === 'unknown'))) throw unsupported;
  sent.codeTimeout = codeTimeout;
  const rivals = sessions.filter((other) => other === session || other.waitsFor.includes(session));
  if (isDeadlock && hasExpiringWait(run, rivals)) throw unsupported;
  // A function's timer runs in real time. If the function caught the error, only the unfinished wait shows it.
  if (codeTimeout !== null && !injectedError && (hasTimedOut || isStillWaiting)) throw unsupported;
  if (!injectedError || injectedError.code === waitErrors.statement.code) return;
  const stack = await readCallStack(run, session, where);
  if (stack.some(({ source }) => catchesLockError(source))) throw unsupported;
}
