// Saved values: parts of a reply that later inputs use.

import { assertDefined } from '../../common/base/assert.ts';
import { isJsonNumber, parseJson } from '../../common/model/json.ts';
import { parseTemplate, type Reference } from '../../common/yaml/template.ts';
import type { HttpInput, SavedPart, SendInput, Template } from './service.ts';

export interface SavedValue {
  readonly text: string;
  /** False for a JSON number, boolean or null. */
  readonly isString: boolean;
}

export type SavedValues = ReadonlyMap<string, SavedValue>;

/** The scheme and host of a URL, and the slash that starts its path. Both are optional. */
const originAndSlash = /^(?:https?:\/\/[^/]*)?\/?/;
const spacesAndNonAscii = /[^!-~]+/g;

/**
 * Extracts a value to save from a reply. Returns null if it is missing, or is an object, an array, null or an empty
 * string.
 */
export function extractSavedValue(
  { from }: Pick<SavedPart, 'from'>,
  body: string,
  headers: Readonly<Record<string, string | string[] | undefined>>,
): SavedValue | null {
  const [source, ...path] = from.split('.');
  let value: unknown = body.trim();
  if (source === 'header') value = [headers[path.join('.').toLowerCase()]].flat()[0];
  if (source === 'json') value = path.reduce(getMember, parseJson(body));
  if (typeof value === 'boolean' || isJsonNumber(value)) return { text: String(value), isString: false };
  return typeof value === 'string' && value !== '' ? { text: value, isString: true } : null;
}

function getMember(value: unknown, name: string): unknown {
  // The `length` of an array is not a member.
  return typeof value === 'object' && value !== null ? new Map(Object.entries(value)).get(name) : null;
}

/** Fills in the templates of a record or request, escaping each value for its context. */
export function fillSavedValues<Filled extends SendInput | HttpInput>(input: Filled, values: SavedValues): Filled;
export function fillSavedValues(input: SendInput | HttpInput, values: SavedValues): SendInput | HttpInput {
  const fillText = (template: Template) => fillValues(template, values, 'text');
  const fillContent = (template: Template | null) => template && fillValues(template, values, input.syntax ?? 'text');
  if (input.kind === 'send') {
    const headers = input.headers.map(([name, value]) => [fillText(name), value && fillText(value)] as const);
    return { ...input, key: input.key && fillText(input.key), value: fillContent(input.value), headers };
  }
  const headers = Object.entries(input.headers).map(([name, value]) => [name, fillText(value)]);
  const path = fillValues(input.path, values, 'path').replace(spacesAndNonAscii, encodeText);
  return { ...input, path, headers: Object.fromEntries(headers), body: fillContent(input.body) };
}

/** Half of a surrogate pair would make `encodeURIComponent` throw. */
export const encodeText = (text: string): string => encodeURIComponent(Buffer.from(text).toString());

/** A saved value is keyed by the name that `save` gives it, and any other value by its whole template name. */
const valueKey = ({ name, path }: Reference): string => (name === 'saved' ? path : [name, ...path]).join('.');

export function fillValues(template: Template, values: SavedValues, syntax: 'text' | 'json' | 'form' | 'path'): string {
  const parsed = parseTemplate(template);
  const parts = parsed.kind === 'wrong' ? [template] : parsed.template;
  const texts = parts.map((part) => (typeof part === 'string' ? part : ''));
  for (const [index, part] of parts.entries()) {
    if (typeof part === 'string') continue;
    const { text, isString } = assertDefined(values.get(valueKey(part)), 'saved value');
    const before = texts[index - 1] ?? '';
    const after = texts[index + 1] ?? '';
    if (syntax === 'text') texts[index] = text;
    // At the start of a path, the value is a whole path or URL, such as a Location header.
    else if (syntax === 'path' && index === 0) texts[index] = text.replace(originAndSlash, '/');
    else if (syntax !== 'json') texts[index] = encodeText(text);
    else if (!isString && isWholeJsonValue(before, after)) {
      // A number or boolean replaces the whole string, including its quotes.
      texts[index - 1] = before.slice(0, -1);
      texts[index] = text;
      texts[index + 1] = after.slice(1);
    } else texts[index] = JSON.stringify(text).slice(1, -1);
  }
  return texts.join('');
}

/** Whether a template between these two texts is a whole JSON string, and not a key. */
function isWholeJsonValue(before: string, after: string): boolean {
  const followsOpeningQuote = /(?<!\\)"$/.test(before);
  const precedesClosingQuoteOfValue = /^"(?!\s*:)/.test(after);
  return followsOpeningQuote && precedesClosingQuoteOfValue;
}
