import type { Process } from '../../engine/participants/process.js';
import type { Request } from '../../programs/ports.js';

/** The state of the loop that runs a process's units of work. Add any new field to `FreeRun.#fingerprintOf`. */
export interface ProcessLoop {
  readonly process: Process;
  /** Client requests not yet handed to the process. */
  requests: readonly Request[];
  currentRequest: Request | null;
  /** The process found no work and sleeps until another participant wakes it. */
  isIdle: boolean;
  /** The process takes no more work until it restarts. */
  isStopped: boolean;
  /** Whether a fault has hit the current unit of work. */
  hadFault: boolean;
  /** The program's memory at the start of the current unit of work, as JSON. */
  memory: string;
  /** How many times in a row the same record had the outcome `unknown` without a fault. */
  failedAttempts: { readonly record: string; readonly times: number };
}

/** The values at the start and after a restart. */
export const initialLoopState = {
  isIdle: false,
  isStopped: false,
  hadFault: false,
  memory: '',
  failedAttempts: { record: '', times: 0 },
} as const;
