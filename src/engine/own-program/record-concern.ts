// Recognises the statements with which an own program handles a record.

import type { SqlOperation } from '../../model/names.js';
import type { DeliveredRecord, HostRequest } from '../../model/own-program.js';
import { tokensOf } from '../../postgres/sql/lexer.js';
import { isWord } from '../../postgres/sql/split.js';

/** A handler takes a lock on the event's hash, or asks whether its failed COMMIT went through. */
const handlerFunctions = ['pg_advisory_xact_lock', 'pg_xact_status', 'txid_status'];

/** The record's event id, topic and key, and every text in its value. */
export function recordValues({ topic, key, value }: DeliveredRecord, event: string | null): ReadonlySet<string> {
  const values = new Set([event ?? '', topic, key ?? '', value ?? '']);
  try {
    JSON.parse(value ?? '', (_, each: unknown) => {
      if (typeof each === 'string') values.add(each);
      return each;
    });
  } catch {
    // The whole value is already in the set.
  }
  values.delete('');
  return values;
}

/** Whether a statement writes a marker or an effect, waits for an explicit lock, or has one of the record's values. */
export function concernsRecord(
  operation: SqlOperation,
  { statement, parameters }: HostRequest,
  values: ReadonlySet<string>,
): boolean {
  const tokens = tokensOf(statement).filter(({ kind }) => kind !== 'comment');
  // The deletion of old markers is a typical background job.
  if (operation !== 'sql' && !isWord(tokens[0], 'delete')) return true;
  if (isWord(tokens[0], 'lock') || tokens.some((token) => isWord(token, ...handlerFunctions))) return true;
  const constants = tokens.flatMap(({ kind, value }) => (kind === 'string' || kind === 'dollar-string' ? value : []));
  return [...parameters, ...constants].some((text) => text !== null && hasValue(text, values));
}

/** A value may be part of an array, of JSON or of a composed key such as `history:event-1`. */
function hasValue(text: string, values: ReadonlySet<string>): boolean {
  return values.has(text) || text.split(/[\s"'{}[\](),:/|]+/).some((part) => values.has(part));
}
