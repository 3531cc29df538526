import type { Request } from '../../programs/ports.ts';

/** The client requests of a process, which handles one at a time. */
export class RequestQueue {
  /** The request of the latest unit of work. */
  current: Request | null = null;
  /** The requests that the program has not taken yet, oldest first. */
  readonly waiting: Request[] = [];

  take(): Request | null {
    this.current = this.waiting.shift() ?? null;
    return this.current;
  }
}
