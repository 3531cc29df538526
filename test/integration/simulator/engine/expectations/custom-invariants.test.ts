import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import type { DatabaseServer } from '../../../../../src/servers/postgres/database.ts';
import type { Evidence } from '../../../../../src/simulator/invariants/invariant.ts';
import { wordings } from '../../../../../src/simulator/messages/wordings.ts';
import { storedWords } from '../../../../../src/simulator/stored/words/en.ts';
import { play } from '../../../../support/play.ts';
import { openServer } from '../../../../support/server.ts';

const scenario = (steps: string) => `id: own
title: own
teaches: own
databases: {d: {schema: "CREATE TABLE t (a int)"}}
actors: {A: {database: d}, B: {database: d}}
invariants:
  - {name: nothing, database: d, sql: SELECT a FROM t, message: there is a row}
steps:
${steps}
end: {violates: []}
`;

describe('a custom invariant', () => {
  let server: DatabaseServer;
  beforeAll(() => {
    server = openServer();
  });
  afterAll(() => server.close());

  it.each([
    ['SELECT 1', 'there is a row', 'there is a row (?column?=1)'],
    ['SELECT 2 + 2, 5 AS a', 'there is a row (4, a=5)', 'there is a row (?column?=4, a=5)'],
  ])('shows no ?column? for %s, except in stored output', async (sql, shown, stored) => {
    const { invariants } = await play(server, scenario('  - A: SELECT 1').replace('SELECT a FROM t', `"${sql}"`));
    const [{ code, args, shownArgs }] = invariants[0]!.evidence as [Evidence<'query-found-rows'>];
    expect([wordings.en, storedWords].map(({ evidence }) => evidence[code](args, shownArgs))).toEqual([shown, stored]);
  });

  const summaryOf = async (steps: string) => {
    const { trace, verdict, invariants } = await play(server, scenario(steps));
    const said = trace.flatMap((event) => {
      if (event.kind === 'step-skipped') return [`${event.why} ${event.subject}`];
      if (event.kind === 'expectation') return [`${event.subject}: ${event.found.join(', ')}`];
      return event.kind === 'query-answered' ? [`asked: ${event.rows.length}`] : [];
    });
    return [verdict, invariants.map((judged) => judged.verdict), said];
  };

  it.each([
    ['a check', '  - A: BEGIN\n  - A: INSERT INTO t VALUES (1)\n  - check: {violates: []}\n  - A: ROLLBACK'],
    ['an expectation', '  - A: BEGIN\n  - A: INSERT INTO t VALUES (1)\n    expect: {violates: []}\n  - A: ROLLBACK'],
  ])('is not queried by %s while a transaction is open, and the run says so', async (_, steps) => {
    expect(await summaryOf(steps)).toEqual([
      'inconclusive',
      ['holds'],
      ['transaction-open A', 'asked: 0', 'violates: -'],
    ]);
  });

  it('is not exercised if it cannot be queried at the end, even after an earlier query', async () => {
    expect(await summaryOf('  - check: {violates: []}\n  - A: BEGIN\n  - A: INSERT INTO t VALUES (1)')).toEqual([
      'inconclusive',
      ['not-exercised'],
      ['asked: 0', 'violates: -', 'transaction-open A'],
    ]);
  });

  it('is queried if no transaction is open', async () => {
    expect(await summaryOf('  - A: SELECT 1\n    expect: {violates: []}')).toEqual([
      'as-expected',
      ['holds'],
      ['asked: 0', 'violates: -', 'asked: 0', 'violates: -'],
    ]);
  });
});
