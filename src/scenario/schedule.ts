import type { Fault } from '../model/fault.js';
import type { Operation, Outcome } from '../model/names.js';
import type { Request } from '../programs/ports.js';

/** An operation by its name, and which one of that name within its step, from 1. */
export interface Place {
  readonly operation: Operation;
  readonly occurrence: number;
}

/** A fault, and where it strikes. */
export interface ScheduledFault extends Place {
  readonly fault: Fault;
}

/** Somebody's turn, as a step of a scenario. */
export type ScheduledStep = {
  readonly label?: string;
  readonly firstPartition?: number;
  /** Whether what the author says and asks beside it is left out: it may be true no more. */
  readonly silent?: boolean;
} & (
  | {
      readonly run: string;
      /** Before which operation its turn ends, or `idle`; absent where the unit of work ends first. */
      readonly until?: Place | 'idle';
      readonly request?: Request;
      readonly faults?: readonly ScheduledFault[];
      /** What the process is to conclude last in its turn. */
      readonly outcome?: Outcome;
    }
  | { readonly restart: string }
  | { readonly crash: string }
  /** Any step, in the words of the scenario language. `faults` replace those in its text. */
  | { readonly yaml: string; readonly errors?: readonly string[]; readonly faults?: readonly ScheduledFault[] }
  /**
   * A step of the scenario's own, by its place among those of the branch, from 0, and the errors that it comes to. `faults` take
   * the place of those that the author has thought of.
   */
  | { readonly step: number; readonly errors?: readonly string[]; readonly faults?: readonly ScheduledFault[] }
);

/** Who acts when, and which definitions nobody needs for that, by the key that they stand under, such as `processes`. */
export interface Schedule {
  readonly steps: readonly ScheduledStep[];
  readonly without: Readonly<Record<string, readonly string[]>>;
}
