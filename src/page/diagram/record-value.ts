import { isJsonNumber, isJsonObject, parseJson, stringifyJson } from '../../common/model/json.ts';
import type { PictureRecord } from '../../simulator/picture/picture.ts';
import { shortenIds } from './short-id.ts';

type Fields = Readonly<Record<string, unknown>>;
type Field = [name: string, value: unknown];

const timestamp = /^\d{4}-\d\d-\d\d[ T]\d\d:/;
const earlierValueName = /^(from|old)([_A-Z].*)?$/;
const laterPrefixes: Readonly<Record<string, string>> = { from: 'to', old: 'new' };

function parseFields(value: string | null): Fields | null {
  const parsed = parseJson(value);
  return isJsonObject(parsed) ? parsed : null;
}

/**
 * Returns a function that summarizes a record value in a few words. Cells are narrow, so it puts the fields that differ
 * among `values` first, and omits timestamps and fields that repeat the event id or key.
 */
export function createValueSummarizer(values: Iterable<string | null>): (record: PictureRecord) => string {
  const parsedValues = [...values].map(parseFields).filter((fields) => fields !== null);
  const variesBetweenRecords = (name: string) =>
    parsedValues.some((properties) => stringifyJson(properties[name]) !== stringifyJson(parsedValues[0]?.[name]));
  return ({ value, event, key }) => {
    if (value === null) return 'tombstone';
    const fields = parseFields(value ?? '');
    if (!fields) return value ?? '';
    const distinctiveFields = Object.entries(fields)
      .filter(([, field]) => field !== null && ![event, key].includes(String(field)) && !timestamp.test(String(field)))
      .sort(([one], [other]) => Number(variesBetweenRecords(other)) - Number(variesBetweenRecords(one)));
    // A word such as "paid" explains itself, but a number does not, unless it is an amount after a name.
    const texts = joinChanges(distinctiveFields).map(([name, field], index) =>
      typeof field === 'string' || (name === 'amount' && isJsonNumber(field) && index > 0)
        ? field
        : `${name} ${stringifyJson(field)}`,
    );
    // A generated id does not say what the record is about, but its key does.
    const subject = event && key && key !== event && shortenIds(event) !== event ? [key] : [];
    return shortenIds([...subject, ...texts].join(', '));
  };
}

/**
 * Replaces a pair such as `from_status` and `to_status` with one field, "open → resolved". Without their names the two
 * values could read backwards, because jsonb reorders the keys.
 */
function joinChanges(fields: readonly Field[]): Field[] {
  const valueByName = new Map(fields);
  const changes = fields.flatMap(([name, before]) => {
    const [, prefix = '', rest = ''] = earlierValueName.exec(name) ?? [];
    const laterName = laterPrefixes[prefix] + rest;
    const after = valueByName.get(laterName);
    if (!prefix || after === undefined) return [];
    const isText = typeof before === 'string' && typeof after === 'string';
    const label = rest.replace(/^_/, '').toLowerCase();
    const text = isText ? `${before} → ${after}` : `${label} ${stringifyJson(before)} → ${stringifyJson(after)}`;
    return { names: [name, laterName], text: text.trim() };
  });
  const joined = fields.map(([name, field]): Field => {
    const change = changes.find(({ names }) => names.includes(name));
    return change ? [change.names.join(), change.text] : [name, field];
  });
  return [...new Map(joined)];
}

/** Formats JSON with one field per line. */
export function prettyPrintValue(value: string): string {
  if (!parseFields(value)) return value;
  const stringPunctuationOrSpace = /"(?:[^"\\]|\\.)*"|[{}[\],:]|\s+/g;
  let depth = 0;
  return value.replace(stringPunctuationOrSpace, (token) => {
    if (token === '{' || token === '[') return depth++ === 0 ? '{\n  ' : token;
    if (token === '}' || token === ']') return --depth === 0 ? '\n}' : token;
    if (token === ',') return depth === 1 ? ',\n  ' : ', ';
    return token === ':' ? ': ' : token.trim();
  });
}
