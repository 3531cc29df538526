export type CodeEvent = Notified | StillAsleep | CodeFailed;

/** A session got a notification. One that nobody listens for has no event. */
interface Notified {
  readonly kind: 'notified';
  readonly actor: string;
  /** The session's name in the trace. */
  readonly session: string;
  readonly channel: string;
  readonly payload: string;
  /** Whether it ended a wait. */
  readonly wakes: boolean;
}

/** A `run` step or the drain found a poller that still waits for a notification. */
interface StillAsleep {
  readonly kind: 'still-asleep';
  readonly actor: string;
}

/** Inline code raised an error without a server. */
interface CodeFailed {
  readonly kind: 'code-failed';
  readonly actor: string;
  /** The parameter that has no value; null for a `fail` line. */
  readonly missingName: string | null;
}
