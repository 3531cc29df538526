import type { Token } from '../../postgres/sql/lexer.ts';
import { createWordFilter, indexOfPhrase, matchAt, startsWith } from '../../postgres/sql/phrases.ts';
import { isWord } from '../../postgres/sql/split.ts';

/** Superuser-only settings that dumps and fixtures commonly change. */
export const mentionsSuperuserSetting = createWordFilter(
  'session_replication_role lc_messages deadlock_timeout log_* track_*',
);

const untrustedLanguage = /^(?:c|internal|pl\w+u)$/;

/** Object types that belong to one database and are dropped with it. */
const localObjects = [
  'extension|publication|cast|transform',
  'event trigger',
  'operator class|family',
  'foreign data wrapper',
  'trusted? procedural? language',
  'access method',
  'text search parser|template',
];

/**
 * Whether a statement requires a superuser but affects only its own database. The list can safely be incomplete: an
 * unlisted statement fails with the server's own error.
 */
export function needsSuperuser(tokens: readonly Token[]): boolean {
  const [verb, first, second] = tokens;
  if (isWord(verb, 'set', 'reset')) {
    const setting = isWord(first, 'local', 'session') ? second : first;
    return mentionsSuperuserSetting(setting?.value ?? '');
  }
  const afterVerb = matchAt(tokens, 0, 'create|alter|comment or? replace? on?');
  if (afterVerb >= 0 && startsWith(tokens.slice(afterVerb), ...localObjects)) return true;
  if (startsWith(tokens, 'alter table')) return indexOfPhrase(tokens, 'disable|enable trigger all') >= 0;
  const isUntrusted = (token: Token, index: number) =>
    isWord(token, 'leakproof') || (isWord(tokens[index - 1], 'language') && untrustedLanguage.test(token.value));
  return startsWith(tokens, 'create or? replace? function|procedure') && tokens.some(isUntrusted);
}
