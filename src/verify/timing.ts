/** The times of a verification in milliseconds, apart from the patience. docs/verify.md states the long ones. */
export const timing = {
  /** Between two looks at the service. */
  tick: 25,
  /** A look that is later than this shows a busy machine, where the service may be waiting for us or for the processor. */
  lateLook: 75,
  /** A table without our trigger changes unnoticed, so the tables are read at least this often. */
  reread: 1000,
  /** The silence after an input in the two clean runs, until they show that the service needs more. */
  firstQuietTimes: [400, 1000],
  /** The least silence after the first input of the slower clean run. A service is slowest at its first work. */
  coldQuietTime: 4000,
  /** How long a clean run watches the idle service before its first input, which shows a poll of a second. */
  idleWatch: 2300,
  /** The second clean run begins its input so much later, so that the two read other seconds from the clock. */
  secondRunLater: 1500,
  /** How long the clean run goes on watching after its last input. Relays poll more often than this. */
  tail: 8000,
  /** The least time without progress before a service that differs is restarted. */
  stall: 3000,
  /** How long a commit is held for an offset commit. Most clients commit every 5 seconds. */
  hold: 7000,
  /** How long an outage may last even with a short patience, so that a slow service makes its attempts. */
  outage: 60_000,
  /** From SIGTERM to SIGKILL. */
  grace: 5000,
  /** How long a held change still waits after SIGTERM, so that the shutdown has begun when it goes on. */
  signal: 300,
  /** How long a server that restarts is away. */
  away: 1500,
  /** How long a backlog waits at most before each of its two gates, the fetch and the outbox. */
  gate: 2000,
  /** A start that takes longer is worth saving, so a running copy serves further schedules. */
  slowStart: 1500,
  request: 30_000,
  /** A consumer's requests queue behind its fetch, so no fetch waits longer than this. */
  fetchWait: 100,
  /** The longest pause before a process that has exited starts again. */
  restartPause: 2000,
} as const;

/** How many attempts an outage lasts. Spring's default error handler gives up after ten. */
export const outageAttempts = 12;

/** So many errors of PostgreSQL mean that the service tries the same thing again and again. */
export const repeatedErrors = 3;

/** A process that exits this often without progress is in a crash loop. */
export const crashLoopExits = 4;
