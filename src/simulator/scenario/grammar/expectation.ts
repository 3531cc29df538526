import { isMap } from 'yaml';
import { limits } from '../../../common/base/limits.ts';
import type { Span } from '../../../common/model/diagnostic.ts';
import { enumValueCode } from '../../../common/model/expected.ts';
import { OUTCOMES } from '../../../common/model/names.ts';
import {
  entries,
  list,
  listOr,
  mapping,
  oneOrMore,
  optional,
  required,
  scalarOr,
  shorthand,
  withSpan,
} from '../../../common/yaml/collections.ts';
import { expectedRow } from '../../../common/yaml/expected-row.ts';
import { spanOf } from '../../../common/yaml/reader.ts';
import {
  described,
  integer,
  oneOf,
  type Read,
  type Rule,
  sqlValue,
  text,
  textMatching,
} from '../../../common/yaml/rules.ts';
import { byTopic } from './by-topic.ts';
import { brokerId, databaseName, name, numberOrNone, offset, partition, partitionKey, topicName } from './names.ts';

const seedValue: Rule<{ readonly sql: string | null; readonly span: Span }> = {
  ...sqlValue,
  read: (node, reader) => {
    const parsed = sqlValue.read(node, reader);
    return parsed && { ...parsed, span: spanOf(node) };
  },
};

/** A seed row: a list of values, or a mapping from columns to values. */
export const row = listOr(list(seedValue), entries(text, seedValue));

export const expectedRecord = mapping({
  event: optional(sqlValue),
  topic: optional(text),
  partition: optional(text),
  offset: optional(text),
  key: optional(sqlValue),
  value: optional(sqlValue),
  timestamp: optional(text),
  marker: optional(
    described('A transaction marker in place of a record: commit or abort.', oneOf(enumValueCode, ['commit', 'abort'])),
  ),
  transaction: optional(
    described(
      "The state of the record's Kafka transaction: open, committed, aborted, or none.",
      oneOf(enumValueCode, ['open', 'committed', 'aborted', 'none']),
    ),
  ),
});

/** An expected record: its event id, or some of its fields. */
export const record = scalarOr(sqlValue, expectedRecord);

/** `group: {topic: {partition: number}}`. An error at any level shows the whole form, as a level may be missing. */
const numbersByPartition = entries(
  name,
  entries(topicName, entries(partitionKey, numberOrNone, 'numbers-of-partitions'), 'numbers-of-partitions'),
  'numbers-of-partitions',
);

const offsetsByPartition = entries(
  topicName,
  entries(partitionKey, offset, 'offsets-of-partitions'),
  'offsets-of-partitions',
);

const partitions = byTopic(list(partition));

const replicas = mapping({
  leader: optional(
    described(
      'The broker that leads the partition, or "-" if it is offline.',
      textMatching(/^([1-9]\d?|-)$/, 'broker-or-none'),
    ),
  ),
  'in-sync': optional(described('All brokers in the in-sync set, in any order.', list(brokerId))),
  'log-end': optional(
    described(
      'The log end offset of each listed broker: {1: 3, 2: 0}.',
      entries(textMatching(/^[1-9]\d?$/, brokerId.expects), offset),
    ),
  ),
});

const invariantList = list(text);
const invariantListsByVariant = entries(name, invariantList);

/** A list of invariants, or one list per variant. */
export const violates: Rule<{
  readonly span: Span;
  readonly forAllVariants: Read<typeof invariantList> | undefined;
  readonly byVariant: Read<typeof invariantListsByVariant>;
}> = {
  expects: 'violates',
  schema: { oneOf: [invariantList.schema, invariantListsByVariant.schema] },
  read: (node, reader) => {
    const span = spanOf(node);
    if (!isMap(node)) {
      const forAllVariants = invariantList.read(node, reader);
      return forAllVariants && { span, forAllVariants, byVariant: [] };
    }
    const byVariant = invariantListsByVariant.read(node, reader);
    return byVariant && { span, forAllVariants: undefined, byVariant };
  },
};

const stateFields = {
  tables: optional(entries(textMatching(/^[^.]+(?:\.[^.]+){1,2}$/, 'database-table'), list(expectedRow))),
  offsets: optional(numbersByPartition),
  lag: optional(numbersByPartition),
  log: optional(
    entries(topicName, entries(partitionKey, list(record), 'records-of-partitions'), 'records-of-partitions'),
  ),
  assignment: optional(entries(name, entries(name, partitions, 'partitions-of-members'), 'partitions-of-members')),
  paused: optional(described('All partitions that a consumer has paused: {C1: [0]}.', entries(name, partitions))),
  transactions: optional(
    described(
      "The coordinator's state of each transactional.id: none, ready, open, committed or aborted.",
      entries(text, oneOf(enumValueCode, ['none', 'ready', 'open', 'committed', 'aborted'])),
    ),
  ),
  'last-stable-offset': optional(
    described('The offset below which read_committed consumers can read: {orders: {0: 2}}.', offsetsByPartition),
  ),
  'high-watermark': optional(
    described('The offset below which all in-sync replicas have the records: {orders: {0: 2}}.', offsetsByPartition),
  ),
  replicas: optional(
    described(
      'The replicas of a partition: {orders: {0: {leader: 1, in-sync: [1, 2]}}}.',
      entries(topicName, entries(partitionKey, replicas)),
    ),
  ),
  lsn: optional(entries(databaseName, textMatching(/^[0-9A-F]{1,8}\/[0-9A-F]{1,8}$/, 'lsn'))),
  ledger: optional(withSpan(list(list(sqlValue)))),
  violates: optional(violates),
};

/** The value of `check` and `end`. */
export const stateExpectation = mapping(stateFields, 'state');

const status = described(
  'The status that the client receives: a code such as 201, a class such as 2xx, or none.',
  textMatching(/^(?:[2-5](?:\d\d|xx)|none)$/, 'response-status'),
);
const body = described('Some fields of the response body, with their values.', entries(text, sqlValue));

/** The value of `expect`. */
export const stepExpectation = mapping(
  {
    outcome: optional(oneOf('outcome', OUTCOMES)),
    response: optional(
      described(
        "What an endpoint's client receives: a status, or a status and a body.",
        withSpan(shorthand('status', mapping({ status: required(status), body: optional(body) }))),
      ),
    ),
    rows: optional(withSpan(list(expectedRow))),
    count: optional(integer(0, limits.engine.rowsPerAnswer)),
    tag: optional(text),
    error: optional(withSpan(oneOrMore(text))),
    constraint: optional(text),
    blocked: optional(withSpan(oneOrMore(text))),
    resumed: optional(withSpan(listOr(list(text), entries(name, integer(0, limits.engine.rowsPerAnswer))))),
    records: optional(withSpan(list(record))),
    client: optional(oneOf('client-view', ['ok', 'error', 'no-reply', 'crashed', 'not-sent', 'waiting'])),
    server: optional(oneOf('server-view', ['done', 'nothing', 'refused', 'pending', 'blocked'])),
    ...stateFields,
  },
  'state',
);
