import type { FreezeGate } from '../participants/freeze-gate.js';
import type { ItemAccess } from './item-access.js';

/** The participant that sends an operation, in its current life. */
export interface Sender {
  readonly name: string;
  /** The unit of work, from 1; 0 for an actor. */
  readonly unit: number;
  /** The step's `writes` and `reads`, if it has any. */
  readonly items?: ItemAccess | undefined;
  /** False once this life has ended, even after a restart. */
  isAlive(): boolean;
  readonly gate: FreezeGate;
  crash(): Promise<void>;
  /** Lets a process link an error that its program passes on to the operation that caused it. */
  readonly onError?: ((error: Error, operation: number) => void) | undefined;
}
