import type { Instant } from '../../../common/base/time.ts';
import type { Span } from '../../../common/model/diagnostic.ts';
import { type Read, unsignedInteger } from '../../../common/yaml/rules.ts';
import { type Template, templateText, type ValueTemplate } from '../../../common/yaml/template.ts';
import { firstCharacterOf } from '../first-character.ts';
import type { sentRecord } from '../grammar/record.ts';
import { isJson, type ParsedPayload, type Payload } from '../grammar/values.ts';
import type { ActorContext } from '../steps/step-type.ts';
import { findByName, type SymbolTable } from './symbol-table.ts';

/** A record that a step sends. Its expressions are evaluated at run time. */
export interface RecordTemplate {
  readonly topic: string;
  readonly partition: ValueTemplate;
  readonly key: ValueTemplate;
  readonly value: Payload;
  readonly headers: readonly (readonly [name: string, value: ValueTemplate])[];
  /** The record's CreateTime; null for the time of the step. */
  readonly timestamp: Instant | null;
  /** The name of the scenario's event; null for an inline record. */
  readonly event: string | null;
}

type RecordContext = Pick<ActorContext, 'symbols' | 'reader' | 'span' | 'checkReferences'>;

/** Builds a record template. Fields set in the step override those of the named event. */
export function linkRecord(parsed: Read<typeof sentRecord>, context: RecordContext): RecordTemplate | undefined {
  const { symbols, reader, span } = context;
  const event = parsed.event ? symbols.event(parsed.event) : undefined;
  if (parsed.event && !event) return undefined;
  if (parsed.topic && !symbols.topic(parsed.topic)) return undefined;
  const topic = parsed.topic?.value ?? event?.topic;
  if (topic === undefined) return reader.report('missing-key', firstCharacterOf(span), { keys: ['event', 'topic'] });
  const headerValues = (parsed.headers ?? []).flatMap((header) => header.map(({ value }) => value));
  for (const part of [parsed.partition, parsed.key, ...headerValues]) {
    if (part) context.checkReferences(part.template, part.span);
  }
  const { partition } = parsed;
  if (partition?.template && !checkPartition(partition.template, topic, partition.span, symbols)) return undefined;
  const eventPartition = partition || parsed.topic ? null : event?.partition;
  const isAddedLater = typeof eventPartition === 'number' && eventPartition >= symbols.partitionCount(topic);
  if (isAddedLater && parsed.event) symbols.checkPartition({ value: eventPartition, span: parsed.event.span }, topic);
  if (parsed.value) checkPayload(parsed.value.payload, parsed.value.span, context);
  if (parsed.value) warnOfNonStringEventId(parsed.value, topic, symbols);
  const literal = (value: string | null): ValueTemplate => (value === null ? null : [value]);
  return {
    event: event?.name ?? null,
    topic,
    partition: partition ? partition.template : literal(event?.partition?.toString() ?? null),
    key: parsed.key ? parsed.key.template : literal(event?.key ?? null),
    value: parsed.value ? parsed.value.payload : literal(event?.value ?? null),
    headers: parsed.headers
      ? parsed.headers.flatMap((header) => header.map((entry) => [entry.name.value, entry.value.template] as const))
      : (event?.headers ?? []).map(([header, value]) => [header, literal(value)] as const),
    timestamp: parsed.timestamp ? Date.parse(parsed.timestamp.value) : (event?.timestamp ?? null),
  };
}

/** Warns about an `event_id` that is not a string, unless the topic stores its id elsewhere or accepts numbers. */
export function warnOfNonStringEventId(
  { nonStringEventId: id }: ParsedPayload,
  topic: string,
  symbols: SymbolTable,
): void {
  if (!id || findByName(symbols.topics, topic)?.eventId) return;
  if (id.isNumber) symbols.reader.report('numeric-event-id', id.span, {});
  else symbols.reader.report('no-event-id', id.span, { found: id.found });
}

function checkPayload(payload: Payload, span: Span, context: RecordContext): void {
  if (payload === null) return;
  const parts = isJson(payload) ? payload.json : [{ template: payload }];
  for (const part of parts) if (typeof part !== 'string') context.checkReferences(part.template, span);
}

/** Whether the template can be a number. A literal must match `pattern`; expressions are checked at run time. */
export function canBeNumber(template: Template, pattern = unsignedInteger): boolean {
  const literal = literalText(template);
  return literal === null || pattern.test(literal);
}

/** Reports a literal that is not a partition of the topic. */
export function checkPartition(template: Template, topic: string, span: Span, symbols: SymbolTable): boolean {
  if (!canBeNumber(template)) {
    symbols.reader.wrongValue(span, 'partition-number', templateText(template));
    return false;
  }
  const literal = literalText(template);
  return literal === null || symbols.checkPartition({ value: Number(literal), span }, topic);
}

/** The template's text if it is a single literal; otherwise null. */
function literalText(template: Template): string | null {
  const [firstPart] = template;
  return template.length === 1 && typeof firstPart === 'string' ? firstPart : null;
}
