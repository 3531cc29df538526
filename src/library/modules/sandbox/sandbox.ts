import type { Duplex } from 'node:stream';
import type { Instant } from '../../../common/base/time.js';
import type { TimerQueue } from './timers.js';

/** What a program sees in place of the real clock, random numbers, network and process. */
export interface Sandbox {
  readonly timers: TimerQueue;
  /** Whether the program's `console` output is dropped. Otherwise it goes to standard error. */
  readonly isQuiet: boolean;
  readClock(): Instant;
  /** A number from 0 to 2³² - 1. */
  nextRandom(): number;
  createSocket(): Duplex;
  exit(): void;
  /** Stands in for `process.on`. */
  addProcessListener(event: unknown, listener: (error: unknown) => void): void;
  /** `isRejection` marks an unhandled rejection. */
  reportUncaught(error: unknown, isRejection?: boolean): void;
  /** `resource` is the name of a function, or the type of an asynchronous resource of Node. */
  reportRealResource(resource: string): void;
}

/** The sandbox whose program is running. Programs run only within a turn, so there is at most one. */
export const running: { sandbox: Sandbox | null } = { sandbox: null };

/** Thrown to unwind a program that cannot continue. */
export class ProgramEnded extends Error {
  override readonly name = 'ProgramEnded';
}
