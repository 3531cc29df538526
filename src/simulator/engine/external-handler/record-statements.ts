// Recognizes which of an external handler's statements relate to the current record.

import type { DeliveredRecord } from '../../../common/model/external-handler.ts';
import type { SqlOperation } from '../../../common/model/names.ts';
import { tokenize } from '../../../servers/postgres/sql/lexer.ts';
import { isWord } from '../../../servers/postgres/sql/split.ts';
import { isQuery } from '../../../servers/postgres/sql/writes.ts';
import type { DriverRequest } from './driver-call.ts';

/** Functions that a handler calls to lock the event's hash, or to check whether a failed COMMIT took effect. */
const handlerFunctions = ['pg_advisory_xact_lock', 'pg_xact_status', 'txid_status'];

export interface RecordValues {
  /** The event id, the topic and the key. */
  readonly identifiers: ReadonlySet<string>;
  /** Everything in `identifiers`, plus the record value and every string in it. */
  readonly allValues: ReadonlySet<string>;
}

export function recordValues({ topic, key, value }: DeliveredRecord, event: string | null): RecordValues {
  const identifiers = new Set([event, topic, key].flatMap((name) => (name ? [name] : [])));
  const allValues = new Set([...identifiers, value ?? '']);
  try {
    // The reviver visits every nested value.
    JSON.parse(value ?? '', (_, value: unknown) => {
      if (typeof value === 'string') allValues.add(value);
      return value;
    });
  } catch {
    // The whole value is already in the set.
  }
  allValues.delete('');
  return { identifiers: event === null ? allValues : identifiers, allValues };
}

/**
 * Whether a statement inserts an inbox row or a business row, waits for an explicit lock, or contains one of the
 * record's values.
 */
export function relatesToRecord(
  operation: SqlOperation,
  { statement, parameters, isBetweenRecords }: DriverRequest,
  { identifiers, allValues }: RecordValues,
): boolean {
  const tokens = tokenize(statement).filter(({ kind }) => kind !== 'comment');
  // A background job may delete old inbox rows or mark rows as published, but it never inserts them.
  if (operation !== 'sql' && tokens.some((token) => isWord(token, 'insert'))) return true;
  if (isBetweenRecords) return false;
  if (isWord(tokens[0], 'lock') || tokens.some((token) => isWord(token, ...handlerFunctions))) return true;
  const constants = tokens.flatMap(({ kind, value }) => (kind === 'string' || kind === 'dollar-string' ? value : []));
  // A metrics query may share a common value with the record, such as a status.
  const values = isQuery(statement) ? identifiers : allValues;
  return [...parameters, ...constants].some((text) => text !== null && hasValue(text, values));
}

const valueSeparators = /[\s"'{}[\](),:/|]+/;

/** A value may be part of an array, of JSON or of a composed key such as `history:event-1`. */
function hasValue(text: string, values: ReadonlySet<string>): boolean {
  return values.has(text) || text.split(valueSeparators).some((part) => values.has(part));
}
