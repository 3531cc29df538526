import { isScalar } from 'yaml';
import { entries, list, listOr } from './collections.ts';
import { spanOf } from './reader.ts';
import { sqlValue, text } from './rules.ts';

/** An expected column value, which must be written as PostgreSQL prints it. */
const printedValue: typeof sqlValue = {
  ...sqlValue,
  read: (node, reader) => {
    const read = sqlValue.read(node, reader);
    const isUnquoted = isScalar(node) && node.type === 'PLAIN';
    if (read?.sql == null || !isUnquoted) return read;
    const spelling = toPostgresSpelling(read.sql);
    if (spelling !== null) reader.report('postgres-spelling', spanOf(node), { found: read.sql, right: spelling });
    return read;
  },
};

/** PostgreSQL's spelling of a YAML boolean or timestamp; null for any other value. */
function toPostgresSpelling(value: string): string | null {
  if (/^true$/i.test(value)) return 't';
  if (/^false$/i.test(value)) return 'f';
  const [, day, time] = /^(\d{4}-\d\d-\d\d)T(\d\d:\d\d:\d\d(?:\.\d{1,6})?)Z$/.exec(value) ?? [];
  return day === undefined || time === undefined ? null : `"${day} ${time.replace(/\.0+$/, '')}+00"`;
}

/** A list of all values, or a mapping of selected columns. */
export const expectedRow = listOr(list(printedValue), entries(text, printedValue));
