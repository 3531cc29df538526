// The result of a module's statement is often the whole bug, as with a DELETE that matched no row.

import { findInstanceSpec } from '../../common/model/instance-name.ts';
import type { Language } from '../../common/model/text.ts';
import { describeLineResult } from '../../simulator/report/narration/code-position.ts';
import { formats } from '../../simulator/report/picture/local-text.ts';
import type { OperationDone } from '../../simulator/trace/event.ts';
import { eventsOf } from '../../simulator/trace/steps.ts';
import type { Counterexample } from '../counterexample/counterexample.ts';

/** Returns the text that follows an operation's name. It is empty unless a module's statement has a result to show. */
export type ResultDescriber = (operation: OperationDone) => string;

export function createResultDescriber({ run, scenario }: Counterexample, language: Language): ResultDescriber {
  const lastEvents = new Map(eventsOf(run.trace, 'operation').map((operation) => [operation.id, operation]));
  return (operation) => {
    if (!operation.sql || !findInstanceSpec(operation.actor, scenario.processes)?.module) return '';
    return listStages(operation, lastEvents.get(operation.id) ?? operation)
      .map((stage) => describeLineResult(stage, formats[language]))
      .filter(Boolean)
      .map((result) => ` → ${result}`)
      .join('');
  };
}

/** A statement may wait before it ends, and the server may execute one whose reply never arrives. */
function listStages(sent: OperationDone, last: OperationDone): OperationDone[] {
  const isUnanswered = last.server === 'done' && (last.client === 'no-reply' || last.client === 'crashed');
  return [
    ...(sent.client === 'waiting' && sent !== last ? [sent] : []),
    ...(isUnanswered ? [{ ...last, client: 'ok' as const }] : []),
    last,
  ];
}

const rowCount = /→ \d[^,]*/g;

/** Makes lists of operations equal if they differ only in how many rows their statements returned or changed. */
export function maskRowCounts(operations: string): string {
  return operations.replaceAll(rowCount, '→ #');
}
