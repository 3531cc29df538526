// What the text of a definition says about its schemas and objects. Once it has run, the catalog replaces the objects.

import { listItemsAt, type SqlCommand } from '../sql/commands.ts';
import type { Token } from '../sql/lexer.ts';
import { isName, nameAt, skipModifiers } from '../sql/names.ts';
import { findPathSetting, isUserSchema } from '../sql/path-setting.ts';
import { isOperator, isWord } from '../sql/split.ts';

const objectKinds = [
  'table',
  'view',
  'sequence',
  'index',
  'statistics',
  'type',
  'domain',
  'function',
  'procedure',
  'aggregate',
  'collation',
  'configuration',
  'dictionary',
];

/** The names that follow the keyword SCHEMA in a command. */
export function findSchemaNames(tokens: readonly Token[]): Token[] {
  if (!isWord(tokens[0], 'create', 'alter', 'drop', 'comment', 'grant', 'revoke')) return [];
  const keywordIndex = tokens.findIndex((token, index) => {
    if (!isWord(token, 'schema')) return false;
    return index === 1 || (isWord(tokens[0], 'alter') ? isWord(tokens[index - 1], 'set') : followsOn(tokens, index));
  });
  if (keywordIndex < 0) return [];
  const nameIndex = skipModifiers(tokens, keywordIndex + 1);
  const names = listItemsAt(tokens, isWord(tokens[nameIndex], 'authorization') ? nameIndex + 1 : nameIndex);
  const newName = isWord(tokens[nameIndex + 1], 'rename') ? tokens.slice(-1) : [];
  return [...names, ...newName].filter(isName);
}

function followsOn(tokens: readonly Token[], index: number): boolean {
  return !isWord(tokens[0], 'create', 'drop') && isWord(tokens[index - 1], 'on', 'in');
}

/** Every schema that the commands create, change or put on the search path, except `public`. */
export function listDeclaredSchemas(
  commands: readonly SqlCommand[],
  database: string,
  sessionPath: readonly string[],
): string[] {
  const names = commands.flatMap((command) => [
    ...(hasComputedName(command) ? [] : findSchemaNames(command.tokens).map(({ value }) => value)),
    ...(findPathSetting(command.tokens)?.schemas ?? []),
  ]);
  const schemas = new Set([...names, ...sessionPath]);
  // The database's name stands for `public`, unless a schema gets it.
  if (!createsSchema(commands, database)) schemas.delete(database);
  return [...schemas].filter((name) => name !== 'public' && isUserSchema(name));
}

/** Whether dynamic SQL completes a schema's name, as in `CREATE SCHEMA tenant_%s`. */
export function hasComputedName({ kind, tokens }: SqlCommand): boolean {
  return kind === 'dynamic' && tokens.some((token) => isOperator(token, '%') || token.value.endsWith('_'));
}

/** Each CREATE or ALTER of an extension, with the schema in which it expects the extension's objects. */
export function listExtensionHosts(commands: readonly SqlCommand[]): (readonly [extension: string, schema: string])[] {
  const hosts: (readonly [string, string])[] = [];
  let currentSchema = 'public';
  for (const { kind, tokens } of commands) {
    if (kind === 'statement' && isWord(tokens[0], 'set'))
      currentSchema = findPathSetting(tokens)?.schemas.find(isUserSchema) ?? currentSchema;
    if (!isWord(tokens[0], 'create', 'alter') || !isWord(tokens[1], 'extension')) continue;
    const schema = tokens.find((_, index) => isWord(tokens[index - 1], 'schema'))?.value ?? currentSchema;
    hosts.push([tokens[skipModifiers(tokens, 2)]?.value ?? '', schema]);
  }
  return hosts;
}

/** Whether one of the commands creates the schema, or gives a schema its name. */
export function createsSchema(commands: readonly SqlCommand[], name: string): boolean {
  return commands.some(
    ({ tokens }) =>
      isWord(tokens[0], 'create', 'alter') &&
      isWord(tokens[1], 'schema') &&
      findSchemaNames(tokens).at(-1)?.value === name,
  );
}

export function listDeclaredObjects(commands: readonly SqlCommand[]): (readonly [schema: string, name: string])[] {
  return commands.flatMap(({ tokens }) => {
    if (!isWord(tokens[0], 'create', 'alter')) return [];
    const kindIndex = tokens.slice(0, 5).findIndex((token) => isWord(token, ...objectKinds));
    const name = kindIndex < 0 ? null : nameAt(tokens, skipModifiers(tokens, kindIndex + 1));
    if (!name) return [];
    const newNames = isWord(tokens.at(-3), 'rename') ? tokens.slice(-1) : [];
    return [name.token, ...newNames].map(({ value }) => [name.schema, value] as const);
  });
}

/** The names of the columns that the commands declare, among some other words. */
export function listDeclaredColumns(commands: readonly SqlCommand[]): Set<string> {
  const isType = (token: Token | undefined) =>
    isName(token) && !isWord(token, 'in', 'not', 'from', 'and', 'or', 'as', 'like', 'is');
  const declaring = commands.filter(({ tokens }) => isWord(tokens[0], 'create', 'alter'));
  const columns = declaring.flatMap(({ tokens }) =>
    tokens.filter((_, index) => isWord(tokens[index - 1], 'as', 'to') || isType(tokens[index + 1])),
  );
  return new Set(columns.map(({ value }) => value));
}
