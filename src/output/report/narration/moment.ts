import type { PartitionOffset } from '../../../common/model/record.js';
import type { Scenario } from '../../../simulator/scenario/scenario.js';
import type { OperationDone, StepBegan, TraceEvent } from '../../../simulator/trace/event.js';
import type { RecordAppended } from '../../../simulator/trace/store-event.js';
import type { WorldState } from '../../../simulator/trace/world-state.js';
import type { Formatter } from '../formatter.js';

/** Words in the formatter's language. They are written on demand, from the state that the world has at that time. */
export type Write<T> = (format: Formatter) => T;

/** One thing that happens in a run. The terminal, `compare`, the page and the drawings only lay out these words. */
export interface Moment {
  readonly kind: 'operation' | 'outcome' | 'background' | 'failure';
  readonly event: TraceEvent;
  /** The id of the participant or server that acts; null if none does, as when time passes. */
  readonly actor: string | null;
  /** A word or two, for a timeline. */
  readonly label: Write<string>;
  /** The moment on its own, as the page shows it. Empty entries are skipped. */
  readonly sentences: Write<readonly (string | null | false)[]>;
  /** The moment under its step's heading, as the terminal shows it. Empty if the heading or the tables say it. */
  readonly brief: Write<readonly Line[]>;
  /** Remarks that follow either form. */
  readonly notes?: Write<readonly Line[]>;
  readonly request?: Request;
}

export interface Line {
  readonly text: string;
  /** `done` is a success, short enough to share a line. `frame` and `difference` keep their spaces. */
  readonly tone: 'done' | 'plain' | 'quiet' | 'warning' | 'bad' | 'alarm' | 'frame' | 'difference';
  /** The text leaves out who acts, so a view puts the name first if the heading names another participant. */
  readonly lacksActor?: true;
  readonly sign?: '✗' | '…';
}

/** An operation, with the facts that other events have about it. */
export interface Request {
  readonly operation: OperationDone;
  readonly world: WorldState;
  readonly session: string;
  /** Whether an earlier moment has shown the execution, so that only the reply is left. */
  readonly wasExecuted: boolean;
  /** The record that a log gets in this moment. */
  readonly appended: RecordAppended | null;
}

/** What surrounds an event in its step. */
export interface StepContext {
  readonly scenario: Scenario;
  readonly began: StepBegan;
  readonly events: readonly TraceEvent[];
  readonly world: WorldState;
  /** The aborted records that a fetch or a move of the position has passed. */
  abortedBefore(event: TraceEvent): readonly PartitionOffset[];
  /** The operations that the step itself has sent. */
  readonly own: readonly OperationDone[];
  /** The step's operations in one unit of work. An actor has only unit 0. */
  unit(actor: string, unit: number): readonly OperationDone[];
}
