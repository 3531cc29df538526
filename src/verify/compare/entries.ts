import { compareStrings } from '../../common/base/compare.ts';
import type { LogRecord } from '../../common/model/record.ts';
import { type FieldEncoding, numbersMember, readEncodings, typeMember } from '../../common/model/schema-marks.ts';
import { findOperation } from '../model/call-operation.ts';
import type { Call, Column, State, Table } from '../model/state.ts';
import { decodeBytes, isBinary } from './binary.ts';
import { withSnapshotAsInsert } from './change-event.ts';
import type { Item, Sink } from './difference.ts';
import { NUMBER_MARKER, parseTimeArray, parseTimeObject } from './json-times.ts';

/** One scalar value of an entry: a column, or a value nested in its JSON. */
export interface Leaf {
  /** The full path, such as `payload.items[0].id`. */
  readonly path: string;
  /** The path without array indexes. */
  readonly field: string;
  /** The last segment of the path. */
  readonly name: string;
  readonly text: string | null;
  /**
   * `word` is a boolean, an enum or an empty container. `time` is a timestamp that was encoded as an array or object,
   * converted to ISO format.
   */
  readonly type: 'text' | 'number' | 'word' | 'time';
  /** The column that holds the leaf; null outside tables. */
  readonly column: Column | null;
  /** The Protobuf key-value pairs that contain the leaf, outermost first. */
  readonly pairs?: readonly Pair[];
  /** Set in a Protobuf message that has a schema. `field` has numbers in place of names, as in `value.3.1`. */
  readonly encoding?: { readonly field: string; readonly wireText?: string | undefined } | undefined;
}

/** An item of a repeated Protobuf field that may be a map. Its leaves share this object. */
export interface Pair extends Pick<Leaf, 'field' | 'encoding'> {
  /** Known only with a schema. */
  readonly isMap?: boolean;
  /** Identifies the message that has the field. */
  readonly message: object;
}

/** A row, a record or a call. */
export interface Entry {
  readonly sink: Sink;
  readonly item: Item;
  readonly leaves: readonly Leaf[];
  readonly table: Table | null;
  readonly call: Call | null;
}

export type Row = Table['rows'][number];
type LeafPosition = Pick<Leaf, 'path' | 'field' | 'name' | 'column' | 'encoding'>;

export const sinkKey = ({ kind, name }: Sink): string => `${kind} ${name}`;
export const fieldKey = ({ sink }: Entry, { field }: Leaf): string => `${sinkKey(sink)} ${field}`;

/** Whether the leaf is the whole value of a column, as opposed to a value nested in a JSON column. */
export const isWholeColumn = ({ field, column }: Leaf): boolean => field === column?.name;

/** Whether the leaf is a value of the message, as opposed to the name of its type. */
export const isData = ({ name }: Leaf): boolean => !name.endsWith(typeMember);

export const isInArray = ({ path }: Leaf): boolean => path.includes('[');

/** Splits a name in any style, such as `lastErrorAt`, `last_error_at` or `X-Last-Error`, into lowercase words. */
export function splitName(name: string): string[] {
  return name
    .replace(/([\p{Ll}\d])(\p{Lu})/gu, '$1 $2')
    .replace(/(\p{Lu})(\p{Lu}\p{Ll}{2})/gu, '$1 $2')
    .toLowerCase()
    .split(/[^\p{L}\d]+/u)
    .filter((word) => word !== '');
}

const NUMBER_TYPES = /^(int[248]|numeric|float[48]|money|oid)$/;
/** Deeper JSON is compared as text. */
const MAX_DEPTH = 40;

/** The field number of the value in an entry of a Protobuf map. */
const MAP_VALUE_NUMBER = '2';

const HEX_BYTES = /^\\x(?:[\da-f]{2})+$/;
/** `eyJ` is the Base64 encoding of `{"`. */
const BASE64_JSON = /^eyJ[\w+/-]+=*$/;

const rootPosition = (name: string, column: Column | null = null): LeafPosition => ({
  path: name,
  field: name,
  name,
  column,
});
const childPosition = (position: LeafPosition, name: string, number = name): LeafPosition => ({
  path: `${position.path}.${name}`,
  field: `${position.field}.${name}`,
  name,
  column: position.column,
  ...(position.encoding && { encoding: { field: `${position.encoding.field}.${number}` } }),
});
const leafAt = (position: LeafPosition, text: string | null, type: Leaf['type']): Leaf => ({
  ...position,
  text,
  type,
});

export function rowEntry(table: Table, row: Row): Entry {
  const leaves: Leaf[] = [];
  const item = table.columns.map((column, index) => {
    const value = row[index] ?? null;
    const position = rootPosition(column.name, column);
    if (NUMBER_TYPES.test(column.type)) leaves.push(leafAt(position, value, 'number'));
    else if (column.type === 'bool' || column.type === 'enum') leaves.push(leafAt(position, value, 'word'));
    else if (column.type === 'bytea' && value?.startsWith('\\x'))
      addBytes(leaves, position, Buffer.from(value.slice(2), 'hex'), 0);
    else addText(leaves, position, value);
    return [column.name, value] as const;
  });
  return { sink: { kind: 'table', name: table.name }, item, leaves, table, call: null };
}

export function recordEntry(record: LogRecord): Entry {
  const leaves: Leaf[] = [];
  addValue(leaves, rootPosition('key'), decodeJavaInteger(record.key));
  addValue(leaves, rootPosition('value'), record.value);
  const headers = record.headers.toSorted(([one], [other]) => compareStrings(one, other));
  for (const [name, value] of headers)
    addValue(leaves, childPosition(rootPosition('headers'), name), decodeJavaInteger(value));
  const item: Item = [
    ['key', record.key],
    ['value', record.value],
    ...record.headers.map(([name, value]) => [`headers.${name}`, value] as const),
  ];
  return {
    sink: { kind: 'topic', name: record.topic },
    item,
    leaves: withSnapshotAsInsert(leaves),
    table: null,
    call: null,
  };
}

/** Reads a small number as Java's `LongSerializer` and `IntegerSerializer` write it. */
function decodeJavaInteger(text: string | null): string | null {
  if (text === null) return null;
  const hasIntOrLongSize = text.length === 4 || text.length === 8;
  if (!hasIntOrLongSize || !text.startsWith('\0\0')) return text;
  const bytes = Buffer.from(text);
  return bytes.length === text.length ? String(Number.parseInt(bytes.toString('hex'), 16)) : text;
}

/** Converts a call to an entry, keeping only the headers that `isKey` accepts. */
export function callEntry(call: Call, isKey: (name: string) => boolean): Entry {
  const [path = '', ...query] = call.path.split('?');
  const leaves = [leafAt(rootPosition('request'), `${call.method.toUpperCase()} ${path}`, 'text')];
  const operation = findOperation(call);
  if (operation) leaves.push(leafAt(rootPosition('operation'), operation, 'word'));
  addForm(leaves, rootPosition('query'), query.join('?'));
  const contentType = call.headers['content-type'] ?? '';
  const boundary = /boundary="?([^";]+)/.exec(contentType)?.[1];
  if (contentType.includes('x-www-form-urlencoded') && !/^\s*[[{]/.test(call.body)) {
    addForm(leaves, rootPosition('body'), call.body);
  } else addValue(leaves, rootPosition('body'), boundary ? call.body.replaceAll(boundary, '') : call.body);
  const keys = Object.entries(call.headers).filter(([name]) => isKey(name));
  for (const [name, value] of keys) addText(leaves, childPosition(rootPosition('headers'), name), value);
  const item: Item = [
    ['request', `${call.method} ${call.path}`],
    ...(operation ? [['operation', operation] as const] : []),
    ['body', call.body],
    ...keys.map(([name, value]) => [`headers.${name}`, value] as const),
  ];
  return { sink: { kind: 'stub', name: call.stub }, item, leaves, table: null, call };
}

export function flattenText(name: string, text: string | null): Leaf[] {
  const leaves: Leaf[] = [];
  addText(leaves, rootPosition(name), text);
  return leaves;
}

/** Like `flattenText`, but the text may also encode binary data. */
export function flattenValue(name: string, text: string | null): Leaf[] {
  const leaves: Leaf[] = [];
  addValue(leaves, rootPosition(name), text);
  return leaves;
}

function addForm(leaves: Leaf[], position: LeafPosition, text: string): void {
  const form = new URLSearchParams(text);
  form.sort();
  for (const [name, value] of form) addText(leaves, childPosition(position, name), value);
}

/** Adds the leaves of a record key, value or header, or of a call body. Data that is not UTF-8 arrives hex-encoded. */
function addValue(leaves: Leaf[], position: LeafPosition, text: string | null): void {
  const isContent = position.path === 'value' || position.path === 'body';
  if (text !== null && HEX_BYTES.test(text))
    addBytes(leaves, position, Buffer.from(text.slice(2), 'hex'), 0, isContent);
  else if (text !== null && (isBinary(text) || text.startsWith('\n')))
    addBytes(leaves, position, Buffer.from(text), 0, isContent);
  else addText(leaves, position, text);
}

function addBytes(leaves: Leaf[], position: LeafPosition, bytes: Buffer, depth: number, isContent = false): void {
  const decoded = decodeBytes(bytes, depth, isContent);
  if (decoded.kind !== 'message') {
    if (decoded.kind === 'text') addText(leaves, position, decoded.text, depth);
    else leaves.push(leafAt(position, decoded.text, decoded.kind === 'time' ? 'time' : 'text'));
    return;
  }
  for (const { name, value, isPair } of decoded.fields) {
    if (typeof value === 'string') leaves.push(leafAt(childPosition(position, name), value, 'number'));
    else if (isPair) addPair(leaves, childPosition(position, name), value, depth + 1, decoded);
    else addBytes(leaves, childPosition(position, name), value, depth + 1);
  }
}

function addPair(leaves: Leaf[], position: LeafPosition, bytes: Buffer, depth: number, message: object): void {
  const inner: Leaf[] = [];
  addBytes(inner, position, bytes, depth);
  addPairLeaves(leaves, inner, { field: position.field, encoding: position.encoding, message });
}

function addPairLeaves(leaves: Leaf[], inner: readonly Leaf[], pair: Pair): void {
  for (const leaf of inner) leaves.push({ ...leaf, pairs: [pair, ...(leaf.pairs ?? [])] });
}

function addText(leaves: Leaf[], position: LeafPosition, text: string | null, depth = 0): void {
  const json = text === null || depth > MAX_DEPTH ? undefined : parseJson(text);
  if (json === undefined) leaves.push(leafAt(position, text, 'text'));
  else addJson(leaves, position, json, depth + 1);
}

/** Parses JSON, including Base64-encoded JSON, which is how Go serializes a payload inside an envelope. */
function parseJson(text: string): unknown {
  const json = BASE64_JSON.test(text) ? Buffer.from(text, 'base64').toString('utf8') : text;
  if (!/^\s*[[{"]/.test(json)) return undefined;
  try {
    const parsed: unknown = JSON.parse(json, (_, value: unknown, context?: { source?: string }) =>
      typeof value === 'number' ? NUMBER_MARKER + context?.source : value,
    );
    return isDeeperThan(MAX_DEPTH, parsed) ? undefined : parsed;
  } catch {
    return undefined;
  }
}

function isDeeperThan(limit: number, value: unknown): boolean {
  if (typeof value !== 'object' || value === null) return false;
  return limit === 0 || Object.values(value).some((member) => isDeeperThan(limit - 1, member));
}

function addJson(leaves: Leaf[], position: LeafPosition, value: unknown, depth: number): void {
  if (typeof value === 'string') {
    if (value.startsWith(NUMBER_MARKER)) leaves.push(leafAt(position, value.slice(NUMBER_MARKER.length), 'number'));
    else if (position.encoding && HEX_BYTES.test(value))
      addBytes(leaves, position, Buffer.from(value.slice(2), 'hex'), depth);
    else addText(leaves, position, value, depth);
    return;
  }
  if (typeof value !== 'object' || value === null) {
    leaves.push(leafAt(position, value === null ? null : String(value), 'word'));
    return;
  }
  const encodings = readEncodings(value);
  if (encodings) {
    addMessage(leaves, position, value, encodings, depth);
    return;
  }
  const time = Array.isArray(value) ? parseTimeArray(value) : parseTimeObject(value);
  const members = Object.entries(value);
  if (time !== null) leaves.push(leafAt(position, time, 'time'));
  else if (members.length === 0) leaves.push(leafAt(position, JSON.stringify(value), 'word'));
  else if (Array.isArray(value)) {
    for (const [index, member] of members)
      addJson(leaves, { ...position, path: `${position.path}[${index}]` }, member, depth + 1);
  } else {
    members.sort(([one], [other]) => compareStrings(one, other));
    for (const [name, member] of members) addJson(leaves, childPosition(position, name), member, depth + 1);
  }
}

/** Adds a Protobuf message that was decoded with its schema. */
function addMessage(
  leaves: Leaf[],
  position: LeafPosition,
  message: object,
  encodings: ReadonlyMap<string, FieldEncoding>,
  depth: number,
): void {
  const { [numbersMember]: _numbers, ...fields } = message as Record<string, unknown>;
  const numbered = { ...position, encoding: position.encoding ?? { field: position.field } };
  const members = Object.entries(fields).sort(([one], [other]) => compareStrings(one, other));
  const time = parseTimeObject(fields);
  if (time !== null)
    leaves.push(leafAt({ ...numbered, encoding: { ...numbered.encoding, wireText: '' } }, time, 'time'));
  else if (members.length === 0) leaves.push(leafAt(numbered, '{}', 'word'));
  for (const [name, member] of time === null ? members : []) {
    const { number = name, isMap = false, wireText } = encodings.get(name) ?? {};
    const encoding = { field: `${numbered.encoding.field}.${number}`, wireText };
    addField(leaves, { ...childPosition(position, name), encoding }, member, { isMap, message }, depth + 1);
  }
}

/** The items of a map or of a list of messages get a pair each, so that their order can be ignored. */
function addField(
  leaves: Leaf[],
  position: LeafPosition,
  value: unknown,
  owner: Pick<Pair, 'isMap' | 'message'>,
  depth: number,
): void {
  const addItem = (itemPosition: LeafPosition, item: unknown) => {
    const inner: Leaf[] = [];
    addJson(inner, itemPosition, item, depth + 1);
    addPairLeaves(leaves, inner, { ...owner, field: position.field, encoding: position.encoding });
  };
  if (Array.isArray(value) && typeof value[0] === 'object')
    for (const [index, item] of value.entries()) addItem({ ...position, path: `${position.path}[${index}]` }, item);
  else if (owner.isMap)
    for (const [key, item] of Object.entries(value as object))
      addItem(childPosition(position, key, MAP_VALUE_NUMBER), item);
  else addJson(leaves, position, value, depth);
}

/** Returns the rows of a table or the records of a topic. */
export function listEntries({ tables, records }: State, { kind, name }: Sink) {
  if (kind === 'topic') return records.filter(({ topic }) => topic === name).map(recordEntry);
  const table = tables.find((candidate) => kind === 'table' && candidate.name === name);
  return table?.rows.map((row) => rowEntry(table, row)) ?? [];
}
