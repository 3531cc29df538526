import { isJsonNumber, isJsonObject, parseJson, stringifyJson } from '../../common/model/json.ts';
import type { PictureRecord } from '../../simulator/picture/picture.ts';
import { shortenIds } from './short-id.ts';

type Fields = Readonly<Record<string, unknown>>;

const timestamp = /^\d{4}-\d\d-\d\d[ T]\d\d:/;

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
    const texts = distinctiveFields.map(([name, field], index) =>
      typeof field === 'string' || (name === 'amount' && isJsonNumber(field) && index > 0)
        ? field
        : `${name} ${stringifyJson(field)}`,
    );
    // A generated id does not say what the record is about, but its key does.
    const subject = event && key && key !== event && shortenIds(event) !== event ? [key] : [];
    return shortenIds([...subject, ...texts].join(', '));
  };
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
