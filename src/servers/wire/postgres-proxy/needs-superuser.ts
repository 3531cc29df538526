import type { Token } from '../../postgres/sql/lexer.ts';
import { isWord } from '../../postgres/sql/split.ts';

/** Superuser-only settings that dumps and fixtures commonly change. */
export const superuserSetting = /\b(?:session_replication_role|lc_messages|deadlock_timeout|(?:log|track)_[a-z_]+)\b/i;

/** Object types that belong to one database and are dropped with it. */
const localObjectStatement =
  /^(?:create(?: or replace)?|alter|comment on) (?:extension|publication|event trigger|cast|operator (?:class|family)|foreign data wrapper|(?:trusted )?(?:procedural )?language|access method|transform|text search (?:parser|template))\b/;
const plainWord = /^\w+$/;
const createRoutineStatement = /^create(?: or replace)? (?:function|procedure) /;
const superuserRoutineOption = / (?:language (?:c|internal|pl\w+u)|leakproof)(?: |$)/;
const allTriggersStatement = /^alter table .* (?:disable|enable) trigger all\b/;

/**
 * Whether a statement requires a superuser but affects only its own database. The list can safely be incomplete: an
 * unlisted statement fails with the server's own error.
 */
export function needsSuperuser(tokens: readonly Token[]): boolean {
  const [verb, first, second] = tokens;
  if (isWord(verb, 'set', 'reset')) {
    const setting = isWord(first, 'local', 'session') ? second : first;
    return superuserSetting.test(setting?.value ?? '');
  }
  const words = tokens.map(({ value }) => (plainWord.test(value) ? value : '?')).join(' ');
  return (
    localObjectStatement.test(words) ||
    allTriggersStatement.test(words) ||
    (createRoutineStatement.test(words) && superuserRoutineOption.test(words))
  );
}
