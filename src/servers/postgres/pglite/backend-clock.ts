import type { Instant } from '../../../common/base/time.js';

/** WASI's id of the clock that tells the time of day. The other clocks measure durations, and stay real. */
const realtimeClock = 0;

/**
 * The time of day that PGlite's PostgreSQL gets from its operating system. Every clock of SQL derives from it:
 * `now()` is its value at BEGIN, `statement_timestamp()` at the statement.
 */
export class BackendClock {
  /** Null while PostgreSQL starts, on the real clock. */
  now: Instant | null = null;

  /** Replaces the clocks among a WebAssembly module's imports. Emscripten keeps those of WASI in the same object. */
  wrapImports(env: Record<string, unknown>, memory: { readonly buffer: ArrayBuffer }): void {
    const { clock_time_get: readClock, emscripten_date_now: readDate, _setitimer_js: setTimer } = env;
    if (typeof readClock !== 'function' || typeof readDate !== 'function' || typeof setTimer !== 'function') return;
    // PostgreSQL would compute a delay from the virtual time, and wait for it in real time. The engine runs the timeouts.
    env._setitimer_js = (timer: number, delay: number): unknown => setTimer(timer, this.now === null ? delay : 0);
    env.emscripten_date_now = (): unknown => this.now ?? readDate();
    env.clock_time_get = (clock: number, precision: bigint, address: number): unknown => {
      if (clock !== realtimeClock || this.now === null) return readClock(clock, precision, address);
      new DataView(memory.buffer).setBigInt64(address, BigInt(this.now) * 1_000_000n, true);
      return 0;
    };
  }
}
