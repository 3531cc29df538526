// What tells one input from another. A repeat keeps it, and a copy changes it.

import { defaultEventIdPath, extractEventId } from '../../common/model/event-id.ts';
import { getJsonField, jsonText, parseJson, stringifyJson, withJsonField } from '../../common/model/json.ts';
import type { FactSpec } from '../../simulator/invariants/data/spec.ts';
import { fieldsOf, type Input, type Workload } from './inputs.ts';

/** A request has no `event-id` key, so the name of a field has to say that it identifies the request. */
const requestIdPattern = /^(?:(?:event|message|request)[_-]?id|idempotency[_-]?key)$/i;

function findIdPaths({ scenario }: Workload, topic: string) {
  return scenario.topics.find(({ name }) => name === topic)?.eventId;
}

function readRecordId(workload: Workload, input: Input): string | null {
  return 'record' in input ? extractEventId(input.record, findIdPaths(workload, input.record.topic)) : null;
}

function readField(input: Input, name: string): string | null {
  return jsonText(getJsonField(fieldsOf(input), name)) ?? null;
}

function listIdFields(workload: Workload, input: Input): string[] {
  const paths =
    'record' in input
      ? (findIdPaths(workload, input.record.topic) ?? [defaultEventIdPath])
      : workload.scenario.topics.flatMap(({ eventId }) => eventId ?? []);
  const declared = paths.flatMap((path) => /^value\.(.+)/.exec(path)?.[1] ?? []);
  const named = 'request' in input ? Object.keys(input.request).filter((name) => requestIdPattern.test(name)) : [];
  return [...declared, ...named].filter((name) => readField(input, name) !== null);
}

/** For each fact that the input carries completely, the names of its fields in the input. */
function listFacts({ branch }: Workload, input: Input): (readonly string[])[] {
  const listNames = ({ requests, source, fact }: FactSpec) => [requests?.fields, source?.fields, fact];
  return branch.dataInvariants.flatMap((spec) => {
    if (spec.kind !== 'once-per-fact') return [];
    const fields = listNames(spec).find((names) => names?.every((name) => readField(input, name) !== null));
    return fields ? [fields] : [];
  });
}

/**
 * The fields that a copy changes. A fact is already new if it contains the event id. A counter's key stays if it can,
 * because it names an existing row.
 */
export function listIdentityFields(workload: Workload, input: Input): string[] {
  const idFields = listIdFields(workload, input);
  const counterKeys = workload.branch.dataInvariants.flatMap((spec) =>
    spec.kind === 'counter-matches-events' ? spec.key.map(({ from }) => from) : [],
  );
  const factFields = listFacts(workload, input).flatMap((fields) => {
    if (fields.some((name) => idFields.includes(name))) return [];
    const freeFields = fields.filter((name) => !counterKeys.includes(name));
    return freeFields.length > 0 ? freeFields : fields;
  });
  return [...new Set([...idFields, ...factFields, ...listRowKeys(workload, input)])];
}

/** With the same key, a copy of the record would leave its row as it is. */
function listRowKeys({ branch }: Workload, input: Input): string[] {
  const topic = 'record' in input ? input.record.topic : null;
  const keys = branch.dataInvariants.flatMap((spec) =>
    spec.kind === 'copy-matches-source' && 'topic' in spec.source && spec.source.topic === topic ? spec.key : [],
  );
  return keys.map(({ from }) => from).filter((name) => readField(input, name) !== null);
}

/** Names the input by its identity, such as `order-1`. Returns null if the invariants would take a repeat for a new input. */
export function identify(workload: Workload, input: Input): string | null {
  const recordId = readRecordId(workload, input);
  if (recordId !== null) return recordId;
  const isCounted = workload.branch.dataInvariants.some(
    (spec) => spec.kind === 'counter-matches-events' && 'record' in input && spec.topic === input.record.topic,
  );
  const idFields = 'request' in input ? listIdFields(workload, input).slice(0, 1) : [];
  const fields = idFields.length > 0 ? idFields : listFacts(workload, input)[0];
  return fields && !isCounted ? fields.map((name) => readField(input, name)).join(', ') : null;
}

/** Returns the nth copy of the input, with a new identity. A key or a header that equals a changed field changes with it. */
export function inventCopy(workload: Workload, input: Input, number: number): Input {
  const fields = listIdentityFields(workload, input);
  const vary = (text: string) => varyValue(text, number);
  if ('request' in input) {
    const entries = Object.entries(input.request).map(([name, value]) => {
      if (!fields.includes(name)) return [name, value];
      return [name, typeof value === 'string' ? vary(value) : { literal: varyLiteral(value.literal, number) }];
    });
    return { ...input, source: 'added', request: Object.fromEntries(entries) };
  }
  const { record } = input;
  const id = readRecordId(workload, input);
  const changedTexts = [id, ...fields.map((name) => readField(input, name))];
  const follow = (text: string | null) => (text !== null && changedTexts.includes(text) ? vary(text) : text);
  let value: unknown = fieldsOf(input);
  for (const name of fields) {
    const original = getJsonField(value, name);
    const varied =
      typeof original === 'string' ? vary(original) : parseJson(varyLiteral(stringifyJson(original), number));
    value = withJsonField(value, name, varied);
  }
  const copy = {
    ...record,
    key: follow(record.key),
    headers: record.headers.map(([name, header]) => [name, follow(header)] as const),
    value: fields.length > 0 ? stringifyJson(value) : follow(record.value),
  };
  return { ...input, source: 'added', record: copy };
}

const uuidPattern = /^[\da-f]{8}(?:-[\da-f]{4}){3}-[\da-f]{12}$/i;
const datePattern = /^\d{4}-\d\d-\d\d/;
const numberPattern = /^(-?\d+)(\.\d+)?$/;
/** Keeps an invented number clear of the neighbors that the author's other inputs are likely to use. */
const numberOffset = 10_000;

/** The result fits a column of the same type: a number, a UUID, a date or a text. */
export function varyValue(text: string, number: number): string {
  if (numberPattern.test(text)) return varyLiteral(text, number);
  if (datePattern.test(text)) return `${Number(text.slice(0, 4)) + number}${text.slice(4)}`;
  if (!uuidPattern.test(text)) return `${text}-copy${number}`;
  const prefix = (Number.parseInt(text.slice(0, 8), 16) + numberOffset + number) % 2 ** 32;
  return `${prefix.toString(16).padStart(8, '0')}${text.slice(8)}`;
}

/** Only a number has other values to take. */
function varyLiteral(literal: string, number: number): string {
  const [, whole, fraction = ''] = numberPattern.exec(literal) ?? [];
  return whole ? `${BigInt(whole) + BigInt(numberOffset + number)}${fraction}` : literal;
}
