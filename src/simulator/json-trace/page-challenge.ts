// The data available to a challenge page before PostgreSQL starts.

import type { FaultKind } from '../../common/model/fault.ts';
import type { LocalText } from '../../common/model/text.ts';
import type { ScheduleBoard } from '../picture/schedule-board.ts';

/** The names that the code of a process can use. */
export interface CodeScope {
  readonly role: string;
  readonly database: string | null;
  /** The fields of all records and requests. */
  readonly fields: readonly string[];
  /** The words that those fields hold, such as the types of the events. */
  readonly words: readonly string[];
  readonly topics: readonly string[];
}

export interface PagePart {
  readonly id: string;
  readonly kind: 'schema' | 'code';
  /** The name of the database or process that this part belongs to. */
  readonly of: string;
  /** The starter code. */
  readonly start: string;
  /** The reference solution; null if this part is read-only. */
  readonly solution: string | null;
  /** The program that runs the code; null for a schema. */
  readonly program: string | null;
  /** The record or request fields that the code can use. */
  readonly fields: readonly string[];
  readonly commands: readonly string[];
  /** Only for editable code. */
  readonly scope?: CodeScope;
}

export interface OperationLocator {
  readonly step: number;
  readonly actor: string;
  readonly operation: string;
  readonly nth: number;
}

/** One operation of a process in a break challenge run. */
export interface PageOperation {
  readonly at: OperationLocator;
  readonly moment: number;
  /** Identifies the unit of work that the operation belongs to. */
  readonly unit: string;
  /** The values of the record that this unit of work handles. */
  readonly record: string | null;
  /** The statement with its values; null for a request to Kafka. */
  readonly sql: string | null;
  readonly fault: FaultKind | null;
  /** The faults that the student may inject into this operation. */
  readonly faults: readonly FaultKind[];
}

export interface PageMove {
  readonly at: OperationLocator;
  readonly fault: FaultKind;
}

export interface FoldedGoal {
  readonly goal: LocalText;
  /** The conditions that `goal` leaves out, and the line that stands for them. Null if there are none. */
  readonly folded: { readonly line: LocalText; readonly items: readonly LocalText[] } | null;
}

export type PageChallenge = {
  readonly goal: LocalText;
  readonly folded: FoldedGoal['folded'];
  readonly teaches: LocalText | null;
  readonly hints: readonly LocalText[];
  /** Whether the solution was left out, so that the page must not offer it. */
  readonly isWithheld?: boolean;
  readonly parts: readonly PagePart[];
} & (
  | { readonly kind: 'break'; readonly operations: readonly PageOperation[]; readonly solution: readonly PageMove[] }
  | { readonly kind: 'schedule'; readonly board: ScheduleBoard; readonly solution: readonly string[] }
  /** The student fixes the code. `concurrencyLesson` is the number of a later lesson that adds a second instance. */
  | { readonly kind: 'mend'; readonly concurrencyLesson: number | null }
);
