// Derives records' event ids from the scenario text, without running it.

import { extractEventId } from '../../../common/model/event-id.ts';
import type { NewRecord } from '../../../common/model/record.ts';
import { constantPayload, isJson, type Payload } from '../grammar/values.ts';
import type { RecordTemplate } from '../link/record.ts';
import { findByName } from '../link/symbol-table.ts';
import type { TopicSpec } from '../setup.ts';

type Content = Omit<NewRecord, 'partition'>;

export function findEventId(record: Content, topics: readonly TopicSpec[]): string | null {
  return extractEventId(record, findByName(topics, record.topic)?.eventId);
}

/** The record with `placeholder` in place of each text that has an expression. */
export function withPlaceholders({ topic, key, value, headers }: RecordTemplate, placeholder: string | null): Content {
  const textOf = (payload: Payload) => {
    if (isJson(payload))
      return payload.json.map((part) => (typeof part === 'string' ? part : JSON.stringify(placeholder))).join('');
    const constant = constantPayload(payload);
    return constant === undefined ? placeholder : constant;
  };
  return {
    topic,
    key: textOf(key),
    value: textOf(value),
    headers: headers.map(([name, header]) => [name, textOf(header)]),
  };
}
