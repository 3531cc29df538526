import { type Operation, TRANSACTION_OPERATIONS } from '../../../common/model/names.js';
import { eachName } from '../../../common/yaml/template.js';
import type { Step } from '../../scenario/scenario.js';
import { type SqlVerb, summarizeSql, withoutComments } from '../../scenario/sql-summary.js';

export function verbOf(step: Step): SqlVerb | null {
  return step.action === 'sql' ? summarizeSql(step.statement.text).verb : null;
}

export function tableOf(step: Step): string | null {
  return step.action === 'sql' ? summarizeSql(step.statement.text).table : null;
}

/** The keywords and names in the step's SQL. */
export function wordsOf(step: Step): string[] {
  if (step.action !== 'sql') return [];
  return withoutComments(step.statement.text).flatMap((token) =>
    token.kind === 'word' || token.kind === 'identifier' ? token.value : [],
  );
}

export function isSend({ action }: Step): boolean {
  return action === 'produce' || action === 'enqueue' || action === 'effect';
}

/** Whether the step commits an offset. `all` holds all of the consumer's steps. */
export function commitsOffset({ action }: Step, all: readonly { readonly step: Step }[]): boolean {
  if (action !== 'commit-transaction') return action === 'commit-offset';
  return all.some(({ step }) => step.action === 'send-offsets');
}

/** The operation of an actor's step that the search can put a fault on, if any. */
export function operationOf(step: Step): Operation | null {
  if (step.action === 'sql') return step.operation;
  if (step.action === 'ack') return 'produce';
  return ['fetch', 'produce', 'commit-offset', 'effect', ...TRANSACTION_OPERATIONS].includes(step.action)
    ? step.action
    : null;
}

/** Returns the variable names that the step reads. An empty name means the last fetched record. */
export function namesReadBy(step: Step): string[] {
  const queued = step.action === 'ack' || step.action === 'nack' ? step.name.split('.', 1) : [];
  return [...referencesIn(step), ...queued, step.each ?? eachName].filter((name) => name !== eachName);
}

/** Finds references by their structure, because each step type stores its templates in different fields. */
function referencesIn(value: unknown): string[] {
  if (typeof value !== 'object' || value === null) return [];
  return 'name' in value && 'path' in value ? [String(value.name)] : Object.values(value).flatMap(referencesIn);
}

/** Whether `next` writes even if the ON CONFLICT DO NOTHING of `step` finds a duplicate. */
export function ignoresConflict(step: Step, next: Step | undefined): boolean {
  const skipsDuplicate = (each: Step) => verbOf(each) === 'insert' && wordsOf(each).includes('nothing');
  if (!next || step.as !== null || !skipsDuplicate(step) || skipsDuplicate(next)) return false;
  return verbOf(next) === 'insert' || verbOf(next) === 'update';
}
