// An edit to a run, as plain data. Users save links that contain edits, so their meaning must never change.

import { FAULT_KINDS, type FaultKind } from '../../common/model/fault.ts';

/**
 * A position in the run produced by the earlier edits. It is identified by what happens there, so it may not exist in
 * another run.
 */
export interface Point {
  /** The number of the author's step, from 1. An inserted step counts as a part of the step that it interrupts. */
  readonly step: number;
  readonly actor: string | null;
  /** The operation at this point; null for the start of a step. */
  readonly operation: string | null;
  /** The 1-based index among points with the same step, actor and operation. */
  readonly nth: number;
}

/** Sets an operation's fault, or removes it if `fault` is null. */
export interface FaultEdit {
  readonly kind: 'fault';
  readonly at: Point;
  readonly fault: FaultKind | null;
}

/**
 * A step to insert. `run` runs one unit of work for a process, or the next step for an actor. `wait` advances the clock
 * by one minute.
 */
export type Action =
  { readonly kind: 'run' | 'crash' | 'restart'; readonly process: string } | { readonly kind: 'wait' };

/** Inserts a step before a point, or after the last step. */
export type StepEdit = Action & { readonly at: Point | 'end' };

export type Edit = FaultEdit | StepEdit;

/** Limited because each edit requires another run. */
export const maxEdits = 30;

export function pointKey(at: Point | 'end'): string {
  return at === 'end' ? at : JSON.stringify([at.step, at.actor, at.operation, at.nth]);
}

/** Replaces each participant's name in an edit. */
export function renameInEdit(edit: Edit, rename: (name: string) => string): Edit {
  const renamed = 'process' in edit ? { ...edit, process: rename(edit.process) } : edit;
  const { at } = edit;
  return at === 'end' || at.actor === null ? renamed : { ...renamed, at: { ...at, actor: rename(at.actor) } };
}

/** Copies the known fields of untrusted data. Returns null unless it is a list of at most `maxEdits` edits. */
export function readEdits(value: unknown): Edit[] | null {
  if (!Array.isArray(value) || value.length > maxEdits) return null;
  const edits = value.flatMap((item) => readEdit(item) ?? []);
  return edits.length === value.length ? edits : null;
}

function readEdit(value: unknown): Edit | null {
  const { kind, at: point, fault: name, process }: Record<string, unknown> = Object(value);
  const at = point === 'end' ? point : readPoint(point);
  if (!at) return null;
  if (kind === 'wait') return { kind, at };
  if (kind === 'run' || kind === 'crash' || kind === 'restart') return isName(process) ? { kind, at, process } : null;
  const fault = [...FAULT_KINDS, null].find((kind) => kind === name);
  if (kind !== 'fault' || fault === undefined) return null;
  const isAtOperation = at !== 'end' && at.actor && at.operation;
  return isAtOperation ? { kind, at, fault } : null;
}

function readPoint(value: unknown): Point | null {
  const { step, actor, operation, nth }: Record<string, unknown> = Object(value);
  if (!isPositiveInteger(step) || !isPositiveInteger(nth)) return null;
  if (actor !== null && !isName(actor)) return null;
  if (operation !== null && !isName(operation)) return null;
  return { step, actor, operation, nth };
}

const namePattern = /^[\p{L}\p{N}_-]{1,100}$/u;

function isName(value: unknown): value is string {
  return typeof value === 'string' && namePattern.test(value);
}

function isPositiveInteger(value: unknown): value is number {
  return Number.isSafeInteger(value) && Number(value) > 0;
}
