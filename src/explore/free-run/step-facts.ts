import { type Operation, TRANSACTION_OPERATIONS } from '../../common/model/names.ts';
import { eachName } from '../../common/yaml/template.ts';
import { codeTokens } from '../../servers/postgres/sql/code.ts';
import { type SqlVerb, summarizeSql } from '../../servers/postgres/sql/summary.ts';
import type { Step } from '../../simulator/scenario/scenario.ts';

export function stepVerb(step: Step): SqlVerb | null {
  return step.action === 'sql' ? summarizeSql(step.statement.text).verb : null;
}

export function stepTable(step: Step): string | null {
  return step.action === 'sql' ? summarizeSql(step.statement.text).table : null;
}

/** The keywords and names in the step's SQL. */
export function sqlWords(step: Step): string[] {
  if (step.action !== 'sql') return [];
  return codeTokens(step.statement.text).flatMap((token) =>
    token.kind === 'word' || token.kind === 'identifier' ? token.value : [],
  );
}

export function isSend({ action }: Step): boolean {
  return action === 'produce' || action === 'enqueue' || action === 'effect';
}

/** Whether the step commits an offset. */
export function commitsOffset({ action }: Step, consumerSteps: readonly { readonly step: Step }[]): boolean {
  if (action !== 'commit-transaction') return action === 'commit-offset';
  return consumerSteps.some(({ step }) => step.action === 'send-offsets');
}

/** The operation of an actor's step that the search can put a fault on, if any. */
export function faultableOperation(step: Step): Operation | null {
  if (step.action === 'sql') return step.operation;
  if (step.action === 'ack') return 'produce';
  return ['fetch', 'produce', 'commit-offset', 'effect', ...TRANSACTION_OPERATIONS].includes(step.action)
    ? step.action
    : null;
}

/** Returns the variable names that the step reads. An empty name means the last fetched record. */
export function namesReadBy(step: Step): string[] {
  const queuedRecordNames = step.action === 'ack' || step.action === 'nack' ? step.name.split('.', 1) : [];
  const listNames = [step.each, step.unless].filter((name) => name !== null && name !== undefined);
  return [...findReferences(step), ...queuedRecordNames, ...listNames].filter((name) => name !== eachName);
}

/** Finds references by their structure, because each step type stores its templates in different fields. */
function findReferences(value: unknown): string[] {
  if (typeof value !== 'object' || value === null) return [];
  return 'name' in value && 'path' in value ? [String(value.name)] : Object.values(value).flatMap(findReferences);
}

/** Whether `next` writes even if the ON CONFLICT DO NOTHING of `step` finds a duplicate. */
export function ignoresConflict(step: Step, next: Step | undefined): boolean {
  const skipsDuplicate = (candidate: Step) =>
    stepVerb(candidate) === 'insert' && sqlWords(candidate).includes('nothing');
  if (!next || step.as !== null || !skipsDuplicate(step) || skipsDuplicate(next)) return false;
  return stepVerb(next) === 'insert' || stepVerb(next) === 'update';
}
