import type { Service } from '../service-file/service.ts';

/** All verification timings except the recovery timeout, in milliseconds. The user docs mention the longer ones. */
export const timing = {
  /** The interval at which the service's state is polled. */
  tick: 25,
  /**
   * A poll that is delayed by more than this indicates a busy machine, where the service may be waiting for us or for
   * the CPU.
   */
  maxPollDelay: 75,
  /** A table without our trigger changes unnoticed, so the tables are read at least this often. */
  reread: 1000,
  /**
   * The initial quiet times of the two baseline runs: how long the service must be idle before an input counts as
   * handled.
   */
  firstQuietTimes: [400, 1000],
  /**
   * The minimum quiet time after the first input of the slower baseline run. A service is slowest before it warms up.
   */
  coldQuietTime: 4000,
  /** How long the slower baseline run still waits after a new kind of request, even if its quiet time is over. */
  afterNewRequest: 600,
  /**
   * How long a baseline run observes the idle service before the first input. This is enough to detect one-second
   * polling.
   */
  idleWatch: 2300,
  /**
   * The second baseline run delays its input by this much, so that the two runs get timestamps in different seconds.
   */
  secondRunDelay: 1500,
  /** How long a baseline run keeps observing after its last input. Relays are assumed to poll more often than this. */
  tail: 8000,
  /** How long a schedule keeps observing the idle service for late work, unless the service file sets `watch-time`. */
  watch: 3000,
  /** The minimum time without progress before a service whose state differs is restarted. */
  stall: 3000,
  /** How long a side effect is held while waiting for an offset commit. Most clients auto-commit every 5 seconds. */
  hold: 7000,
  /** How long an outage may last even with a short recovery timeout, so that a slow service can use up its retries. */
  outage: 60_000,
  /** The grace period between SIGTERM and SIGKILL. */
  grace: 5000,
  /** How long a side effect is still held after SIGTERM, so that shutdown has begun when it is released. */
  signal: 300,
  /** How long a restarting server is unavailable. */
  serverDowntime: 1500,
  /** How much longer than the baseline's processing time a backlog waits at each of its two gates: fetches and outbox reads. */
  gate: 2000,
  /** A session timeout above this and above the recovery timeout is a warning. The Java client defaults to 45 seconds. */
  longSession: 120_000,
  /** The pause between spaced inputs, unless the service batches for longer or there are many inputs. */
  inputGap: 1000,
  /** If startup takes at least this long, instances are reused across schedules. */
  slowStart: 1500,
  /** The timeout of an input request. */
  request: 30_000,
  /** A hold that may block a request must end before the request times out. */
  requestHold: 25_000,
  /** The maximum fetch wait time. It is short, because a consumer's other requests queue behind its fetch. */
  fetchWait: 100,
  /** The maximum backoff before an exited process is restarted. */
  restartPause: 2000,
} as const;

/** How many attempts fail during an outage. Spring's default error handler gives up after ten. */
export const outageAttempts = 12;

/** This many PostgreSQL errors indicate that the service is in a retry loop. */
export const retryLoopErrors = 3;

/** A process that exits this often without progress is in a crash loop. */
export const crashLoopExits = 4;

/** Returns how long the idle service is observed for late work, at the end of the baseline and of each schedule. */
export function watchTimes({ watchTime, recoveryTimeout }: Pick<Service, 'watchTime' | 'recoveryTimeout'>) {
  const schedule = watchTime ?? Math.min(timing.watch, recoveryTimeout);
  return { baseline: Math.max(schedule, Math.min(timing.tail, recoveryTimeout)), schedule };
}
