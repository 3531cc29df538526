// Converts between a statement in the code, with `:name`, and the text that PostgreSQL gets, with `$1`.

import type { SqlFailure, SqlValue } from '../../../common/model/sql.ts';
import type { Describer } from '../../../servers/postgres/database.ts';
import type { Span } from '../../../servers/postgres/sql/lexer.ts';
import { applyEdits, type RewrittenSql } from '../../../servers/postgres/sql/rewritten-sql.ts';
import type { SqlInstruction } from './code.ts';
import type { Value, Values } from './values.ts';

/** One occurrence of a `:name`. */
interface Placeholder extends Span {
  readonly name: string;
}

export interface BoundStatement {
  /** The statement as the trace shows it. Each occurrence has its own number. */
  readonly text: string;
  /** The spans refer to `text`. */
  readonly parameters: readonly (Placeholder & { readonly value: Value })[];
  /** Whether a `:name` has no value. It is left in the text, so that PostgreSQL rejects it. */
  readonly hasMissingValue: boolean;
}

/** For each parameter, the type to cast it to, or null. */
export type Casts = readonly (string | null)[];

export function listPlaceholders({ tokens }: SqlInstruction): Placeholder[] {
  const placeholders: Placeholder[] = [];
  for (const [index, colon] of tokens.entries()) {
    const name = tokens[index + 1];
    if (colon.text === ':' && name?.start === colon.end)
      placeholders.push({ name: name.value, start: colon.start, end: name.end });
  }
  return placeholders;
}

/** `textIndexes` lists the parameters that get `::text`. */
export function bindValues(
  instruction: SqlInstruction,
  values: Values,
  textIndexes: readonly number[] = [],
): BoundStatement {
  const placeholders = listPlaceholders(instruction);
  const parameters: BoundStatement['parameters'][number][] = [];
  let text = '';
  let copiedUpTo = 0;
  for (const { name, start, end } of placeholders) {
    const value = Object.hasOwn(values, name) ? values[name] : undefined;
    if (!value) continue;
    const number = `$${parameters.length + 1}`;
    text += instruction.text.slice(copiedUpTo, start) + number;
    parameters.push({ name, value, start: text.length - number.length, end: text.length });
    if (textIndexes.includes(parameters.length - 1)) text += '::text';
    copiedUpTo = end;
  }
  text += instruction.text.slice(copiedUpTo);
  return { text, parameters, hasMissingValue: parameters.length < placeholders.length };
}

/** The parentheses keep a subscript, as in `:ids[1]`, from becoming part of the type. */
export function applyCasts({ text, parameters }: BoundStatement, casts: Casts): RewrittenSql {
  const edits = parameters.flatMap(({ start, end }, index) =>
    casts[index] ? { start, end, text: `($${index + 1}::${casts[index]})` } : [],
  );
  return applyEdits(text, edits);
}

/** `integers` has `10` for a number such as `10.0`, and otherwise null. It is sent where the type allows no fraction. */
export async function fitIntegers(
  text: string,
  parameters: readonly SqlValue[],
  integers: readonly SqlValue[],
  describe: Describer,
): Promise<readonly SqlValue[]> {
  let fitted = parameters;
  for (const [index, integer] of integers.entries()) {
    if (integer === null) continue;
    const description = await describe(text);
    const type = description.kind === 'done' ? description.parameterTypes[index] : undefined;
    // A list of the integer types would miss the domains.
    if (type && (await describe(`SELECT '1.0'::${type}`)).kind === 'error') fitted = fitted.with(index, integer);
  }
  return fitted;
}

/** Replaces `$1` with its `:name` in an error about the statement's text. Other errors may quote the user's data. */
export function nameParameters(
  failure: SqlFailure,
  instruction: SqlInstruction,
  { parameters }: BoundStatement,
): SqlFailure {
  if (!failure.code.startsWith('42')) return failure;
  const message = failure.message.replace(/\$(\d+)/g, (placeholder, number: string) => {
    const parameter = parameters[Number(number) - 1];
    return parameter && !instruction.text.includes(placeholder) ? `:${parameter.name}` : placeholder;
  });
  return { ...failure, message };
}
