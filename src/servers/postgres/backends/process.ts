import type { Instant } from '../../../common/base/time.ts';
import type { WaitTimeouts } from '../wait-timeouts.ts';
import { PrivateImage } from './address-space.ts';
import type { Image } from './image.ts';
import type { Recording } from './recording.ts';

export type TransactionEvent = 'commit' | 'abort' | 'start-sub' | 'commit-sub' | 'abort-sub';

/** Receives what a backend produces, once and in order, even if the request is replayed. */
export interface BackendClient {
  /** Must not keep the bytes. */
  onData(bytes: Uint8Array): void;
  onTransaction?(event: TransactionEvent): void;
}

/** An error that ends a wait. */
export interface WaitError {
  readonly code: string;
  readonly message: string;
}

/** What a backend found when it woke up. */
export interface WakeUp {
  /** The whole shared memory. After a few more waits, only the part that changed during the wait. */
  shared: Image;
  /** Whether `shared` has been reduced to that part. */
  isReduced: boolean;
  readonly signals: readonly number[];
  readonly error: WaitError | null;
  readonly skipsDeadlockCheck: boolean;
}

/** Protocol messages that a backend is working on. */
export interface Request {
  /** The part that the backend has not read yet. */
  input: Uint8Array;
  /** The signals that arrived while the backend was idle. */
  readonly signals: readonly number[];
  readonly client: BackendClient;
  /** Applies until the first wake-up, which has its own value. */
  readonly skipsDeadlockCheck: boolean;
  /** Null if the request cannot wait. */
  recording: Recording | null;
  /** With the process's image, this is the checkpoint from which a replay starts. */
  readonly sharedAtStart: Image | null;
  readonly wakeUps: WakeUp[];
  /** The number of wake-ups that the current run has passed. */
  wakeUpsPassed: number;
  /** Set while the backend sleeps. */
  wait: {
    readonly latch: number;
    readonly isInSubtransaction: boolean;
    readonly timeouts: WaitTimeouts;
    /** Whether it waits for a lock without having run the deadlock check. */
    readonly isUnchecked: boolean;
  } | null;
}

/** What an operating system would know about a backend. */
export class Process {
  readonly pid: number;
  /** Its table of file descriptors. */
  files: unknown[];
  /** Its private memory. During a request that may wait, this stays as it was at the start. */
  readonly image = new PrivateImage();
  /** Whether the memory has changed since {@link image} was saved. */
  isDirty = true;
  request: Request | null = null;
  /** Signals that were sent, and not delivered yet. */
  signals: number[] = [];
  /** The wall clock that it reads; null for the real one. */
  now: Instant | null = null;
  state: 'starting' | 'running' | 'exiting' | 'exited' = 'starting';

  constructor(pid: number, files: unknown[]) {
    this.pid = pid;
    this.files = files;
  }
}
