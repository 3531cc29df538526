// The one place that replaces qualifiers, for definitions, steps, inline code, invariants and drivers. In a database
// that keeps its names, only `database.table` and an extension that the engine installed need that.

import { markExpressions, relationClauses } from '../sql/clauses.ts';
import { functionNameAt, isString } from '../sql/code.ts';
import { type SqlCommand, spanOfTokens } from '../sql/commands.ts';
import type { Token } from '../sql/lexer.ts';
import { isName } from '../sql/names.ts';
import { identifier } from '../sql/quote.ts';
import type { Edit } from '../sql/rewritten-sql.ts';
import { settingAt } from '../sql/setting-changes.ts';
import { isOperator, isWord, type StatementTokens } from '../sql/split.ts';
import { replaceCatalogValues } from './catalog-edits.ts';
import type { SchemaMap } from './schema-map.ts';

export interface NameScope {
  readonly own: SchemaMap;
  /** The databases that an invariant can name; empty for other SQL. */
  readonly readable: readonly SchemaMap[];
}

export interface QualifierEdit extends Edit {
  /** The qualified name as PostgreSQL's messages have it, and as the SQL has it. */
  readonly names?: readonly [real: string, written: string];
}

export function replaceQualifiers(commands: readonly SqlCommand[], scope: NameScope): QualifierEdit[] {
  const bareNames = listBareNames(commands);
  return commands.flatMap((command) => {
    const { tokens, kind, statement, toEdit } = command;
    const inExpression = markExpressions(tokens);
    const edits = tokens.flatMap((token, index): QualifierEdit[] => {
      if (!isName(token) || isOperator(tokens[index - 1], '.')) return [];
      const builtInSchema = scope.own.builtInNamesakes.get(functionNameAt(tokens, index));
      if (builtInSchema) return [toEdit(token, `${builtInSchema}.${token.text}`)];
      if (!isOperator(tokens[index + 1], '.') || startsSettingName(tokens, index)) return [];
      const target = resolveAt(tokens, index, scope);
      if (!target) return [];
      const { schema, qualifier, name, isKnown } = target;
      const written = qualifier.map(({ value }) => value).join('');
      if (schema === written) return [];
      // In `outbox.id`, the qualifier may be a table, an alias or a variable instead of the schema `outbox`.
      const hasNamesake = bareNames.get(statement)?.has(written) || scope.own.schemasWith(written).size > 0;
      const mayBeColumn = hasNamesake && kind !== 'name' && !needsSchema(tokens, index);
      if (mayBeColumn && (inExpression[index] || !(isKnown || startsRelation(tokens, index)))) return [];
      const edit = toEdit(spanOfTokens(qualifier), identifier(schema));
      return [{ ...edit, names: [`${schema}.${name}`, `${written}.${name}`] }];
    });
    return [...edits, ...replaceCatalogValues(command, scope.own)];
  });
}

/** In `SET app.tenant`, `app` is neither a schema nor a database. */
function startsSettingName(tokens: readonly Token[], index: number): boolean {
  const isShown = index === 1 && isWord(tokens[0], 'show');
  return isShown || settingAt(tokens, index - 1) === index || settingAt(tokens, index - 2) === index;
}

/** In an invariant, `database.table` wins over `schema.table`. */
function resolveAt(tokens: readonly Token[], index: number, { own, readable }: NameScope) {
  const [first = '', _dot, second = '', secondDot, third = ''] = tokens
    .slice(index, index + 5)
    .map(({ value }) => value);
  const named = [own, ...readable].find(({ database }) => database === first);
  if (named && secondDot === '.' && named.schemasWith(third).has(second))
    return { schema: named.realName(second), qualifier: tokens.slice(index, index + 3), name: third, isKnown: true };
  const isInNamed = named !== undefined && named.schemasWith(second).size > 0;
  const meansDatabase = named && readable.length > 0 && (isInNamed || !own.realNames.has(first));
  const schema = meansDatabase ? named.locate(second) : own.resolve(first, second);
  if (schema === null) return null;
  const isKnown =
    isInNamed || first === 'public' || own.schemasWith(second).size > 0 || own.extensionObjects.has(second);
  return { schema, qualifier: tokens.slice(index, index + 1), name: second, isKnown };
}

/** Whether the name at `index` is a function, a type, an operator or the table of a column. */
function needsSchema(tokens: readonly Token[], index: number): boolean {
  const previous = tokens[index - 1];
  const afterName = tokens[index + 3];
  if (isOperator(afterName, '(') || isOperator(afterName, '.') || isString(afterName)) return true;
  return isOperator(previous, '::') || isWord(previous, 'as', 'collate') || isWord(tokens[index - 2], 'operator');
}

function startsRelation(tokens: readonly Token[], index: number): boolean {
  const isComputed = !isName(tokens[index + 2]) && !isOperator(tokens[index + 2], '*');
  return isComputed || isWord(tokens[index - 1], ...relationClauses, 'exists', 'only', 'name');
}

/** For each statement, the names that it uses on their own. */
function listBareNames(commands: readonly SqlCommand[]): Map<StatementTokens, Set<string>> {
  const namesByStatement = new Map<StatementTokens, Set<string>>();
  for (const { statement, tokens } of commands) {
    const names = namesByStatement.get(statement) ?? new Set();
    namesByStatement.set(statement, names);
    for (const [index, token] of tokens.entries()) {
      if (isName(token) && !isOperator(tokens[index + 1], '.')) names.add(token.value);
    }
  }
  return namesByStatement;
}
