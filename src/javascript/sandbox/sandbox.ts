import type { EventEmitter } from 'node:events';
import type { Duplex } from 'node:stream';
import type { Instant } from '../../common/base/time.ts';
import type { TimerQueue } from './timers.ts';

/** What a program sees in place of the real clock, random numbers, network and process. */
export interface Sandbox {
  readonly timers: TimerQueue;
  /** Holds the listeners that the program adds to `process`. */
  readonly processEvents: EventEmitter;
  /** Whether the program's log output is dropped. Otherwise it goes to standard error. */
  readonly isQuiet: boolean;
  /** Whether the program is a whole service, which opens its own connections. */
  readonly isEntry: boolean;
  /** Gets everything that the program logs, even if its output is dropped. */
  readonly log: { add(values: readonly unknown[], isErrorLevel: boolean): void };
  readClock(): Instant;
  /** Returns a source of numbers from 0 to 2³² - 1, for one call of a random function. */
  openRandom(): () => number;
  createSocket(): Duplex;
  /** Called right before a turn. Returns a function to call right after it. */
  enterTurn(): () => void;
  exit(): void;
  /** `isRejection` marks an unhandled rejection. */
  reportUncaught(error: unknown, isRejection?: boolean): void;
  /** `resource` is the name of a function, or the type of an asynchronous resource of Node. */
  reportRealResource(resource: string): void;
}

/** The sandbox whose program is running. Programs run only within a turn, so there is at most one. */
export const running: { sandbox: Sandbox | null } = { sandbox: null };

/** Runs the simulator's own work in the middle of a turn. */
export function outsideSandbox<Result>(work: () => Result): Result {
  const { sandbox } = running;
  running.sandbox = null;
  try {
    return work();
  } finally {
    running.sandbox = sandbox;
  }
}

/** Thrown to unwind a program that cannot continue. */
export class ProgramEnded extends Error {
  override readonly name = 'ProgramEnded';
}
