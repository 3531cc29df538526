import { canonicalNumber } from './number.js';

/** Matches a string, with its colon if it is a key, or a number. It is only right for valid JSON. */
const tokenPattern = /("[^"\\]*(?:\\.[^"\\]*)*")(\s*:)?|-?\d[\d.eE+-]*/g;

/**
 * Parses JSON without rounding: each string or number becomes a string that holds its canonical JSON text. Returns
 * undefined for invalid JSON.
 */
export function parseExactJson(text: string): unknown {
  const quoteToken = (token: string, stringLiteral?: string, colon?: string) => {
    if (colon) return token;
    const canonical = stringLiteral ? JSON.stringify(JSON.parse(stringLiteral)) : (canonicalNumber(token) ?? token);
    return JSON.stringify(canonical);
  };
  try {
    // Validate first, because `tokenPattern` assumes valid JSON.
    JSON.parse(text);
    return JSON.parse(text.replace(tokenPattern, quoteToken));
  } catch {
    return undefined;
  }
}

/** Prints a result of {@link parseExactJson}, or a part of it, with sorted keys and without whitespace. */
export function printExactJson(value: unknown): string {
  if (typeof value !== 'object' || value === null) return String(value);
  if (Array.isArray(value)) return `[${value.map(printExactJson)}]`;
  const members = Object.entries(value).map(([key, member]) => `${JSON.stringify(key)}:${printExactJson(member)}`);
  return `{${members.sort()}}`;
}

/** Documents that are equal as `jsonb` get the same text. Text that is not JSON counts as a JSON string. */
export function canonicalDocument(text: string): string {
  const document = parseExactJson(text);
  return document === undefined ? JSON.stringify(text) : printExactJson(document);
}
