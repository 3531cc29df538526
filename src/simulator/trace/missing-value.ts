import { parseJson } from '../../common/model/json.ts';
import { textOffset } from '../../common/model/sql.ts';
import type { OperationDone, RecordRef, TraceEvent } from './event.ts';
import { fetchedRecords } from './fetched-records.ts';
import type { WorldState } from './world-state.ts';

/** A `:name` in inline code that had no value. It stays in the statement, so PostgreSQL reports a syntax error. */
export interface MissingValue {
  readonly name: string;
  /** The record that the code was handling, if any. */
  readonly record: RecordRef | null;
  /** Set if the record has no fields at all. */
  readonly defect?: 'not-json' | 'tombstone';
}

const leadingNamedParameter = /^:(\w+)/;

/** The name of the `:name` at which PostgreSQL rejected a statement. */
export function findRejectedName({ sql, error }: OperationDone): string | undefined {
  if (!sql || !error?.position) return undefined;
  return leadingNamedParameter.exec(sql.text.slice(textOffset(sql.text, error.position)))?.[1];
}

/** Returns null if the operation did not fail for that reason. The record's fetch is looked up in `events`, and its value in `world`. */
export function findMissingValue(
  operation: OperationDone,
  events: readonly TraceEvent[],
  world?: WorldState,
): MissingValue | null {
  const name = findRejectedName(operation);
  if (name === undefined || operation.codeLine === undefined) return null;
  const [record = null] = events
    .filter((event) => event.kind === 'operation' && event.actor === operation.actor && event.unit === operation.unit)
    .flatMap(fetchedRecords);
  const value = record ? world?.partition(record.topic, record.partition).at(record.offset)?.record.value : undefined;
  if (value === null) return { name, record, defect: 'tombstone' };
  return value !== undefined && parseJson(value) === undefined
    ? { name, record, defect: 'not-json' }
    : { name, record };
}
