// Calls and rows that a correct service adds after a fault: at a restart, or to undo its own work.

import { describe, expect, test } from 'vitest';
import { call, commit, state, table, trainChecker, uuid } from './states.ts';

const given = ['{"id":"t1","user":"anna"}'];
const charge = call('POST /charges', { order: 't1' });

describe('a call that the service makes at every start', () => {
  const register = call('POST /register', { name: 'billing' });
  const { lines, name } = trainChecker(() => state(register, charge), { given, start: state(register) });

  test('may be repeated', () => {
    expect(lines(state(register, charge, register))).toEqual([]);
  });

  test('does not hide a duplicate', () => {
    expect(name(state(register, charge, register, charge))).toBe('duplicated');
  });

  test('does not turn a loss into a duplicate', () => {
    expect(name(state(register, register))).toBe('lost');
  });
});

describe('a remote resource', () => {
  const put = (id: number) => call(`PUT /reviews/${uuid(id)}`, { task: 't1' });
  const remove = (id: number) => call(`DELETE /reviews/${uuid(id)}`);
  const { lines, name } = trainChecker((run) => state(put(run)), { given });

  test.each([
    ['created and deleted', [put(7), remove(7), put(8)]],
    ['deleted although it was never created', [remove(7), put(8)]],
    ['deleted twice', [put(7), remove(7), remove(7), put(8)]],
  ])('is untouched if it is %s', (_, calls) => {
    expect(lines(state(...calls))).toEqual([]);
  });

  test('that is never deleted is a duplicate', () => {
    expect(name(state(put(6), put(7), remove(7), put(8)))).toBe('duplicated');
  });

  test('that is deleted and not created again is lost', () => {
    expect(name(state(put(7), remove(7)))).toBe('lost');
  });
});

test.each([
  ['extra calls before it are ignored', ['new', 'failed', 'new', 'paid'], false],
  ['a missing call before it is ignored', ['paid'], false],
  ['a stale last call is a difference', ['new', 'paid', 'new'], true],
])('only the last PUT to a URL is compared: %s', (_, statuses, differs) => {
  const put = (status: string) => call('PUT /orders/t1', { status });
  const { lines } = trainChecker(() => state(put('new'), put('paid')), { given });
  expect(lines(state(...statuses.map(put))).length > 0).toBe(differs);
});

describe('a writing call of a kind that the baseline never makes', () => {
  const alert = call('POST /alerts', { order: 't1' });
  const train = (options = {}) => trainChecker(() => state(charge), { given, ...options });

  test('is a question, which `ignore` and `compare` answer', () => {
    const entry = 'bank POST /alerts';
    const [asked, ignored, compared] = [{}, { ignore: [entry] }, { compare: [entry] }].map((options) =>
      train(options).lines(state(alert, charge)),
    );
    expect([asked, ignored, compared?.map((line) => line.startsWith('?'))]).toEqual([[`? ${entry}`], [], [false]]);
  });

  test('does not hide a duplicate', () => {
    expect(train().name(state(charge, alert, charge))).toBe('duplicated');
  });
});

describe('an extra row', () => {
  const sagas = (...statuses: string[]) =>
    table('sagas: id uuid key, task, status', ...statuses.map((status, index) => [uuid(index), 't1', status]));
  const commits = [commit([sagas()], [sagas('running')]), commit([sagas('running')], [sagas('completed')])];
  const { lines, name } = trainChecker(() => state(sagas('completed')), { given, commits });

  test('with a status that the baseline never reaches is a question', () => {
    expect(lines(state(sagas('completed', 'compensated')))).toEqual(['? sagas.status=compensated']);
  });

  test.each(['running', 'completed'])('that is %s is a duplicate', (status) => {
    expect(name(state(sagas('completed', status)))).toBe('duplicated');
  });

  test('is the only one that such a status excuses', () => {
    expect(name(state(sagas('compensated')))).toBe('different');
  });
});

test('a table that refers to the rows of an input is not offered for `ignore`', () => {
  const tables = (reference: string) =>
    state(table('users: id serial key, name', [1, 'anna']), table(`history: user_id int8${reference}`, [1]));
  const lacksInputData = (reference: string) => {
    const { checker, expected } = trainChecker(() => tables(reference), { given });
    const sink = { kind: 'table', name: 'history' } as const;
    return checker.lacksInputData([{ sink, kind: 'missing', item: [], count: { found: 0, expected: 1 } }], [expected]);
  };
  expect([lacksInputData(''), lacksInputData(' ->users.id')]).toEqual([true, false]);
});
