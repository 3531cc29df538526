import { afterAll, expect, test } from 'vitest';
import { acceptingInvalidSql } from '../../../../../src/simulator/engine/run.ts';
import { renderSnapshot } from '../../../../../src/simulator/stored/snapshot/snapshot.ts';
import { createCase } from '../../../../../src/simulator/suite/cases.ts';
import { executeCase } from '../../../../../src/simulator/suite/execute-case.ts';
import { eventsOf } from '../../../../../src/simulator/trace/steps.ts';
import { loadValidScenario, play } from '../../../../support/play.ts';
import { openServer } from '../../../../support/server.ts';

const server = openServer();
afterAll(() => server.close());

/** The code starts at line 19, and the `run` step is at line 11. */
const withCode = (code: string, { step = '', process = '', schema = '', record = 'n: 1' } = {}) => `id: typo
databases:
  d:
    schema: |
      CREATE TABLE t (n int); ${schema}
topics: { in: { partitions: 1 } }
groups: { g: { topic: in, reset: earliest } }
invariants: [drained]
steps:
  - shop: { produce: { topic: in, value: { event_id: e1, ${record} } } }
  - { run: p, ${step} }
processes:
  p:
    program: handler
    database: d
    group: g
    ${process}
    code: |
      ${[...code.split('; '), 'commit offset', 'on any error', 'commit offset'].join('\n      ')}
events: { good: { topic: in, value: { event_id: e2, n: 2 } } }`;

const trigger = `CREATE FUNCTION f() RETURNS trigger LANGUAGE plpgsql AS 'BEGIN DELETE FROM nope; RETURN NEW; END'; CREATE TRIGGER f BEFORE INSERT ON t FOR EACH ROW EXECUTE FUNCTION f();`;

test.each([
  ['an unknown table', withCode('SELECT 1; UPDATE nope SET n = 1'), ['20 42P01']],
  ['an unknown column on a later line', withCode('SELECT n; FROM t; WHERE m = :n'), ['21 42703']],
  ['an unknown function', withCode('SELECT nope()'), ['19 42883']],
  ['a syntax error', withCode('SELECT 1 1'), ['19 42601']],
  ['a misspelled field', withCode('SELECT :amuont'), ['19 42601']],
  ['a trigger', withCode('INSERT INTO t VALUES (:n)', { schema: trigger }), ['19 42P01']],
  ['an error handler', withCode('SELECT 1/0; on bad data; SELECT nope'), ['21 42703']],
  ['the drain', withCode('SELECT nope', { step: 'fault: { fetch: crash-before }' }), ['19 42703']],
  ['another declared error', withCode('SELECT nope', { process: 'expected-errors: 42P01' }), ['19 42703']],
  ['a declaration on the process', withCode('SELECT nope', { process: 'expected-errors: 42703' }), []],
  ['a declaration on the step', withCode('SELECT nope', { step: 'expect: { error: 42703 }' }), []],
  ['an injected error', withCode('SELECT 1', { step: 'fault: { sql: { error: 42P01 } }' }), []],
  [
    'an error from RAISE',
    withCode('INSERT INTO t VALUES (:n)', {
      schema: trigger.replace('DELETE FROM nope', 'RAISE insufficient_privilege'),
    }),
    [],
  ],
  ['bad data', withCode('INSERT INTO t VALUES (:n)', { record: 'n: many' }), []],
  ['a record without a field that others have', withCode('INSERT INTO t VALUES (:n)', { record: 'm: 1' }), []],
])('invalid SQL: %s', async (_, text, failures) => {
  const { trace, verdict } = await play(server, text);
  const unmet = eventsOf(trace, 'expectation').filter(({ met }) => !met);
  expect({ failures: unmet.map(({ line, found }) => `${line} ${found}`), verdict }).toEqual({
    failures,
    verdict: failures.length > 0 ? 'not-as-expected' : 'as-expected',
  });
});

test('a test with invalid SQL passes only if it matches its snapshot, and never writes one', async () => {
  const text = withCode('SELECT nope');
  const suiteCase = createCase(loadValidScenario(text), null);
  const accepted = renderSnapshot(suiteCase, [acceptingInvalidSql(await play(server, text))]);
  const runWith = async (stored: string | null) => {
    const snapshotFile = { name: '', read: () => (stored === null ? null : { text: stored }), write: async () => null };
    const options = { render: renderSnapshot, snapshotFile, policy: 'update', repeat: 1 } as const;
    const { runs, snapshot, acceptedFailures = [] } = await executeCase(suiteCase, server, options);
    return `${runs[0]?.verdict}, ${snapshot.kind}, warnings: ${acceptedFailures.length}`;
  };
  expect({ same: await runWith(accepted), other: await runWith('other'), none: await runWith(null) }).toEqual({
    same: 'as-expected, matched, warnings: 1',
    other: 'not-as-expected, differs, warnings: 0',
    none: 'not-as-expected, none, warnings: 0',
  });
});
