import { expect, test } from 'vitest';
import type { Statement, StatementWatcher } from '../../../../src/servers/wire/postgres-proxy/statements.ts';
import { StatementInjection } from '../../../../src/verify/kinds/statement/injection.ts';
import type { InjectionContext } from '../../../../src/verify/run/faults/injection.ts';

const statement = (kind: Statement['kind'], text: string): Statement => ({
  kind,
  text,
  verb: text.split(' ')[0]!,
  writesBefore: 0,
  parameters: [],
});
const insert = statement('write', 'INSERT INTO orders VALUES ($1)');
const failed = {};
const other = {};
const sent = [
  [insert, failed],
  [insert, other],
  [statement('read', 'SELECT id FROM orders'), failed],
  [statement('read', 'SELECT id FROM orders FOR UPDATE'), failed],
  [statement('write', 'DELETE FROM outbox'), failed],
  [insert, failed],
] as const;

test.each([
  ['read-only', 'lasts until its session is closed', ['25006', null, null, '25006', '25006', 'cut']],
  ['deadlock', 'hits a first write once', ['40P01', null, null, null, null, null]],
] as const)('a %s error %s', async (trouble, _title, expected) => {
  const watchers: StatementWatcher[] = [];
  const journal = { timeline: [], add() {}, markActive() {}, faultLog: { begin() {} } };
  const context = { harness: { servers: { watchers }, journal, first: {} }, onFired() {} };
  new StatementInjection(context as unknown as InjectionContext, {
    kind: 'statement',
    input: 0,
    shape: insert.text,
    trouble,
  });
  const answers = await Promise.all(
    sent.map(([sentStatement, session]) => watchers[0]!.statement(sentStatement, session)),
  );
  expect(answers.map((answer) => (answer && answer !== 'cut' ? answer.code : answer))).toEqual(expected);
});
