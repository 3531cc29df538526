import { functionNameAt } from './code.ts';
import type { Span, Token } from './lexer.ts';
import { replaceTokens } from './replace-tokens.ts';
import { isOperator, isWord } from './split.ts';

/** These return a primary's WAL position. In a database with a replica, they are replaced by a count of commits. */
export const walPositionFunctions = ['pg_current_wal_lsn', 'pg_current_wal_insert_lsn', 'pg_current_wal_flush_lsn'];

/** Functions whose results differ between runs, by what they return. */
const functionsByKind = {
  time: ['pg_postmaster_start_time', 'pg_conf_load_time'],
  random: ['random', 'random_normal', 'gen_random_bytes', 'gen_salt'],
  uuid: ['gen_random_uuid', 'uuidv4', 'uuidv7', 'uuid_generate_v1', 'uuid_generate_v1mc'],
  backend: ['pg_backend_pid'],
  wal: walPositionFunctions,
};
const unrepeatableFunctions = new Set(Object.values(functionsByKind).flat());

export type UnrepeatableKind = keyof typeof functionsByKind;

/** `word` is the source text of a token that `findUnrepeatable` found. */
export function classifyUnrepeatable(word: string): UnrepeatableKind {
  const name = word.replaceAll('"', '').toLowerCase();
  const kinds = Object.keys(functionsByKind) as UnrepeatableKind[];
  return kinds.find((kind) => functionsByKind[kind].includes(name)) ?? 'random';
}

/** Finds tokens that make two runs differ: they read random numbers or the identity of the server or the backend. */
export function findUnrepeatable(tokens: readonly Token[]): Span[] {
  return tokens.filter((_, index) => isUnrepeatable(tokens, index)).map(({ start, end }) => ({ start, end }));
}

function isUnrepeatable(tokens: readonly Token[], index: number): boolean {
  const name = functionNameAt(tokens, index);
  if (name !== 'gen_random_uuid') return unrepeatableFunctions.has(name);
  // A qualified call bypasses the search path, and therefore the deterministic replacement.
  return isOperator(tokens[index - 1], '.') && tokens[index - 2]?.value === 'pg_catalog';
}

const seededFunctions = ['random', 'uuidv4', 'uuidv7'];

/**
 * Replaces the random functions with those of `seededFunctionsSql`, also in dollar-quoted function bodies. A search needs
 * this, because it returns to a state by running its statements again. Line numbers do not change.
 */
export function withSeededFunctions(text: string): string {
  return replaceTokens(text, (token, index, tokens) => {
    if (token.kind === 'dollar-string' && isWord(tokens[index - 1], 'as', 'do'))
      return token.text.replace(token.value, () => withSeededFunctions(token.value));
    const name = functionNameAt(tokens, index);
    const namesOtherObject =
      isOperator(tokens[index - 1], '.') || isWord(tokens[index - 1], 'function', 'table', 'into');
    return seededFunctions.includes(name) && !namesOtherObject ? `seeded_${name}` : undefined;
  });
}
