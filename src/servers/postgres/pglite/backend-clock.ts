import type { Instant } from '../../../common/base/time.js';

/** The WASI id of the wall clock. The other clocks measure durations and are not virtualized. */
const realtimeClock = 0;

/**
 * The wall clock that PGlite's PostgreSQL reads from its operating system. All SQL time functions derive from it:
 * `now()` is its value at BEGIN, and `statement_timestamp()` its value at the start of the statement.
 */
export class BackendClock {
  /** Null during PostgreSQL startup, which uses the real clock. */
  now: Instant | null = null;

  /**
   * Replaces the clock functions in a WebAssembly module's imports. Emscripten puts the WASI imports in the same
   * object.
   */
  wrapImports(env: Record<string, unknown>, memory: { readonly buffer: ArrayBuffer }): void {
    const { clock_time_get: readClock, emscripten_date_now: readDate, _setitimer_js: setTimer } = env;
    if (typeof readClock !== 'function' || typeof readDate !== 'function' || typeof setTimer !== 'function') return;
    // Disable timers: PostgreSQL would compute a delay in virtual time and wait for it in real time. The simulator
    // handles timeouts instead.
    env._setitimer_js = (timer: number, delay: number): unknown => setTimer(timer, this.now === null ? delay : 0);
    env.emscripten_date_now = (): unknown => this.now ?? readDate();
    env.clock_time_get = (clock: number, precision: bigint, address: number): unknown => {
      if (clock !== realtimeClock || this.now === null) return readClock(clock, precision, address);
      new DataView(memory.buffer).setBigInt64(address, BigInt(this.now) * 1_000_000n, true);
      return 0;
    };
  }
}
