import type { Token } from '../../postgres/sql/lexer.js';
import { isWord } from '../../postgres/sql/split.js';

/** The settings that only a superuser may change, and that dumps and fixtures do change. */
export const superuserSetting = /\b(?:session_replication_role|lc_messages|deadlock_timeout|(?:log|track)_[a-z_]+)\b/i;

/** PostgreSQL keeps each of these in one database, so it goes away with that database. */
const localObject =
  /^(?:create(?: or replace)?|alter|comment on) (?:extension|publication|event trigger|cast|operator (?:class|family)|foreign data wrapper|(?:trusted )?(?:procedural )?language|access method|transform|text search (?:parser|template))\b/;
const routine = /^create(?: or replace)? (?:function|procedure) /;
const unsafeRoutine = / (?:language (?:c|internal|pl\w+u)|leakproof)(?: |$)/;
const allTriggers = /^alter table .* (?:disable|enable) trigger all\b/;

/**
 * Whether a statement stays inside its database, and yet needs a superuser. One that is missing here fails with the
 * server's own error, so a gap in this list harms nothing.
 */
export function needsSuperuser(tokens: readonly Token[]): boolean {
  const [verb, first, second] = tokens;
  if (isWord(verb, 'set', 'reset'))
    return superuserSetting.test((isWord(first, 'local', 'session') ? second : first)?.value ?? '');
  const words = tokens.map(({ value }) => (/^\w+$/.test(value) ? value : '?')).join(' ');
  return localObject.test(words) || allTriggers.test(words) || (routine.test(words) && unsafeRoutine.test(words));
}
