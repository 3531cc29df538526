// An error handler cannot know how far the code got, so the columns that were not returned are NULL in it.

import type { Describer } from '../../../servers/postgres/database.ts';
import { findCasts } from './cast-search.ts';
import type { Instruction } from './code.ts';
import { applyCasts, bindValues, listPlaceholders } from './parameters.ts';
import { fromJson, fromRow, type Values } from './values.ts';

/** Adds a NULL for each column of `instructions` that has no value. The statements need not have run. */
export async function addNullColumns(
  knownValues: Values,
  instructions: readonly Instruction[],
  describe: Describer,
): Promise<Values> {
  let values = knownValues;
  for (const instruction of instructions) {
    if (instruction.kind !== 'sql') continue;
    // The statement may have failed because the input lacks a field.
    const nulls = Object.fromEntries(listPlaceholders(instruction).map(({ name }) => [name, fromJson(null)]));
    const statement = bindValues(instruction, { ...nulls, ...values });
    const { text } = applyCasts(statement, await findCasts(statement, describe));
    const description = await describe(text);
    const names = description.kind === 'done' ? description.columns.map(({ name }) => name) : [];
    values = { ...fromRow(text, names, []), ...values };
  }
  return values;
}
