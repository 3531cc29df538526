import { isScalar, isSeq } from 'yaml';
import { limits } from '../../base/limits.js';
import type { Span } from '../../model/diagnostic.js';
import { OUTCOMES } from '../../model/names.js';
import { entries, list, listOr, located, mapping, oneOrMore, optional, scalarOr } from '../yaml/collections.js';
import { spanOf } from '../yaml/reader.js';
import { integer, matching, oneOf, type Read, type Rule, sqlValue, text } from '../yaml/rules.js';
import { databaseName, name, numberOrNone, partition, partitionKey, topicName } from './names.js';

const seedValue: Rule<{ readonly sql: string | null; readonly span: Span }> = {
  ...sqlValue,
  read: (node, reader) => {
    const read = sqlValue.read(node, reader);
    return read && { ...read, span: spanOf(node) };
  },
};

/** A seed row: a list of values, or a mapping from columns to values. */
export const row = listOr(list(seedValue), entries(text, seedValue));

/** An expected column value, which must be written as PostgreSQL prints it. */
const printedValue: typeof sqlValue = {
  ...sqlValue,
  read: (node, reader) => {
    const read = sqlValue.read(node, reader);
    const right = read?.sql != null && isScalar(node) && node.type === 'PLAIN' ? postgresSpellingOf(read.sql) : null;
    if (read?.sql != null && right !== null)
      reader.report('postgres-spelling', spanOf(node), { found: read.sql, right });
    return read;
  },
};

/** PostgreSQL's spelling of a YAML boolean or timestamp; null for any other value. */
function postgresSpellingOf(value: string): string | null {
  if (/^true$/i.test(value)) return 't';
  if (/^false$/i.test(value)) return 'f';
  const [, day, time] = /^(\d{4}-\d\d-\d\d)T(\d\d:\d\d:\d\d(?:\.\d{1,6})?)Z$/.exec(value) ?? [];
  return day === undefined || time === undefined ? null : `"${day} ${time.replace(/\.0+$/, '')}+00"`;
}

const expectedRow = listOr(list(printedValue), entries(text, printedValue));

/** An expected record: its event id, or some of its fields. */
export const record = scalarOr(
  sqlValue,
  mapping({
    event: optional(sqlValue),
    topic: optional(text),
    partition: optional(text),
    offset: optional(text),
    key: optional(sqlValue),
    value: optional(sqlValue),
    timestamp: optional(text),
  }),
);

/** `group: {topic: {partition: number}}`. An error at any level shows the whole form, as a level may be missing. */
const numbersByPartition = entries(
  name,
  entries(topicName, entries(partitionKey, numberOrNone, 'numbers-of-partitions'), 'numbers-of-partitions'),
  'numbers-of-partitions',
);

const violated = list(text);
const violatedByVariant = entries(name, violated);

/** A list of invariants, or one list per variant. */
export const violates: Rule<{
  readonly span: Span;
  readonly forAllVariants: Read<typeof violated> | undefined;
  readonly byVariant: Read<typeof violatedByVariant>;
}> = {
  expects: 'violates',
  schema: { oneOf: [violated.schema, violatedByVariant.schema] },
  read: (node, reader) => {
    const span = spanOf(node);
    if (isSeq(node)) {
      const forAllVariants = violated.read(node, reader);
      return forAllVariants && { span, forAllVariants, byVariant: [] };
    }
    const byVariant = violatedByVariant.read(node, reader);
    return byVariant && { span, forAllVariants: undefined, byVariant };
  },
};

const stateFields = {
  tables: optional(entries(matching(/^[^.]+\.[^.]+$/, 'database-table'), list(expectedRow))),
  offsets: optional(numbersByPartition),
  lag: optional(numbersByPartition),
  log: optional(
    entries(topicName, entries(partitionKey, list(record), 'records-of-partitions'), 'records-of-partitions'),
  ),
  assignment: optional(entries(name, entries(name, list(partition), 'partitions-of-members'), 'partitions-of-members')),
  lsn: optional(entries(databaseName, matching(/^[0-9A-F]{1,8}\/[0-9A-F]{1,8}$/, 'lsn'))),
  ledger: optional(located(list(list(sqlValue)))),
  violates: optional(violates),
};

/** The value of `check` and `end`. */
export const stateExpectation = mapping(stateFields);

/** The value of `expect`. */
export const stepExpectation = mapping({
  outcome: optional(oneOf('outcome', OUTCOMES)),
  rows: optional(located(list(expectedRow))),
  count: optional(integer(0, limits.engine.rowsPerAnswer)),
  tag: optional(text),
  error: optional(located(oneOrMore(text))),
  constraint: optional(text),
  blocked: optional(located(oneOrMore(text))),
  resumed: optional(located(listOr(list(text), entries(name, integer(0, limits.engine.rowsPerAnswer))))),
  records: optional(located(list(record))),
  client: optional(oneOf('client-view', ['ok', 'error', 'no-reply', 'crashed', 'not-sent', 'waiting'])),
  server: optional(oneOf('server-view', ['done', 'nothing', 'refused', 'pending', 'blocked'])),
  ...stateFields,
});
