import { assertDefined } from '../../../common/base/assert.ts';
import { getJsonField, isJsonNumber, jsonText, parseJson } from '../../../common/model/json.ts';
import { toIntegerText } from '../../../common/model/number.ts';
import type { LogRecord, NewRecord } from '../../../common/model/record.ts';
import type { Row } from '../../../common/model/sql.ts';
import {
  eachName,
  type Reference,
  referenceText,
  type Template,
  type ValueTemplate,
} from '../../../common/yaml/template.ts';
import { lastHeader } from '../../../servers/kafka/headers.ts';
import type { EnqueuedRecord } from '../../../servers/kafka/producer/producer.ts';
import { isJson, type Payload } from '../../scenario/grammar/values.ts';
import type { StepSkipped, ValueShape } from '../../trace/skip-event.ts';

/** The value of an actor's variable. */
export type MemoryValue =
  | { readonly kind: 'value'; readonly value: string | null }
  | {
      readonly kind: 'rows';
      readonly columns: readonly string[];
      readonly rows: readonly Row[];
      /** `rows` with PostgreSQL's real transaction ids and OIDs, before they were renumbered for display. */
      readonly rawRows: readonly Row[];
    }
  | { readonly kind: 'records'; readonly records: readonly LogRecord[] }
  | { readonly kind: 'queued'; readonly enqueued: readonly EnqueuedRecord[] };

/** An expression refers to something missing, such as a row of an empty result or an unknown column. */
export class NoValue extends Error {
  readonly expression: string;
  readonly shape: ValueShape | null;
  override readonly name = 'NoValue';

  /** `expression` is the scenario's text. `shape` describes the value stored under its name. */
  constructor(expression: string, shape: ValueShape | null = null) {
    super(`${expression} has no value`);
    this.expression = expression;
    this.shape = shape;
  }

  /** The trace event for this error. Stored traces call the shape `holds`. */
  get skipEvent(): StepSkipped {
    return {
      kind: 'step-skipped',
      why: 'no-value',
      subject: this.expression,
      ...(this.shape && { holds: this.shape }),
    };
  }
}

/** An actor's variables, set by `memory` and `as` and read by `${...}` expressions. A crash wipes them. */
export class ActorMemory {
  readonly #values = new Map<string, MemoryValue>();
  /** Appended parts, concatenated on the next read: a step may add 100,000 records one by one. */
  readonly #added = new Map<string, MemoryValue[]>();

  constructor(initial: Readonly<Record<string, string | null>>) {
    for (const [name, value] of Object.entries(initial)) this.#values.set(name, { kind: 'value', value });
  }

  set(name: string, value: MemoryValue): void {
    this.#values.set(name, value);
    this.#added.delete(name);
  }

  /** Appends rows or records. Replaces a value of another kind. */
  add(name: string, value: MemoryValue): void {
    if (this.#values.get(name)?.kind !== value.kind) this.set(name, value);
    else if (this.#added.has(name)) this.#added.get(name)?.push(value);
    else this.#added.set(name, [value]);
  }

  get(name: string): MemoryValue | undefined {
    const first = this.#values.get(name);
    const added = this.#added.get(name);
    if (first && added) this.set(name, concatenate([first, ...added]));
    return this.#values.get(name);
  }

  /** The rows or records that `each` iterates over. */
  itemsOf(name: string): MemoryValue[] {
    const items = splitItems(this.get(name));
    if (items) return items;
    throw new NoValue(referenceText({ name, path: [] }));
  }

  /** Returns the item of each operation that a step sends. Without `each`, the only item is null. */
  iterationsOf({
    each,
    unless,
  }: {
    readonly each: string | null;
    readonly unless?: string | undefined;
  }): (MemoryValue | null)[] {
    if (unless !== undefined && this.itemsOf(unless).length > 0) return [];
    return each === null ? [null] : this.itemsOf(each);
  }
}

/** All parts must be of the same kind. */
function concatenate(parts: readonly MemoryValue[]): MemoryValue {
  const last = assertDefined(parts.at(-1), 'last part');
  if (last.kind === 'records')
    return { ...last, records: parts.flatMap((part) => ('records' in part ? part.records : [])) };
  if (last.kind === 'queued')
    return { ...last, enqueued: parts.flatMap((part) => ('enqueued' in part ? part.enqueued : [])) };
  if (last.kind === 'value') return last;
  const results = parts.filter((part) => part.kind === 'rows');
  return { ...last, rows: results.flatMap(({ rows }) => rows), rawRows: results.flatMap(({ rawRows }) => rawRows) };
}

/** Splits a list into lists of one item; null if the value is not a list. */
function splitItems(value: MemoryValue | undefined): MemoryValue[] | null {
  switch (value?.kind) {
    case 'rows':
      return value.rows.map((_, index) => selectRow(value, index));
    case 'records':
      return value.records.map((record) => ({ ...value, records: [record] }));
    case 'queued':
      return value.enqueued.map((enqueued) => ({ ...value, enqueued: [enqueued] }));
    default:
      return null;
  }
}

/** The values that expressions can refer to. `item` is the current row or record of `each`. */
export interface Scope {
  readonly memory: ActorMemory;
  readonly item: MemoryValue | null;
  /** The last fetched record. A reference without a name resolves to its event, unless `each` has a current record. */
  readonly lastFetched: LogRecord | null;
  eventIdOf(record: NewRecord): string | null;
}

/**
 * Who receives an evaluated value. PostgreSQL needs the real transaction ids and OIDs; everything else gets the
 * renumbered ones. `integer` gets the JSON number `10.0` as `10`.
 */
type Recipient = 'other' | 'postgres' | 'integer';

/** @throws NoValue */
export function evaluate(template: ValueTemplate, scope: Scope, recipient: Recipient = 'other'): string | null {
  if (template === null) return null;
  const lookUp = (reference: Reference) => referencedValue(reference, scope, recipient);
  const reference = soleReference(template);
  if (reference) return lookUp(reference);
  return template.map((part) => (typeof part === 'string' ? part : (lookUp(part) ?? ''))).join('');
}

/** Returns null unless the template is a single `${...}` expression with no text around it. */
function soleReference(template: Template): Reference | null {
  const [first] = template;
  return template.length === 1 && first !== undefined && typeof first !== 'string' ? first : null;
}

/** A number of up to 15 digits is always a safe integer. */
const integerPattern = /^-?\d{1,15}$/;

/** @throws NoValue if the value is missing or not an integer. */
export function evaluateNumber(template: Template, scope: Scope): number {
  const value = evaluate(template, scope, 'integer');
  if (value !== null && integerPattern.test(value)) return Number(value);
  throw new NoValue(template.map((part) => (typeof part === 'string' ? part : referenceText(part))).join(''));
}

/** @throws NoValue */
export function evaluatePayload(payload: Payload, scope: Scope): string | null {
  if (payload === null || !isJson(payload)) return evaluate(payload, scope);
  return payload.json
    .map((part) => (typeof part === 'string' ? part : JSON.stringify(evaluate(part.template, scope))))
    .join('');
}

/**
 * The records that a template refers to: a whole variable or one of its items.
 * @throws NoValue
 */
export function evaluateRecords(template: Template, scope: Scope): readonly LogRecord[] {
  const reference = soleReference(template);
  if (!reference) throw new NoValue(String(template[0]));
  const { value, rest } = resolve(reference, scope);
  const records = value?.kind === 'records' ? value.records : [];
  if (records.length > 0 && rest.length === 0) return records;
  throw new NoValue(referenceText(reference));
}

/**
 * The queued records that `sent`, `sent.0` or `sent.last` refers to. Within `each`, the name means the current item.
 * @throws NoValue if they are missing, for example after a crash.
 */
export function evaluateQueued(name: string, each: string | null, scope: Scope): readonly EnqueuedRecord[] {
  const dottedPath = name === each ? eachName : name;
  const [variable = '', ...path] = dottedPath.split('.');
  const { value, rest } = resolve({ name: variable, path }, scope);
  if (value?.kind === 'queued' && rest.length === 0) return value.enqueued;
  throw new NoValue(name);
}

function referencedValue(reference: Reference, scope: Scope, recipient: Recipient): string | null {
  if (reference.name === '') {
    const currentRecord = scope.item?.kind === 'records' ? scope.item.records[0] : undefined;
    const record = currentRecord ?? scope.lastFetched;
    return record && scope.eventIdOf(record);
  }
  const { value, rest } = resolve(reference, scope);
  const scalar = value && selectScalar(value, rest, scope, recipient);
  if (scalar === undefined) throw new NoValue(referenceText(reference), describeContents(reference, scope));
  return scalar;
}

function describeContents({ name }: Reference, { memory, item }: Scope): ValueShape | null {
  const value = name === eachName ? item : memory.get(name);
  if (value?.kind === 'rows') return { what: 'rows', count: value.rows.length, columns: value.columns };
  return value?.kind === 'records' ? { what: 'records', count: value.records.length, columns: recordParts } : null;
}

/** Resolves the name and an optional index. `rest` is the remaining path, which selects a column or field. */
function resolve(
  { name, path }: Reference,
  { memory, item }: Scope,
): { value: MemoryValue | undefined; rest: readonly string[] } {
  const value = name === eachName ? (item ?? undefined) : memory.get(name);
  const [first = '', ...rest] = path;
  const items = splitItems(value);
  const index = parseIndex(first);
  return items && index !== null ? { value: items.at(index), rest } : { value, rest: path };
}

const indexPattern = /^\d{1,6}$/;

function parseIndex(segment: string): number | null {
  if (segment === 'first') return 0;
  if (segment === 'last') return -1;
  return indexPattern.test(segment) ? Number(segment) : null;
}

function selectRow(value: Extract<MemoryValue, { kind: 'rows' }>, index: number): MemoryValue {
  return { ...value, rows: value.rows.slice(index, index + 1), rawRows: value.rawRows.slice(index, index + 1) };
}

function selectScalar(
  value: MemoryValue,
  path: readonly string[],
  scope: Scope,
  recipient: Recipient,
): string | null | undefined {
  switch (value.kind) {
    case 'value':
      return path.length === 0 ? value.value : undefined;
    case 'rows': {
      const [row, ...others] = recipient === 'postgres' ? value.rawRows : value.rows;
      if (!row || others.length > 0 || path.length > 1) return undefined;
      const [column] = path;
      // A single column does not have to be named.
      if (column === undefined) return row.length === 1 ? row[0] : undefined;
      const index = value.columns.indexOf(column);
      return index < 0 ? undefined : row[index];
    }
    case 'records': {
      const [record, ...others] = value.records;
      return record && others.length === 0 ? readRecordPart(record, path, scope, recipient) : undefined;
    }
    case 'queued':
      return undefined;
  }
}

const recordParts = ['topic', 'partition', 'offset', 'next', 'key', 'event', 'value', 'headers'] as const;

/** Reads one of `recordParts`, `value.<member>` or `headers.<name>`. */
function readRecordPart(
  record: LogRecord,
  [part = '', ...rest]: readonly string[],
  scope: Scope,
  recipient: Recipient,
): string | null | undefined {
  if (part === 'value' && rest.length > 0) return memberText(record.value, rest, recipient);
  if (part === 'headers') return lastHeader(record.headers, rest.join('.'));
  if (rest.length > 0) return undefined;
  switch (part) {
    case 'topic':
      return record.topic;
    case 'partition':
    case 'offset':
      return String(record[part]);
    case 'next':
      // The offset to commit after handling the record.
      return String(record.offset + 1);
    case 'key':
    case 'value':
      return record[part];
    case 'event':
      return scope.eventIdOf(record);
    default:
      return undefined;
  }
}

function memberText(value: string | null, path: readonly string[], recipient: Recipient): string | null | undefined {
  const member = path.reduce(getJsonField, parseJson(value));
  const integer = recipient === 'integer' && isJsonNumber(member) ? toIntegerText(String(member)) : null;
  return integer ?? jsonText(member);
}
