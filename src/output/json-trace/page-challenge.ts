// What the page of a challenge knows before PostgreSQL has started.

import type { FaultKind } from '../../common/model/fault.js';
import type { LocalText } from '../../common/model/text.js';

export interface PagePart {
  readonly id: string;
  readonly kind: 'schema' | 'code';
  readonly of: string;
  readonly start: string;
  /** Null if the student may only read it. */
  readonly solution: string | null;
  /** The program that runs the code; null for a schema. */
  readonly program: string | null;
  /** The names that a record or a request gives to the code. */
  readonly fields: readonly string[];
}

export interface OperationPlace {
  readonly step: number;
  readonly actor: string;
  readonly operation: string;
  readonly nth: number;
}

/** An operation of a process in a run of "break it". */
export interface PageOperation {
  readonly at: OperationPlace;
  readonly moment: number;
  /** The same for all operations of one unit of work. */
  readonly unit: string;
  /** The values of the record that this unit of work handles. */
  readonly record: string | null;
  /** The statement with its values; null for a request to Kafka. */
  readonly sql: string | null;
  readonly fault: FaultKind | null;
  /** The faults that the student may put on it. */
  readonly faults: readonly FaultKind[];
}

export interface PageMove {
  readonly at: OperationPlace;
  readonly fault: FaultKind;
}

export type PageChallenge = {
  readonly goal: LocalText;
  readonly teaches: LocalText | null;
  readonly hints: readonly LocalText[];
  readonly parts: readonly PagePart[];
} & (
  | { readonly kind: 'break'; readonly operations: readonly PageOperation[]; readonly solution: readonly PageMove[] }
  | { readonly kind: 'mend' }
);
