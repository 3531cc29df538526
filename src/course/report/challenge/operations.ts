// Labels for the operations from which a student picks a fault target.

import type { Formatter } from '../../../simulator/report/formatter.ts';
import { operationName, subjectText } from '../../../simulator/report/narration/reply.ts';
import { sqlText } from '../../../simulator/report/narration/sql.ts';
import type { OperationDone } from '../../../simulator/trace/event.ts';
import { fetchedRecords } from '../../../simulator/trace/fetched-records.ts';
import { challengeWordings } from '../../messages/challenge-wordings.ts';

export function operationLabel(operation: OperationDone, format: Formatter): string {
  const { operations } = challengeWordings[format.language].moves;
  const { actor, name, sql, result } = operation;
  if (name === 'fetch') return operations.fetch(actor, formatFetchedRecords(operation, format));
  if (name === 'produce') return operations.produce(actor, subjectText(operation));
  if (name === 'begin') return operations.begin(actor);
  if (name === 'commit') return operations.commit(actor);
  if (result?.kind === 'offset') return operations.offset(actor, String(result.offset));
  return operations.other(actor, sql ? sqlText(sql) : operationName(operation));
}

/** Labels an operation with the record being handled, to distinguish one COMMIT from another. */
export function labelWithRecord(
  operation: OperationDone,
  operations: readonly OperationDone[],
  format: Formatter,
): string {
  const label = operationLabel(operation, format);
  const fetch = operations.find((candidate) => candidate.name === 'fetch' && isSameUnit(candidate, operation));
  const record = fetch ? formatFetchedRecords(fetch, format) : '';
  return label.includes(record) ? label : `${label} (${record})`;
}

export function isSameUnit(one: OperationDone | undefined, other: OperationDone): boolean {
  return one?.actor === other.actor && one.unit === other.unit;
}

function formatFetchedRecords(fetch: OperationDone, format: Formatter): string {
  return fetchedRecords(fetch)
    .map((record) => format.record(record))
    .join(', ');
}
