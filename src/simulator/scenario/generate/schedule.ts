import type { Fault } from '../../../common/model/fault.ts';
import type { Outcome } from '../../../common/model/names.ts';
import type { OperationSite } from '../../../common/model/operation-site.ts';
import type { Request } from '../../programs/ports.ts';

/** The nth time that a step sends `operation`, counting from 1. */
export interface OperationOccurrence extends OperationSite {
  readonly occurrence: number;
}

export interface ScheduledFault extends OperationOccurrence {
  readonly fault: Fault;
}

/** One step of a generated scenario. */
export type ScheduledStep = {
  readonly label?: string;
  readonly firstPartition?: number;
  /** Drops the author's `say` and `ask`, which may no longer be true. */
  readonly silent?: boolean;
  /** Drops the author's `concludes`, because a fault keeps the step from finishing. */
  readonly interrupted?: boolean;
} & (
  | {
      readonly run: string;
      /** Pauses before this operation, or runs until idle. If absent, runs to the end of the unit of work. */
      readonly until?: OperationOccurrence | 'idle';
      /** For a module, the operations to send; see the `run` step. */
      readonly order?: readonly number[];
      readonly request?: Request;
      readonly faults?: readonly ScheduledFault[];
      /** The last outcome that the process is expected to reach in this step. */
      readonly outcome?: Outcome;
    }
  /** `isShutdown` marks a graceful shutdown that the search injected as a fault. */
  | { readonly restart: string; readonly isShutdown?: true }
  /** `isStandby` marks an instance that a search keeps down until the drain. */
  | { readonly crash: string; readonly isStandby?: true }
  /** Any step as YAML. `faults` replace those in its text. `isLateAdvance` marks the time that a search let pass for late work. */
  | {
      readonly yaml: string;
      readonly isLateAdvance?: true;
      /** Marks time that passes while operations are pending. */
      readonly isEarly?: true;
      /** Marks more time that passes while the same statement is pending. */
      readonly isExtension?: true;
      /** Marks the `advance` of the condition `pauses`. */
      readonly isPause?: true;
      /** The process that the fault `rebalance` evicts. */
      readonly evicted?: string;
      /** The process that an ordinary rebalance interrupts. */
      readonly rejoins?: string;
      /** The instances that the scenario leaves out. The step only says so. */
      readonly absent?: readonly string[];
      readonly errors?: readonly string[];
      readonly faults?: readonly ScheduledFault[];
    }
  /** A step of the original branch, by index, and its expected errors. `faults` replace the author's. */
  | {
      readonly step: number;
      readonly errors?: readonly string[];
      readonly faults?: readonly ScheduledFault[];
      /** Set if an autocommit statement is split into three steps, so that other steps can run before its commit. */
      readonly part?: 'begin' | 'statement' | 'commit';
    }
);

/** Steps in order. `without` lists the definitions that they do not need, by top-level key, such as `processes`. */
export interface Schedule {
  readonly steps: readonly ScheduledStep[];
  readonly without: Readonly<Record<string, readonly string[]>>;
}
