// Removes the commands of a dump or a migration that concern the server and its roles. They become spaces, so error
// positions still match the original.

import { blankOut, toSpaces } from './blank-out.ts';
import { listCommands, readCommand } from './commands.ts';
import { findConfiguredName, hasComputedPath } from './configured-path.ts';
import type { Span, Token } from './lexer.ts';
import { isName } from './names.ts';
import { clearsPath } from './path-setting.ts';
import { isOperator, isWord } from './split.ts';

export function withoutPsqlCommands(definition: string): string {
  return definition.replace(/^\\(?:restrict|unrestrict|connect)\b.*$/gm, toSpaces);
}

/** Unless `keepsClearedPath`, it also removes the statement with which a dump clears its search path. */
export function adaptDefinition(definition: string, keepsClearedPath = false): string {
  const text = withoutPsqlCommands(definition);
  const commands = listCommands(text).filter(({ kind }) => kind === 'statement' || kind === 'body');
  const switchesDatabase = /^\\connect\b/m.test(definition);
  // The grant to the application's role is removed, so the REVOKE before it would lock every session out.
  const grantsFunctions = commands
    .map(readCommand)
    .some((tokens) => isFunctionPrivilege(tokens, 'grant') && concernsRoles(tokens));
  const spans = commands.flatMap((command): Span[] => {
    const tokens = readCommand(command);
    const isForRoles = concernsRoles(tokens) || (grantsFunctions && isFunctionPrivilege(tokens, 'revoke'));
    // The sessions get this path from `SchemaMap`.
    const configuresPath = findConfiguredName(tokens) >= 0 && !hasComputedPath(tokens);
    if (isForRoles || configuresPath || concernsPublications(tokens)) return [command.toEdit(command, '')];
    if (command.kind === 'body') return [];
    const createsOwnDatabase = switchesDatabase && isWord(tokens[0], 'create', 'drop') && isWord(tokens[1], 'database');
    if (!keepsClearedPath && clearsPath(tokens)) return [command];
    return createsOwnDatabase || isAdministration(tokens) ? [command] : findConcurrently(tokens);
  });
  return blankOut(text, spans);
}

/** A definition runs in a transaction, which CONCURRENTLY forbids. Without other sessions, the result is the same. */
function findConcurrently(tokens: readonly Token[]): Span[] {
  if (!isWord(tokens[0], 'create', 'drop', 'alter')) return [];
  return tokens.filter((token, index) => {
    if (!isWord(token, 'concurrently')) return false;
    const endsAlterStatement = index === tokens.length - 1 && isWord(tokens[0], 'alter');
    return isWord(tokens[index - 1], 'index') || endsAlterStatement;
  });
}

function isFunctionPrivilege(tokens: readonly Token[], verb: 'grant' | 'revoke'): boolean {
  return isWord(tokens[0], verb) && tokens.some((token) => isWord(token, 'function', 'functions', 'procedure'));
}

/** Whether the command is `ALTER ... OWNER TO`, and has no other action. */
export function changesOwner(tokens: readonly Token[]): boolean {
  const ownerIndex = tokens.findIndex((token, index) => isWord(token, 'owner') && isWord(tokens[index + 1], 'to'));
  if (!isWord(tokens[0], 'alter') || ownerIndex < 0 || tokens.some((token) => isWord(token, 'rename'))) return false;
  return !tokens.slice(ownerIndex - 1).some((token) => isOperator(token, ','));
}

/** Roles belong to the whole server, so a scenario has none: one owner has all objects of a database. */
function concernsRoles(tokens: readonly Token[]): boolean {
  const [first, second, third] = tokens;
  if (isWord(first, 'grant', 'revoke')) {
    const isForNamedRole = !isWord(tokens.findLast(isName), 'public');
    return isForNamedRole || isWord(tokens.at(-4), 'schema', 'database');
  }
  if (isWord(first, 'create', 'alter', 'drop') && isWord(second, 'role', 'user', 'group')) {
    // Sessions would not get a role's settings.
    return !tokens.some((token) => isWord(token, 'set'));
  }
  if (isWord(first, 'comment')) return isWord(second, 'on') && isWord(third, 'role');
  return changesOwner(tokens) || (isWord(first, 'alter') && isWord(second, 'default') && isWord(third, 'privileges'));
}

function concernsPublications([first, second]: readonly Token[]): boolean {
  return isWord(first, 'create', 'alter', 'drop') && isWord(second, 'publication');
}

/** Whether a statement manages storage, installed extensions or a dump's own session. None of these changes a row. */
function isAdministration(tokens: readonly Token[]): boolean {
  const [first, second, third] = tokens;
  if (isWord(first, 'analyze', 'vacuum', 'reindex')) return true;
  // pg_dump 17 writes this setting, which older servers do not know.
  if (isWord(first, 'set')) return isWord(second, 'transaction_timeout') && tokens.at(-1)?.value === '0';
  if (isWord(first, 'comment')) return isWord(third, 'extension', 'publication', 'database');
  if (!isWord(second, 'extension')) return false;
  if (isWord(first, 'create')) return tokens.some(({ value }) => value === 'plpgsql');
  return isWord(first, 'alter', 'drop') && !isWord(tokens.at(-1), 'cascade');
}
