// The values of `:name` parameters, and the types that they can take if PostgreSQL infers none.

import { isJsonNumber, parseJson, stringifyJson } from '../../../common/model/json.ts';
import { toIntegerText } from '../../../common/model/number.ts';
import { toJsonValue } from '../../../common/model/response.ts';
import type { Row, SqlResult, SqlValue } from '../../../common/model/sql.ts';
import type { Describer } from '../../../servers/postgres/database.ts';
import type { Request } from '../ports.ts';

export type Value =
  | { readonly kind: 'string'; readonly text: SqlValue }
  /** Any JSON value except a string or null. */
  | { readonly kind: 'json'; readonly text: string }
  /** `statement` returned the column. It includes its casts. `rawText` is from `SqlResult.rawRows`. */
  | {
      readonly kind: 'column';
      readonly text: SqlValue;
      readonly rawText: SqlValue;
      readonly statement: string;
      readonly index: number;
    };

export type Values = Readonly<Record<string, Value>>;

export function fromJson(value: unknown): Value {
  if (value === null || typeof value === 'string') return { kind: 'string', text: value };
  return { kind: 'json', text: stringifyJson(value) };
}

export function fromRequest(request: Request): Values {
  const values = Object.entries(request).map(([name, value]): [string, Value] => [
    name,
    typeof value === 'string' ? fromJson(value) : { kind: 'json', text: value.literal },
  ]);
  return Object.fromEntries(values);
}

export function fromRow(statement: string, columns: SqlResult['columns'], row: Row, rawRow = row): Values {
  return Object.fromEntries(
    columns.map((name, index) => [
      name,
      { kind: 'column', text: row[index] ?? null, rawText: rawRow[index] ?? null, statement, index },
    ]),
  );
}

/** The value to send to PostgreSQL, which knows a transaction id only by its real number. */
export function toParameter(value: Value): SqlValue {
  return value.kind === 'column' ? value.rawText : value.text;
}

export const numberTypes = ['smallint', 'integer', 'bigint', 'numeric', 'real', 'double precision'];

/** The integer that a number such as `10.0` equals; null for any other value. */
export async function toInteger(value: Value, describe: Describer): Promise<SqlValue> {
  const integer = toIntegerText(value.text);
  if (integer === null) return null;
  const [type = 'text'] = await listTypes(value, describe);
  return numberTypes.includes(type) ? integer : null;
}

export function findRowId(values: Values): string | null {
  return values.event_id?.text ?? values.id?.text ?? null;
}

export function toTexts(values: Values): Record<string, SqlValue> {
  return Object.fromEntries(Object.entries(values).map(([name, { text }]) => [name, text]));
}

/** The JSON that `send` writes. A request's numbers and strings keep their type. */
export function toRecordValue(values: Values): string {
  const toMember = (name: string, { kind, text }: Value) => {
    if (kind === 'column') return toJsonValue(name, text);
    const parsed = kind === 'json' && name !== 'event_id' ? parseJson(text) : undefined;
    return isJsonNumber(parsed) ? parsed : text;
  };
  return stringifyJson(
    Object.fromEntries(Object.entries(values).map(([name, value]) => [name, toMember(name, value)])),
  );
}

/** Lists the value's own type, and then those to try if the statement does not accept it. */
export async function listTypes(value: Value, describe: Describer): Promise<string[]> {
  if (value.kind === 'json') return listJsonTypes(value.text);
  if (value.kind === 'string') return listStringTypes(value.text);
  const description = await describe(value.statement);
  const type = description.kind === 'done' ? description.columns[value.index]?.type : undefined;
  return type === undefined || type === 'text' ? listStringTypes(value.text) : [type];
}

const jsonContainerPattern = /^[[{]/;

/** A number gets the type of the same SQL constant. `numeric` makes arithmetic on other values bad data, not bad SQL. */
function listJsonTypes(text: string): string[] {
  if (text === 'true' || text === 'false') return ['boolean', 'numeric'];
  if (jsonContainerPattern.test(text)) return ['jsonb', 'numeric'];
  if (!/^-?\d+$/.test(text)) return toIntegerText(text) === null ? ['numeric'] : ['numeric', 'integer'];
  const magnitude = BigInt(text.replace('-', ''));
  if (magnitude >= 2 ** 63) return ['numeric'];
  return magnitude < 2 ** 31 ? ['integer'] : ['bigint'];
}

/** JSON has only strings for timestamps and UUIDs, and `send` also writes decimals and JSON columns as strings. */
function listStringTypes(text: SqlValue): string[] {
  if (text === null) return ['text', 'integer', 'boolean', 'timestamptz', 'uuid', 'jsonb'];
  if (/^(?:t|f|true|false)$/.test(text)) return ['text', 'boolean', 'numeric'];
  if (/^\d{4}-\d\d-\d\d/.test(text)) return ['text', 'timestamptz', 'numeric'];
  if (jsonContainerPattern.test(text)) return ['text', 'jsonb', 'numeric'];
  return ['text', 'numeric', 'uuid', 'jsonb'];
}
