import type { FaultKind } from '../../common/model/fault.js';
import type { LocalText } from '../../common/model/text.js';

/** A text that a student sees without the YAML around it. */
export interface Part {
  /** `schema:billing` or `code:billing`. */
  readonly id: string;
  readonly kind: 'schema' | 'code';
  /** The database or the process. */
  readonly of: string;
  readonly start: string;
  /** Null if the student may only read it. */
  readonly solution: string | null;
}

export interface Move {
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
  readonly parts: readonly Part[];
} & (
  | { readonly kind: 'break'; readonly invariant: string; readonly solution: readonly Move[] }
  | { readonly kind: 'mend'; readonly maxFaults: number; readonly copies: number }
);
