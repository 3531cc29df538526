import type { PartitionOffset } from '../../../common/model/record.ts';
import type { CodeTrace } from '../../engine/listings/trace-code.ts';
import type { Scenario } from '../../scenario/scenario.ts';
import type { OperationDone, StepBegan, TraceEvent } from '../../trace/event.ts';
import type { RecordAppended } from '../../trace/store-event.ts';
import type { WorldState } from '../../trace/world-state.ts';
import type { Formatter } from '../formatter.ts';

/**
 * Produces text in the formatter's language. It is evaluated lazily, against the world state at the time of the call.
 */
export type LazyText<T> = (format: Formatter) => T;

/**
 * The description of one event in a run. The terminal report, `compare`, the page and the diagrams all use this text
 * and only lay it out.
 */
export interface Moment {
  readonly kind: 'operation' | 'outcome' | 'background' | 'failure';
  readonly event: TraceEvent;
  /** The id of the participant or server that acts; null if none does, as when time passes. */
  readonly actor: string | null;
  /** A word or two, for a timeline. */
  readonly label: LazyText<string>;
  /** The full form, which the page shows without other context. Empty entries are skipped. */
  readonly sentences: LazyText<readonly (string | null | false)[]>;
  /**
   * The brief form, which the terminal shows under the step heading. Empty if the heading or the tables already cover
   * it.
   */
  readonly brief: LazyText<readonly Line[]>;
  /** Remarks that follow either form. */
  readonly notes?: LazyText<readonly Line[]>;
  readonly request?: Request;
}

export interface Line {
  readonly text: string;
  /** `done` is a success, short enough to share a line. `frame` and `difference` preserve whitespace. */
  readonly tone: 'done' | 'plain' | 'quiet' | 'warning' | 'bad' | 'alarm' | 'frame' | 'difference';
  /** Set if the text omits the actor. Renderers then prefix the name if the heading names a different participant. */
  readonly lacksActor?: true;
  readonly sign?: '✗' | '…';
}

/** An operation, with related data from other trace events. */
export interface Request {
  readonly operation: OperationDone;
  readonly world: WorldState;
  readonly session: string;
  /** Its line in the participant's code. */
  readonly line?: number | undefined;
  /** Whether an earlier moment already showed the server executing the request, so that only the reply remains. */
  readonly wasExecuted: boolean;
  /** The record appended to a log in this moment. */
  readonly appended: RecordAppended | null;
}

/** The context of the step that contains an event. */
export interface StepContext {
  readonly scenario: Scenario;
  readonly code?: CodeTrace | undefined;
  /** Whether the scenario was written for other code, so that advice for its author does not apply. */
  readonly isExperiment?: boolean;
  readonly began: StepBegan;
  readonly events: readonly TraceEvent[];
  readonly world: WorldState;
  /** Returns the aborted records that a fetch or a position change skipped. */
  abortedBefore(event: TraceEvent): readonly PartitionOffset[];
  /** The operations that the step itself sent. */
  readonly sentOperations: readonly OperationDone[];
  /** The step's operations in one unit of work. An actor has only unit 0. */
  operationsInUnit(actor: string, unit: number): readonly OperationDone[];
}
