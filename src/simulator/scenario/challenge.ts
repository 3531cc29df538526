import type { FaultKind } from '../../common/model/fault.js';
import type { LocalText } from '../../common/model/text.js';

/** A schema or piece of code that is shown to the student without the surrounding YAML. */
export interface ChallengePart {
  /** For example, `schema:billing` or `code:billing`. */
  readonly id: string;
  readonly kind: 'schema' | 'code';
  /** The name of the database or process that the part belongs to. */
  readonly of: string;
  readonly start: string;
  /** The reference solution; null if the part is read-only. */
  readonly solution: string | null;
}

export interface ChallengeMove {
  readonly step: number;
  readonly actor: string;
  readonly operation: string;
  readonly occurrence: number;
  readonly fault: FaultKind;
}

export type Challenge = {
  readonly goal: LocalText;
  readonly hints: readonly LocalText[];
  readonly faults: readonly FaultKind[];
  readonly parts: readonly ChallengePart[];
} & (
  | { readonly kind: 'break'; readonly invariant: string; readonly solution: readonly ChallengeMove[] }
  | { readonly kind: 'mend'; readonly maxFaults: number; readonly copies: number }
);
