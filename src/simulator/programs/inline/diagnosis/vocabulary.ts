import type { Token } from '../../../../servers/postgres/sql/lexer.ts';
import { commandList } from '../commands.ts';
import { continuesSql, sqlVerbs, toSet } from '../sql-words.ts';

/** The words that a misspelled one is compared with. */
export const commonKeywords = [
  ...toSet(`
  select insert update delete into values from where set conflict nothing returning order group limit exists and not
  null true false interval excluded locked skip count coalesce greatest transaction isolation level serializable
  repeatable committed distinct between having`),
];

export const schemaKeywords = [
  ...toSet(`
  create alter table index primary key unique default references constraint column not null true false
  text integer bigint boolean numeric varchar serial bigserial timestamp timestamptz`),
];

/** Valid words that resemble a common keyword, or stand where a column can. */
const otherWords = toSet(`
  int int2 int4 int8 now cot add mod next test bool date sets groups tables columns indexes keys defaults constraints
  uncommitted exclude internal setof read write work local new old ties user unknown array epoch
  serial2 serial4 serial8 year month day hour minute second precision varying without partition unbounded current range both leading trailing
  xmin xmax cmin cmax ctid tableoid localtime localtimestamp session_user`);

export const commandWords = toSet(commandList.flatMap(({ forms }) => forms).join(' '));

export function isKeyword(token: Token): boolean {
  const { value, kind } = token;
  if (kind !== 'word') return false;
  const isListed = commonKeywords.includes(value) || schemaKeywords.includes(value) || otherWords.has(value);
  return isListed || continuesSql(token) || sqlVerbs.has(value) || value.startsWith('current_');
}
