import { tokenize } from '../../servers/postgres/sql/lexer.ts';

/**
 * Which triggers a statement reads from the catalog: `all`, or the `visible` ones, which are not internal. Null if it
 * reads none. The body of a DO block counts too.
 */
export function triggersReadBy(text: string): 'all' | 'visible' | null {
  if (!/trigger/i.test(text)) return null;
  const words = sqlWords(text);
  if (words.includes('pg_trigger')) return words.includes('tgisinternal') ? 'visible' : 'all';
  // The word in between is the dot.
  const isView = (word: string, index: number) => word === 'triggers' && words[index - 2] === 'information_schema';
  return words.some(isView) ? 'visible' : null;
}

function sqlWords(text: string): string[] {
  return tokenize(text).flatMap((token) => {
    if (token.kind === 'comment') return [];
    return token.kind === 'dollar-string' ? sqlWords(token.value) : token.text.toLowerCase().replaceAll('"', '');
  });
}
