import type { Token } from '../../postgres/sql/lexer.ts';
import { isWord, splitStatements } from '../../postgres/sql/split.ts';
import { type CursorCommand, parseCursorCommand } from './cursor-command.ts';

/** One statement of a client's query. */
export interface Command {
  readonly text: string;
  readonly tokens: readonly Token[];
  /** The part of the query before `text`. Error positions count from the start of the query. */
  readonly prefix: string;
  readonly kind: 'begin' | 'end' | 'savepoint' | 'rollback-to' | 'deallocate' | 'discard' | 'copy' | 'other';
  readonly cursor: CursorCommand | null;
}

export function parseCommands(query: string): Command[] {
  return splitStatements(query).map(({ tokens, start, end }) => ({
    text: query.slice(start, end),
    tokens,
    prefix: query.slice(0, start),
    kind: classifyCommand(tokens),
    cursor: parseCursorCommand(tokens),
  }));
}

/** A malformed DEALLOCATE or DISCARD is `other`, so that the host reports the error. */
function classifyCommand(tokens: readonly Token[]): Command['kind'] {
  const [first, second, third] = tokens;
  if (isWord(first, 'begin', 'start')) return 'begin';
  if (isWord(first, 'rollback') && (isWord(second, 'to') || isWord(third, 'to'))) return 'rollback-to';
  if (isWord(first, 'commit', 'end', 'rollback', 'abort')) return 'end';
  if (isWord(first, 'savepoint', 'release')) return 'savepoint';
  if (isWord(first, 'copy')) return 'copy';
  if (isWord(first, 'discard') && isWord(second, 'all', 'plans', 'sequences', 'temp', 'temporary') && !third) {
    return 'discard';
  }
  const nameIndex = third && isWord(second, 'prepare') ? 2 : 1;
  const endsWithName =
    tokens.length === nameIndex + 1 && ['word', 'identifier'].includes(tokens[nameIndex]?.kind ?? '');
  return isWord(first, 'deallocate') && endsWithName ? 'deallocate' : 'other';
}

/** Whether PostgreSQL accepts the command only after an explicit BEGIN. */
export function needsTransactionBlock({ kind, tokens }: Command): boolean {
  const hasAndChain = kind === 'end' && isWord(tokens.at(-2), 'and') && isWord(tokens.at(-1), 'chain');
  return hasAndChain || kind === 'savepoint' || kind === 'rollback-to';
}
