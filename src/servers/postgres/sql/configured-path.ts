// The search path that a definition gives its sessions with ALTER DATABASE or ALTER ROLE.

import { readCommand, type SqlCommand } from './commands.ts';
import type { Token } from './lexer.ts';
import { defaultPath, findPathSetting, readSet } from './path-setting.ts';
import { isWord } from './split.ts';

export interface ConfiguredPath {
  readonly command: SqlCommand;
  /** Null if the path is for every role. */
  readonly role: string | null;
  /** Null if the path is for every database. */
  readonly database: string | null;
  /** Null after a RESET. */
  readonly schemas: readonly string[] | null;
}

/** The index of `search_path` in a command that configures it for a database or a role; otherwise -1. */
export function findConfiguredName(tokens: readonly Token[]): number {
  if (!isWord(tokens[0], 'alter') || !isWord(tokens[1], 'database', 'role', 'user')) return -1;
  return tokens.findIndex(({ value }, index) => value === 'search_path' && isWord(tokens[index - 1], 'set', 'reset'));
}

/**
 * The settings that remain in force, from the lowest precedence to the highest. The real name of the database is
 * unknown, so any name counts, unless a setting uses the name in the scenario.
 */
export function listConfiguredPaths(commands: readonly SqlCommand[], database: string): ConfiguredPath[] {
  const paths = new Map<string, ConfiguredPath>();
  let currentPath = defaultPath;
  for (const command of commands) {
    if (command.kind === 'statement' && !isWord(command.tokens[0], 'create', 'alter'))
      currentPath = findPathSetting(command.tokens)?.schemas ?? currentPath;
    const path = command.kind === 'dynamic' ? null : readConfiguredPath(command, currentPath);
    if (!path) continue;
    const key = JSON.stringify([path.role, path.database]);
    paths.delete(key);
    if (path.schemas) paths.set(key, path);
  }
  const isNamed = [...paths.values()].some((path) => path.database === database);
  const applies = (path: ConfiguredPath) => !isNamed || [null, '%', database].includes(path.database);
  const precedence = (path: ConfiguredPath) => 2 * Number(path.role !== null) + Number(path.database !== null);
  return [...paths.values()].filter(applies).sort((one, other) => precedence(one) - precedence(other));
}

function readConfiguredPath(command: SqlCommand, currentPath: readonly string[]): ConfiguredPath | null {
  const tokens = readCommand(command);
  const nameIndex = findConfiguredName(tokens);
  if (nameIndex < 0) return null;
  const isForEveryRole = isWord(tokens[1], 'database') || isWord(tokens[2], 'all');
  const written = isWord(tokens[nameIndex + 1], 'from') ? currentPath : readSet(tokens, nameIndex)?.schemas;
  return {
    command,
    role: isForEveryRole ? null : (tokens[2]?.value ?? null),
    database: tokens.find((_, index) => isWord(tokens[index - 1], 'database'))?.value ?? null,
    schemas: written === undefined || written === defaultPath ? null : written,
  };
}

/** Whether a command that configures the path has a value that only running it would show. */
export function hasComputedPath(tokens: readonly Token[]): boolean {
  const nameIndex = findConfiguredName(tokens);
  const isConstant = isWord(tokens[nameIndex - 1], 'reset') || isWord(tokens[nameIndex + 1], 'from');
  return !isConstant && readSet(tokens, nameIndex) === null;
}
