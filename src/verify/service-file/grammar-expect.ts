import { isScalar } from 'yaml';
import { list, mapping, withSpan } from '../../common/yaml/collections.ts';
import { expectedRow } from '../../common/yaml/expected-row.ts';
import { integer, type Read, text } from '../../common/yaml/rules.ts';
import { topicName } from './grammar-input.ts';
import { key } from './grammar-keys.ts';
import { routePattern } from './grammar-stub.ts';
import { expectationProblems } from './texts.ts';

const row: typeof expectedRow = {
  ...expectedRow,
  read: (node, reader) =>
    isScalar(node) ? reader.wrongType(node, expectationProblems.row) : expectedRow.read(node, reader),
};

export const expectation = mapping({
  topic: key(
    'The topic in which to count the events that the service produced. Input records are not counted.',
    topicName,
  ),
  stub: key('The stub whose calls are counted.', text),
  route: key('Counts only the calls with this method and path, such as "POST /orders/*".', routePattern),
  sql: key('A query to run in a read-only transaction.', text),
  database: key('The entry in "databases" to query. Required if there are several.', text),
  count: key(
    'The number of events in the topic, of calls to the stub, or of rows that the query must return.',
    integer(0, 1_000_000),
  ),
  rows: key(
    'The rows that the query must return, in order. Write values as PostgreSQL prints them, and NULL as ~.',
    withSpan(list(row)),
  ),
});

export type ParsedExpectation = Read<typeof expectation>;
