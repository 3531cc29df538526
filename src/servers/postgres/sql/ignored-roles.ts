// Finds what a definition leaves to its roles. A scenario has none: every session sees rows as their owner does.

import { changesOwner } from './adapted-sql.ts';
import type { SqlCommand } from './commands.ts';
import { listConfiguredPaths } from './configured-path.ts';
import type { Span, Token } from './lexer.ts';
import { isName, skipModifiers } from './names.ts';
import { findOwners, listPolicies, ownRoles, tableAt } from './policies.ts';
import { isWord } from './split.ts';

export interface RoleEffect extends Span {
  /**
   * - `policy`: the policy `name` would apply to the application, but not to the owner.
   * - `definer`: the function `name` would run as a role that the policies treat differently.
   * - `current-user`: the keyword `name` gives the simulator's role.
   * - `path`: sessions get the search path of the role `name`, although another role has another one.
   */
  readonly kind: 'policy' | 'definer' | 'current-user' | 'path';
  readonly name: string;
}

/** The first effect on an object for which `isUsed` holds. It gets a bare name. */
export function findRoleEffect(
  commands: readonly SqlCommand[],
  database: string,
  isUsed: (name: string) => boolean,
): RoleEffect | null {
  const forcedTables = listTablesWith('force', commands);
  const effects = [
    ...listUnappliedPolicies(commands, forcedTables, isUsed),
    ...listDefiners(commands, forcedTables, isUsed),
    ...listCurrentUsers(commands, isUsed),
    ...listCompetingPaths(commands, database),
  ];
  return effects[0] ?? null;
}

function toEffect(kind: RoleEffect['kind'], name: string, { toEdit }: SqlCommand, token: Span): RoleEffect {
  const { start, end } = toEdit(token, '');
  return { kind, name, start, end };
}

function bareName(qualified: string): string {
  return qualified.slice(qualified.indexOf('.') + 1);
}

/** The tables that get ENABLE or FORCE ROW LEVEL SECURITY. */
function listTablesWith(verb: 'enable' | 'force', commands: readonly SqlCommand[]): Set<string> {
  const hasClause = (tokens: readonly Token[]) =>
    tokens.some(
      (token, index) => isWord(token, verb) && isWord(tokens[index + 1], 'row') && !isWord(tokens[index - 1], 'no'),
    );
  const altering = commands.filter(({ tokens }) => isWord(tokens[0], 'alter') && hasClause(tokens));
  return new Set(altering.map(({ tokens }) => tableAt(tokens, skipModifiers(tokens, 2))));
}

function listUnappliedPolicies(
  commands: readonly SqlCommand[],
  forcedTables: ReadonlySet<string>,
  isUsed: (name: string) => boolean,
): RoleEffect[] {
  const securedTables = listTablesWith('enable', commands);
  // Then the application probably does not own its tables.
  const hasOtherRole = commands.some(
    ({ tokens }) => isWord(tokens[0], 'grant') || (isWord(tokens[0], 'create') && isWord(tokens[1], 'role', 'user')),
  );
  return listPolicies(commands).flatMap(({ command, table, appliesToOwner }) => {
    const name = command.tokens[2];
    const isIgnored = !appliesToOwner || (hasOtherRole && !forcedTables.has(table));
    return name && isIgnored && securedTables.has(table) && isUsed(bareName(table))
      ? toEffect('policy', name.value, command, name)
      : [];
  });
}

function listDefiners(
  commands: readonly SqlCommand[],
  forcedTables: ReadonlySet<string>,
  isUsed: (name: string) => boolean,
): RoleEffect[] {
  if (forcedTables.size === 0) return [];
  const owners = findOwners(commands);
  const tablesByName = new Map<string, string[]>();
  for (const table of forcedTables)
    tablesByName.set(bareName(table), [...(tablesByName.get(bareName(table)) ?? []), table]);
  const namesInDefiners = new Map<SqlCommand['statement'], Set<string>>();
  for (const { statement, tokens } of commands) {
    if (!namesInDefiners.has(statement) && tokens.some((token) => isWord(token, 'definer')))
      namesInDefiners.set(statement, new Set());
    for (const token of tokens.filter(isName)) namesInDefiners.get(statement)?.add(token.value);
  }
  return commands.flatMap((command) => {
    const { kind, statement, tokens } = command;
    const names = kind === 'statement' ? namesInDefiners.get(statement) : undefined;
    const keywordIndex = tokens.findIndex((token) => isWord(token, 'function', 'procedure'));
    const definer = tokens.find((token) => isWord(token, 'definer'));
    if (!names || !definer || keywordIndex < 0) return [];
    const name = tableAt(tokens, keywordIndex + 1);
    const owner = owners.get(name);
    // A superuser bypasses even FORCE.
    const isExempt = (table: string) => owner !== undefined && (owner === 'postgres' || owner !== owners.get(table));
    const readsExemptTable = [...names].some((word) => tablesByName.get(word)?.some(isExempt));
    return readsExemptTable && isUsed(bareName(name)) ? toEffect('definer', bareName(name), command, definer) : [];
  });
}

/** The keyword in a default, a policy, a view or a function, if the same statement names something that is used. */
function listCurrentUsers(commands: readonly SqlCommand[], isUsed: (name: string) => boolean): RoleEffect[] {
  return commands.flatMap((command) => {
    const { statement, tokens } = command;
    const keyword = tokens.find(
      (token, index) =>
        isWord(token, 'current_user', 'session_user', 'current_role') &&
        !isWord(tokens[index - 1], 'to', 'authorization', 'role', 'user', 'for'),
    );
    if (!keyword || !isWord(statement.tokens[0], 'create', 'alter') || changesOwner(tokens)) return [];
    const isObjectKind = (token: Token) => isWord(token, 'table', 'view', 'function', 'procedure', 'on');
    const nameIndex = skipModifiers(statement.tokens, statement.tokens.findIndex(isObjectKind) + 1);
    const isOfUsedObject = isUsed(bareName(tableAt(statement.tokens, nameIndex)));
    return isOfUsedObject ? toEffect('current-user', keyword.value, command, keyword) : [];
  });
}

function listCompetingPaths(commands: readonly SqlCommand[], database: string): RoleEffect[] {
  // The current role is probably one of the named ones.
  const paths = listConfiguredPaths(commands, database).filter(({ role }) => role !== null && !ownRoles.includes(role));
  const chosen = paths.at(-1);
  const competes = paths.some(({ role, schemas }) => role !== chosen?.role && `${schemas}` !== `${chosen?.schemas}`);
  return chosen?.role && competes ? [toEffect('path', chosen.role, chosen.command, chosen.command)] : [];
}
