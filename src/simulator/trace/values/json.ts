import { isJsonNumber, isJsonObject, parseJson } from '../../../common/model/json.ts';
import { canonicalNumber } from '../../../common/model/number.ts';

/** Prints a parsed JSON value with sorted keys, and without whitespace or redundant zeros. */
export function printCanonicalJson(value: unknown): string {
  if (isJsonNumber(value)) return canonicalNumber(String(value)) ?? String(value);
  if (Array.isArray(value)) return `[${value.map(printCanonicalJson)}]`;
  if (!isJsonObject(value)) return JSON.stringify(value);
  const members = Object.entries(value).map(([key, member]) => `${JSON.stringify(key)}:${printCanonicalJson(member)}`);
  return `{${members.sort()}}`;
}

/** Documents that are equal as `jsonb` get the same text. Text that is not JSON counts as a JSON string. */
export function canonicalDocument(text: string): string {
  const document = parseJson(text);
  return printCanonicalJson(document === undefined ? text : document);
}
