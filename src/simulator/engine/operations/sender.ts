import type { FreezeGate } from '../participants/freeze-gate.ts';
import type { ItemAccess } from './item-access.ts';

/** The participant that sends an operation. */
export interface Sender {
  readonly name: string;
  /** The 1-based number of the current unit of work; 0 for an actor. */
  readonly unit: number;
  /** The line of inline code that sends the operation. */
  readonly codeLine?: number | undefined;
  /** The place in a module that sends the operation, such as `billing.ts:14`. */
  readonly source?: string | undefined;
  /** Present only for a handler module; see `ModuleWork`. */
  readonly isInHandler?: boolean;
  /** The step's `writes` and `reads`, if it has any. */
  readonly items?: ItemAccess | undefined;
  /** False once the participant has crashed or stopped, even if it has restarted since. */
  isAlive(): boolean;
  readonly gate: FreezeGate;
  crash(): Promise<void>;
  /** Called with each error and its operation's id, so that a process can trace the error back to its source. */
  readonly onError?: ((error: Error, operation: number) => void) | undefined;
}
