import type { Reader } from '../../common/yaml/reader.ts';
import { codeTokens } from '../../servers/postgres/sql/code.ts';
import { startsWith } from '../../servers/postgres/sql/phrases.ts';
import type { ParsedExpectation } from './grammar-expect.ts';
import type { DatabaseLinker } from './link-databases.ts';
import { parseRoute } from './link-stub.ts';
import type { Expectation } from './service.ts';
import { expectationProblems, expected } from './texts.ts';

interface ExpectationScope {
  readonly reader: Reader;
  readonly databases: DatabaseLinker;
  readonly hasPostgres: boolean;
  readonly stubs: readonly string[];
}

/** Returns undefined after reporting an error. */
export function linkExpectation(parsed: ParsedExpectation, scope: ExpectationScope): Expectation | undefined {
  const { topic, stub, route, sql, database, count, rows, span } = parsed;
  const { reader, databases, hasPostgres } = scope;
  // A key with an error looks like a missing key.
  if (reader.hasErrorIn(span)) return undefined;
  const line = reader.lineOf(parsed);
  if ([topic, stub, sql].filter(Boolean).length !== 1)
    return reader.wrongValue(span, expected.oneOf(['topic', 'stub', 'sql']));
  if (stub || route) return linkCallCount(parsed, scope);
  if (topic) {
    const queryOnlyKey = rows ?? database;
    if (queryOnlyKey || !count) return reader.wrongValue(queryOnlyKey?.span ?? span, expectationProblems.eventCount);
    return { kind: 'events', line, topic: topic.value, count: count.value };
  }
  if (!sql) return undefined;
  if (!hasPostgres) return reader.wrongValue(sql.span, expectationProblems.noPostgres);
  if (
    !startsWith(
      codeTokens(sql.value).filter(({ text }) => text !== '('),
      'select|with|values|table',
    )
  )
    return reader.wrongValue(sql.span, expectationProblems.query);
  const template = /\$\{(?:saved|env)\.[^}]*\}/.exec(reader.text.slice(span.start, span.end));
  if (template) {
    const start = span.start + template.index;
    return reader.wrongValue({ start, end: start + template[0].length }, expectationProblems.noTemplate);
  }
  const rowCount = count?.value ?? rows?.value.length;
  if (rowCount === undefined || (count && rows)) return reader.wrongValue(span, expected.oneOf(['rows', 'count']));
  const name = databases.resolveForCommand(database);
  if (name === null) return reader.wrongValue(database?.span ?? span, expectationProblems.database(databases.names));
  const expectedRows = rows?.value.map((row) =>
    row.map((cell) => ('name' in cell ? { column: cell.name.value, value: cell.value.sql } : { value: cell.sql })),
  );
  return { kind: 'query', line, sql: sql.value, database: name ?? null, count: rowCount, rows: expectedRows ?? null };
}

function linkCallCount(parsed: ParsedExpectation, { reader, stubs }: ExpectationScope): Expectation | undefined {
  const { stub, route, count, rows, database, span } = parsed;
  const queryOnlyKey = rows ?? database;
  if (!stub || !count || queryOnlyKey)
    return reader.wrongValue(queryOnlyKey?.span ?? span, expectationProblems.callCount);
  if (reader.isBroken(stub.value)) return undefined;
  if (!stubs.includes(stub.value)) return reader.wrongValue(stub.span, expectationProblems.stub(stubs));
  const line = reader.lineOf(parsed);
  return { kind: 'calls', line, stub: stub.value, route: route ? parseRoute(route.value) : null, count: count.value };
}
