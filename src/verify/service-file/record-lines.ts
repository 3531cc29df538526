import { isJsonObject, parseJson } from '../../common/model/json.ts';
import type { Headers } from '../../common/model/record.ts';
import type { LocalText } from '../../common/model/text.ts';
import { otherFileProblems } from './texts.ts';

/** The record fields from one JSONL line. */
export interface RecordLine {
  readonly value: string | null;
  readonly key?: string | null;
  readonly headers?: Headers;
  readonly partition?: number;
}

const stringOrPunctuation = /"[^"\\]*(?:\\.[^"\\]*)*"|[{}[\],:]/gs;
const envelopeNames = ['$key', '$headers', '$partition', '$value'];

/** Returns the records of a JSONL file, or an error message. Stops after `maxRecords` + 1 records. */
export function parseRecordLines(text: string, maxRecords: number): RecordLine[] | LocalText {
  const records: RecordLine[] = [];
  for (const [index, line] of text.split('\n').entries()) {
    if (line.trim() === '') continue;
    const parsed = parseJson(line);
    if (parsed === undefined) return isJsonArray(text) ? otherFileProblems.array : otherFileProblems.notJson(index + 1);
    const record = isJsonObject(parsed) && isEnvelope(Object.keys(parsed)) ? fromEnvelope(line) : { value: line };
    if (!record) return otherFileProblems.envelope(index + 1);
    records.push(record);
    if (records.length > maxRecords) break;
  }
  return records.length > 0 ? records : otherFileProblems.noLines;
}

/** Returns the line of each record, counting from 1. */
export function listRecordLineNumbers(text: string): number[] {
  return text.split('\n').flatMap((line, index) => (line.trim() === '' ? [] : index + 1));
}

/**
 * Whether the whole text is one JSON array. A single-line array is a valid record, because a service may accept
 * batches.
 */
export function isJsonArray(text: string): boolean {
  return text.trimStart().startsWith('[') && Array.isArray(parseJson(text));
}

/** `$value` alongside unrelated keys does not indicate an envelope, because Json.NET writes it next to `$type`. */
function isEnvelope(names: readonly string[]): boolean {
  return names.some((name) => envelopeNames.includes(name) && (name !== '$value' || names.length === 1));
}

function fromEnvelope(line: string): RecordLine | null {
  const members = new Map(splitJsonMembers(line));
  const [key, headers, partition, value] = envelopeNames.map((name) => members.get(name));
  const isValid =
    value !== undefined &&
    [...members.keys()].every((name) => envelopeNames.includes(name)) &&
    (headers?.startsWith('{') ?? true) &&
    /^\d{1,9}$/.test(partition ?? '0');
  if (!isValid) return null;
  return {
    value: jsonToText(value),
    ...(key !== undefined && { key: jsonToText(key) }),
    ...(headers !== undefined && {
      headers: splitJsonMembers(headers).map(([name, value]) => [name, jsonToText(value)] as const),
    }),
    ...(partition !== undefined && { partition: Number(partition) }),
  };
}

/** Unquotes a JSON string and parses null. Any other value is returned as written. */
function jsonToText(json: string): string | null {
  return json === 'null' || json.startsWith('"') ? JSON.parse(json) : json;
}

/** Returns the members of a valid JSON object, with each value as source text. */
function splitJsonMembers(object: string): [name: string, json: string][] {
  const members: [string, string][] = [];
  let depth = 0;
  let valueStart = 0;
  let name: string | null = null;
  for (const { 0: token, index } of object.matchAll(stringOrPunctuation)) {
    if (depth === 1 && name === null && token.startsWith('"')) name = JSON.parse(token);
    else if (depth === 1 && token === ':') valueStart = index + 1;
    else if (depth === 1 && name !== null && (token === ',' || token === '}')) {
      members.push([name, object.slice(valueStart, index).trim()]);
      name = null;
    }
    if (token === '{' || token === '[') depth++;
    if (token === '}' || token === ']') depth--;
  }
  return members;
}
