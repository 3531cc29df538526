import { textOffset } from '../../common/model/sql.js';
import type { OperationDone, RecordRef, TraceEvent } from './event.js';
import { fetchedRecords } from './fetched-records.js';

/** A `:name` in inline code that had no value. It stays in the statement, so PostgreSQL reports a syntax error. */
export interface MissingValue {
  readonly name: string;
  /** The record that the code was handling, if any. */
  readonly record: RecordRef | null;
}

const leadingNamedParameter = /^:(\w+)/;

/** The name of the `:name` at which PostgreSQL rejected a statement. */
export function findRejectedName({ sql, error }: OperationDone): string | undefined {
  if (!sql || !error?.position) return undefined;
  return leadingNamedParameter.exec(sql.text.slice(textOffset(sql.text, error.position)))?.[1];
}

/** Returns null if the operation did not fail for that reason. The record's fetch is looked up in `events`. */
export function findMissingValue(operation: OperationDone, events: readonly TraceEvent[]): MissingValue | null {
  const name = findRejectedName(operation);
  if (name === undefined || operation.codeLine === undefined) return null;
  const [record = null] = events
    .filter((event) => event.kind === 'operation' && event.actor === operation.actor && event.unit === operation.unit)
    .flatMap(fetchedRecords);
  return { name, record };
}
