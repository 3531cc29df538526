import { isoInstant } from '../../common/base/time.ts';
import { templateText, type ValueTemplate } from '../../common/yaml/template.ts';
import { isJson, type Payload } from './grammar/values.ts';
import type { RecordTemplate } from './link/record.ts';
import type { EventSpec, InitialRecord } from './setup.ts';

/** Prints a record as the name of its event plus the fields that differ. Without an event, prints its fields. */
export function recordText(record: RecordTemplate, events: readonly EventSpec[]): string {
  const { event: name, topic, partition, key, value, headers, timestamp } = record;
  const event = events.find((candidate) => candidate.name === name);
  const fieldTexts = {
    topic,
    partition: templateOrNull(partition),
    key: templateOrNull(key),
    headers: headersText(headers.map(([header, template]) => [header, templateOrNull(template)])),
    value: payloadText(value),
    timestamp: timestamp === null ? null : isoInstant(timestamp),
  };
  const defaults = event ? eventParts(event) : { partition: null, key: null, headers: null, timestamp: null };
  const differingFields = Object.entries(fieldTexts).filter(
    ([part, text]) => text !== (defaults as Readonly<Record<string, string | null>>)[part],
  );
  const texts = differingFields.map(([part, text]) => `${part}: ${text ?? 'NULL'}`);
  if (name === null) return `{${texts.join(', ')}}`;
  return texts.length === 0 ? name : `${name} {${texts.join(', ')}}`;
}

/** Prints one of a topic's `records` as {@link recordText} does. */
export function initialRecordText(record: InitialRecord, events: readonly EventSpec[]): string {
  const literal = (value: string | number | null) => (value === null ? null : [String(value)]);
  const template: RecordTemplate = {
    ...record,
    partition: literal(record.partition),
    key: literal(record.key),
    value: literal(record.value),
    headers: record.headers.map(([name, value]) => [name, literal(value)]),
  };
  return recordText(template, events) + (record.count > 1 ? ` x ${record.count}` : '');
}

/** The fields of an event as text; null if a field is not set. */
export function eventParts({ topic, partition, key, value, headers, timestamp }: EventSpec) {
  return {
    topic,
    partition: partition === null ? null : String(partition),
    key,
    headers: headersText(headers),
    value,
    timestamp: timestamp === null ? null : isoInstant(timestamp),
  };
}

function headersText(headers: readonly (readonly [string, string | null])[]): string | null {
  return headers.length === 0 ? null : `[${headers.map(([name, value]) => `${name}: ${value ?? 'NULL'}`).join(', ')}]`;
}

function templateOrNull(template: ValueTemplate): string | null {
  return template === null ? null : templateText(template);
}

function payloadText(payload: Payload): string | null {
  if (payload === null) return null;
  if (!isJson(payload)) return templateText(payload);
  return payload.json.map((part) => (typeof part === 'string' ? part : templateText(part.template))).join('');
}
