// A scenario may use the bare name of an object in a schema that is not on the search path. PostgreSQL would find
// nothing, so only SQL that has such a name gets the schema appended to its path.

import { markExpressions, relationClauses } from '../sql/clauses.ts';
import { functionNameAt, isString } from '../sql/code.ts';
import type { SqlCommand } from '../sql/commands.ts';
import { findExecuted, hasComputedRelation } from '../sql/dynamic-sql.ts';
import type { Token } from '../sql/lexer.ts';
import { isName } from '../sql/names.ts';
import { isOperator, isWord } from '../sql/split.ts';

/** `needs-path` is a procedure or a prepared statement whose own SQL has such names. */
export type NameKind = 'relation' | 'type' | 'function' | 'needs-path';

/** The names that the search path of a session does not find, with the real schemas that they need. */
export class HiddenNames {
  readonly #schemas = new Map<`${NameKind} ${string}`, Set<string>>();

  get isEmpty(): boolean {
    return this.#schemas.size === 0;
  }

  add(kind: NameKind, name: string, schemas: readonly string[]): void {
    const key = `${kind} ${name}` as const;
    this.#schemas.set(key, new Set([...(this.#schemas.get(key) ?? []), ...schemas]));
  }

  /** The schemas to append. None if a name is ambiguous, so that it stays an error. */
  findSchemas(commands: readonly SqlCommand[]): string[] {
    const found = new Set(computesTableName(commands) ? this.#listUnambiguousSchemas() : []);
    for (const { kind, name, isCertain } of commands.flatMap(listBareNames)) {
      const schemas = this.#schemas.get(`${kind} ${name}`) ?? new Set();
      const isAmbiguous = schemas.size > 1 && kind !== 'needs-path';
      if (isAmbiguous && isCertain) return [];
      if (!isAmbiguous) for (const schema of schemas) found.add(schema);
    }
    return [...found];
  }

  /** The schemas with tables, unless a table has a namesake in another of them. */
  #listUnambiguousSchemas(): string[] {
    const relations = [...this.#schemas].filter(([key]) => key.startsWith('relation '));
    const ambiguous = new Set(relations.flatMap(([, schemas]) => (schemas.size > 1 ? [...schemas] : [])));
    return relations.flatMap(([, schemas]) => [...schemas]).filter((schema) => !ambiguous.has(schema));
  }
}

function computesTableName(commands: readonly SqlCommand[]): boolean {
  const bodies = commands.filter(({ kind }) => kind === 'body');
  if (!bodies.some(({ tokens }) => findExecuted(tokens).length > 0)) return false;
  return (
    !commands.some(({ kind }) => kind === 'dynamic') || bodies.some(({ tokens }) => tokens.some(hasComputedRelation))
  );
}

interface BareName {
  readonly kind: NameKind;
  readonly name: string;
  /** False if it may be a column, an alias or a variable instead. */
  readonly isCertain: boolean;
}

/** The unqualified names that PostgreSQL may look up. */
function listBareNames({ tokens, kind, nameType }: SqlCommand): BareName[] {
  // `to_regclass` and its relatives answer NULL.
  if (nameType?.startsWith('to_reg')) return [];
  if (kind === 'statement' && isWord(tokens[0], 'execute'))
    return [{ kind: 'needs-path', name: tokens[1]?.value ?? '', isCertain: true }];
  const inExpression = markExpressions(tokens);
  const queryNames = new Set(tokens.filter((_, index) => namesQuery(tokens, index)).map(({ value }) => value));
  return tokens.flatMap((token, index) => {
    const isQualifier = isOperator(tokens[index + 1], '.') && !isWord(tokens[index + 4], 'type');
    if (!isName(token) || isQualifier || isOperator(tokens[index - 1], '.')) return [];
    const kinds: NameKind[] = kind === 'name' || functionNameAt(tokens, index) ? ['function', 'needs-path'] : [];
    const isType = isOperator(tokens[index - 1], '::') || isCastType(tokens, index) || isString(tokens[index + 1]);
    if ((isType || !inExpression[index]) && !queryNames.has(token.value)) kinds.push('relation', 'type');
    const isCertain = isType || kinds.includes('function') || isWord(tokens[index - 1], ...relationClauses);
    return kinds.map((nameKind) => ({ kind: nameKind, name: token.value, isCertain }));
  });
}

/** As in `WITH name AS (`. */
function namesQuery(tokens: readonly Token[], index: number): boolean {
  const startsItem = isWord(tokens[index - 1], 'with', 'recursive') || isOperator(tokens[index - 1], ',');
  return startsItem && isWord(tokens[index + 1], 'as') && !isName(tokens[index + 2]);
}

/** As in `CAST(x AS name)`. */
function isCastType(tokens: readonly Token[], index: number): boolean {
  return isWord(tokens[index - 1], 'as') && tokens[index + 1]?.kind === 'operator' && tokens[index + 1]?.value !== ',';
}
