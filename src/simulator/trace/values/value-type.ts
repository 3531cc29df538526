// The trace keeps SQL values as text, and invariants cannot query a server, so this folder implements SQL equality.

import { canonicalMoney, canonicalNumber } from '../../../common/model/number.ts';
import type { SqlValue, TableInfo } from '../../../common/model/sql.ts';
import { canonicalDocument } from './json.ts';
import { canonicalTimestamp } from './timestamp.ts';

const upToTrailingSpaces = /^.*[^ ]/s;

const withoutLeadingZeroOrPlus = /^-?(0(?!\d)|[1-9])\S*$/;

/** Each function gives equal values the same text, and returns null if its input is invalid for the type. */
const canonicalForms = {
  text: (text) => text,
  char: (text) => upToTrailingSpaces.exec(text)?.[0] ?? '',
  number: canonicalNumber,
  /** A number compared with a text column, where `007` and `+7` are codes that a number cannot preserve. */
  'number-in-text': (text) => (withoutLeadingZeroOrPlus.test(text) ? canonicalNumber(text) : null),
  money: canonicalMoney,
  boolean: canonicalBoolean,
  timestamp: canonicalTimestamp,
  uuid: canonicalUuid,
  json: canonicalDocument,
} satisfies Record<string, (text: string) => string | null>;

/** A family of SQL types whose values are compared in the same way. */
export type ValueType = keyof typeof canonicalForms;

const typesByOid: Readonly<Record<number, ValueType>> = {
  16: 'boolean',
  20: 'number', // bigint
  21: 'number', // smallint
  23: 'number', // integer
  114: 'json',
  700: 'number', // real
  701: 'number', // double precision
  790: 'money',
  1042: 'char',
  1082: 'timestamp', // date
  1114: 'timestamp',
  1184: 'timestamp', // timestamptz
  1700: 'number', // numeric
  2950: 'uuid',
  3802: 'json', // jsonb
};

export function columnType({ columns, types }: TableInfo, column: string): ValueType {
  const oid = types?.[columns.indexOf(column)];
  if (oid === undefined) return 'text';
  return typesByOid[oid] ?? 'text';
}

/** The types that can hold a value of another type, most general first. */
const generalTypes: readonly ValueType[] = ['text', 'char', 'json', 'number'];

/** The type for comparing two columns: the more specific one, or text if they are unrelated. */
export function commonType(one: ValueType, other: ValueType): ValueType {
  if (one === other) return one;
  const general = generalTypes.find((type) => type === one || type === other);
  if (general === undefined) return 'text';
  const specific = general === one ? other : one;
  return general === 'text' && specific === 'number' ? 'number-in-text' : specific;
}

/** Returns a key that equal values share. It is not for printing. Text that is invalid for the type equals only itself. */
export function canonicalValue(type: ValueType, text: string): string {
  return canonicalForms[type](text) ?? text;
}

/** Like `IS NOT DISTINCT FROM`. */
export function isSameValue(type: ValueType, one: SqlValue = null, other: SqlValue = null): boolean {
  if (one === other) return true;
  if (one === null || other === null) return false;
  return canonicalValue(type, one) === canonicalValue(type, other);
}

const trueSpellings = /^(t|tr|true?|y|yes?|on|1)$/i;

const falseSpellings = /^(f|fa|fal|false?|no?|off?|0)$/i;

function canonicalBoolean(text: string): string | null {
  if (trueSpellings.test(text.trim())) return 't';
  return falseSpellings.test(text.trim()) ? 'f' : null;
}

/** PostgreSQL accepts a hyphen after any group of four digits. */
const uuidPattern = /^([\da-f]{4}-?){7}[\da-f]{4}$/i;

function canonicalUuid(text: string): string | null {
  const withoutBraces = text.replace(/^\{(.*)\}$/, '$1');
  return uuidPattern.test(withoutBraces) ? withoutBraces.replaceAll('-', '').toLowerCase() : null;
}
