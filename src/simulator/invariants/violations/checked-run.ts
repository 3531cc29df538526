import type { InvariantName } from '../../../common/model/names.ts';
import type { TraceEvent } from '../../trace/event.ts';
import type { QueryAnswered } from '../../trace/store-event.ts';
import type { CheckTime } from '../custom-invariant.ts';
import type { DataInvariantSpec } from '../data/spec.ts';
import type { NamedVerdict } from '../registry.ts';

export interface InvariantQuery {
  readonly name: string;
  readonly database: string;
  readonly sql: string;
  readonly when?: CheckTime;
}

/** The result of a custom invariant's query after a step; step 0 is the initial state. */
export interface StepAnswer extends QueryAnswered {
  readonly step: number;
}

/** The fields of the engine's `Run` that are needed to locate violations in the trace. */
export interface CheckedRun {
  readonly branch: {
    readonly invariants: readonly InvariantName[];
    readonly dataInvariants: readonly DataInvariantSpec[];
    readonly customInvariants: readonly InvariantQuery[];
  };
  readonly trace: readonly TraceEvent[];
  readonly invariants: readonly Pick<NamedVerdict, 'name' | 'verdict' | 'evidence'>[];
  readonly stepAnswers?: readonly StepAnswer[];
}
