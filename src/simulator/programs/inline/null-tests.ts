// Stored traces show `:id IS NULL` as `$1::text IS NULL`. In `n * :k IS NULL`, that cast would change the expression.

import type { Describer, Description } from '../../../servers/postgres/database.ts';
import { findCasts } from './cast-search.ts';
import { applyCasts, type BoundStatement } from './parameters.ts';

const nullTestPattern = /^\s+is\s+(?:not\s+)?null\b/i;
/** No other type converts to this one, so only a place that accepts any type accepts it. */
const unrelatedType = 'tid';

const toOutcome = (description: Description) =>
  description.kind === 'error' ? description.failure.message : description.kind;

/** Returns the indexes of the parameters before `IS NULL` that PostgreSQL reads as text, or accepts with any type. */
export async function findTextNullTests(statement: BoundStatement, describe: Describer | undefined): Promise<number[]> {
  const { text, parameters } = statement;
  const tested = parameters.flatMap(({ end }, index) => (nullTestPattern.test(text.slice(end)) ? index : []));
  if (tested.length === 0 || !describe) return tested;
  const found = await findCasts(statement, describe);
  const casts = parameters.map((_, index) => found[index] ?? null);
  const current = await describe(applyCasts(statement, casts).text);
  const indexes: number[] = [];
  for (const index of tested) {
    const isText = current.kind === 'done' && current.parameterTypes[index] === 'text';
    const withUnrelatedType = applyCasts(statement, casts.with(index, unrelatedType)).text;
    if (isText || toOutcome(await describe(withUnrelatedType)) === toOutcome(current)) indexes.push(index);
  }
  return indexes;
}
