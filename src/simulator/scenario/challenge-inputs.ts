// What a fix challenge declares about the inputs that the grader generates.

import type { SqlValue } from '../../common/model/sql.ts';

export type InputValue = string | number | boolean | null;

export interface InputField {
  readonly name: string;
  /** A text may contain `${name}`, which stands for the value of another field. */
  readonly values: readonly InputValue[];
  /** Whether an input may lack the field. */
  readonly isOptional: boolean;
}

export type InputTarget =
  | { readonly endpoint: string }
  /** `key` is the field that is also the record's key. */
  | { readonly topic: string; readonly key: string | null };

/** How the inputs of one kind belong to those of an earlier kind, whose fields they copy. */
export interface InputParent {
  readonly kind: string;
  /** How many inputs may belong to one parent. */
  readonly maxCount: number;
  readonly mayOvertake: boolean;
  /** The fields whose value no two inputs that belong together share. */
  readonly uniqueFields: readonly string[];
}

/** A kind of record or request. */
export interface InputKind {
  readonly name: string;
  readonly target: InputTarget;
  readonly parent: InputParent | null;
  /** The fields that get a new id in each input. */
  readonly ids: readonly string[];
  readonly fields: readonly InputField[];
  readonly hasDuplicates: boolean;
}

export interface ComparedTable {
  readonly database: string;
  readonly table: string;
  readonly columns: readonly string[];
  /** A row counts as absent if this column is NULL. */
  readonly absentIfNull: string | null;
}

/** A result that must equal that of the author's solution. */
export type Comparison = ComparedTable | { readonly effect: string };

/** The rows of each comparison at the end of a run. The row of an external call has its name and its event id. */
export type ComparedRows = readonly (readonly (readonly SqlValue[])[])[];

export interface InputDeclaration {
  readonly kinds: readonly InputKind[];
  /** The minimum number of sequences. */
  readonly sequenceCount: number;
  readonly comparisons: readonly Comparison[];
  /** In a copy without the solution: its results, by the hash of the sequence. */
  readonly storedResults: Readonly<Record<string, ComparedRows>>;
}

/** Matches a reference to another field, and captures its name. */
export const fieldReference = /\$\{(.*?)\}/g;
