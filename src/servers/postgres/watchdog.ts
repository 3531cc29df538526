import type { Host } from '../../common/base/host.ts';
import type { limits as defaultLimits } from '../../common/base/limits.ts';
import { LimitExceeded } from './database.ts';

/** `limits.engine` has the defaults. */
export type EngineLimits = { readonly [Name in keyof typeof defaultLimits.engine]: number };

const pollMilliseconds = 25;

/**
 * The time per statement that does not count towards the scenario's limit. Without it, a hundred thousand short
 * statements could exceed the limit on a busy machine; a runaway statement takes far longer.
 */
const freeMilliseconds = 5;

/** A statement that uses no CPU is stopped too, but only when its wall-clock time exceeds limit * this factor. */
const wallClockFactor = 10;

/** Wall-clock time and the CPU time of the process, in milliseconds. */
interface TimeSample {
  readonly wall: number;
  readonly cpu: number;
}

const noTime: TimeSample = { wall: 0, cpu: 0 };

/**
 * Enforces PostgreSQL's time and memory limits by polling from the main thread. PGlite cannot do it: a runaway
 * statement blocks its thread, and WASM memory is not capped.
 */
export class Watchdog {
  readonly host: Host;
  private limits: EngineLimits;
  readonly onExceeded: (error: LimitExceeded) => void;
  /** Memory that is tolerated beyond the limit. */
  spareBytes = 0;
  /** When the current statement began to count towards the scenario's limit; null while idle. */
  #busySince: TimeSample | null = null;
  /** The time counted for the scenario's earlier statements. */
  #busyBefore = noTime;
  #statementSince = noTime;
  #statementNumber = 0;
  /** The statement that was over its limit at the last poll. */
  #overdueStatement: number | null = null;
  #isPolling = false;
  #hasExceededMemory = false;
  #bytesAfterRelease = 0;

  constructor(host: Host, limits: EngineLimits, onExceeded: (error: LimitExceeded) => void) {
    this.host = host;
    this.limits = limits;
    this.onExceeded = onExceeded;
  }

  setLimits(limits: EngineLimits): void {
    this.limits = limits;
  }

  beginScenario(): void {
    this.#busyBefore = noTime;
    if (this.#busySince !== null) this.#busySince = this.#now();
  }

  /** Also ends the previous statement, if there is one. */
  beginStatement(): void {
    if (this.#busySince !== null) this.pause();
    this.#statementSince = this.#now();
    this.#statementNumber++;
    this.#busySince = this.#statementSince;
    if (!this.#isPolling) this.#schedulePoll();
  }

  /** Stops counting time until the next statement. */
  pause(): void {
    this.#busyBefore = this.#busyTime();
    this.#busySince = null;
  }

  findMemoryError(): LimitExceeded | null {
    const { residentBytes } = this.limits;
    const isExceeded = this.host.residentBytes() > residentBytes + this.spareBytes;
    this.#hasExceededMemory ||= isExceeded;
    return isExceeded ? new LimitExceeded('memory', residentBytes, 'bytes') : null;
  }

  /**
   * Whether earlier work may have left garbage that would count against the next scenario: it exceeded the limit, or took
   * half of the room that it had. V8 does not know the limit, so it may keep that garbage for long.
   */
  get shouldReleaseMemory(): boolean {
    if (this.spareBytes > 0 || !this.host.releaseMemory) return false;
    const halfway = (this.#bytesAfterRelease + this.limits.residentBytes) / 2;
    return this.#hasExceededMemory || this.host.residentBytes() > halfway;
  }

  async releaseMemory(): Promise<void> {
    await this.host.releaseMemory?.();
    this.#hasExceededMemory = false;
    this.#bytesAfterRelease = this.host.residentBytes();
  }

  #schedulePoll(): void {
    this.#isPolling = true;
    this.host.setTimer(pollMilliseconds, () => {
      this.#isPolling = false;
      this.#poll();
      if (this.#busySince !== null) this.#schedulePoll();
    });
  }

  #poll(): void {
    if (this.#busySince === null) return;
    const { statementMilliseconds, scenarioMilliseconds } = this.limits;
    const memoryError = this.findMemoryError();
    if (memoryError) {
      this.onExceeded(memoryError);
    } else if (exceeds(this.#busyTime(), scenarioMilliseconds)) {
      this.onExceeded(new LimitExceeded('scenario-time', scenarioMilliseconds, 'ms'));
    } else if (!exceeds(difference(this.#now(), this.#statementSince), statementMilliseconds)) {
      this.#overdueStatement = null;
    } else if (this.#overdueStatement === this.#statementNumber) {
      this.onExceeded(new LimitExceeded('statement-time', statementMilliseconds, 'ms'));
    } else {
      // If the main thread was busy, the reply may already be queued. Wait for the next poll.
      this.#overdueStatement = this.#statementNumber;
    }
  }

  #now(): TimeSample {
    return { wall: this.host.milliseconds(), cpu: this.host.cpuMilliseconds() };
  }

  /** The total statement time of this scenario, minus each statement's free allowance. */
  #busyTime(): TimeSample {
    if (this.#busySince === null) return this.#busyBefore;
    const { wall, cpu } = difference(this.#now(), this.#busySince);
    return {
      wall: this.#busyBefore.wall + Math.max(0, wall - freeMilliseconds),
      cpu: this.#busyBefore.cpu + Math.max(0, cpu - freeMilliseconds),
    };
  }
}

function difference(later: TimeSample, earlier: TimeSample): TimeSample {
  return { wall: later.wall - earlier.wall, cpu: later.cpu - earlier.cpu };
}

/**
 * Checks both clocks: on a busy machine, wall-clock time passes while PostgreSQL gets no CPU, and CPU time includes
 * other threads.
 */
export function exceeds({ wall, cpu }: TimeSample, limit: number): boolean {
  return wall > limit && (cpu > limit || wall > wallClockFactor * limit);
}
