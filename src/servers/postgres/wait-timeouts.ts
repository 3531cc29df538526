// The timeouts of a waiting statement run on the virtual clock, so both engines must apply them themselves.

import type { Instant } from '../../common/base/time.ts';
import { UnsupportedError } from './database.ts';

export const waitErrors = {
  statement: { code: '57014', message: 'canceling statement due to statement timeout' },
  lock: { code: '55P03', message: 'canceling statement due to lock timeout' },
  deadlock: { code: '40P01', message: 'deadlock detected' },
} as const;

/** The default `deadlock_timeout`. */
const deadlockMilliseconds = 1000;

/** About 12 days. */
const parkingOffset = 2 ** 30;

/** Returns a value for the setting that never expires in real time, and from which an engine can read the timeout. */
export function parkTimeout(milliseconds: number): number {
  return parkingOffset + Math.min(milliseconds, parkingOffset - 1);
}

/** Undoes {@link parkTimeout}, and keeps any other value. */
export function unparkTimeout(setting: number): number {
  return setting > parkingOffset ? setting - parkingOffset : setting;
}

const millisecondsPerUnit: Readonly<Record<string, number>> = { s: 1000, min: 60_000, h: 3_600_000, d: 86_400_000 };

/** Converts a setting such as `2s` or `0` to milliseconds. */
export function parseTimeout(setting: string | null | undefined): number {
  const [, number = '0', unit = ''] = /([\d.]+)\s*(\w*)/.exec(setting ?? '') ?? [];
  return Math.round(Number(number) * (millisecondsPerUnit[unit] ?? 1));
}

/** In milliseconds; 0 means no timeout. */
export interface WaitTimeouts {
  readonly lock: number;
  readonly statement: number;
}

/** Only a parked `statement_timeout` counts, because a function cannot change that of the running statement. */
export function unparkTimeouts(lockSetting: number, statementSetting: number): WaitTimeouts {
  return {
    lock: unparkTimeout(lockSetting),
    statement: Math.max(0, statementSetting - parkingOffset),
  };
}

/** Whether a timeout expires before the deadlock check of a wait that begins now. */
export function expiresBeforeCheck(
  { lock, statement }: WaitTimeouts,
  now = 0,
  { sentAt, since } = { sentAt: 0, since: 0 },
): boolean {
  const checkAt = now + deadlockMilliseconds;
  return (lock > 0 && since + lock <= checkAt) || (statement > 0 && sentAt + statement <= checkAt);
}

export interface TimedWait<Session> {
  readonly session: Session;
  readonly sentAt: Instant;
  /** When it began to wait for the current lock. */
  readonly since: Instant;
  readonly timeouts: WaitTimeouts;
  readonly waitsFor: readonly Session[];
}

/**
 * Finds a lock cycle, and the error that would end it first on a server. `waits` are in the order in which they began.
 * @throws UnsupportedError if that takes PostgreSQL's own check, which may resolve a long cycle by reordering a
 * queue, or if one of the `earlierVictims` has caught its error and closed the cycle again.
 */
export function chooseVictim<Session extends { readonly name: string }>(
  waits: readonly TimedWait<Session>[],
  now: Instant,
  earlierVictims: readonly Session[],
): { readonly session: Session; readonly error: (typeof waitErrors)[keyof typeof waitErrors] } | null {
  const cycle = waits.filter((wait) => isInCycle(wait, waits));
  const hasRace = cycle.some((wait) => expiresBeforeCheck(wait.timeouts, now, wait));
  const timers = (hasRace ? cycle : cycle.slice(-1)).flatMap(({ session, sentAt, since, timeouts }) => {
    const isChecked = hasRace && since + deadlockMilliseconds <= now;
    const delays = { ...timeouts, deadlock: isChecked ? 0 : deadlockMilliseconds };
    return (['statement', 'lock', 'deadlock'] as const)
      .filter((kind) => delays[kind] > 0)
      .map((kind) => ({ session, kind, instant: (kind === 'statement' ? sentAt : since) + delays[kind] }));
  });
  const [first] = timers.sort((one, other) => one.instant - other.instant);
  if (!first) return null;
  const { session, kind } = first;
  if (earlierVictims.includes(session) || (kind === 'deadlock' && cycle.length > 2))
    throw new UnsupportedError('timeout-order', [session.name]);
  return { session, error: waitErrors[kind] };
}

function isInCycle<Session>(start: TimedWait<Session>, waits: readonly TimedWait<Session>[]): boolean {
  // The loop also visits the holders that it adds.
  const holders = new Set(start.waitsFor);
  for (const holder of holders)
    for (const next of waits.find(({ session }) => session === holder)?.waitsFor ?? []) holders.add(next);
  return holders.has(start.session);
}
