import { describe, expect, it } from 'vitest';
import type { Call, Table } from '../../../../src/verify/model/state.ts';
import { call, commit, event, state, table, trainChecker, uuid } from './states.ts';

describe('a consumer that dead-letters a payment', () => {
  const anna = { id: 'e1', type: 'charge', account: 'anna' };
  const boris = { id: 'e2', type: 'charge', account: 'boris' };
  const annaAgain = { id: 'e2', type: 'charge', account: 'anna' };
  const payments = (...records: (typeof anna)[]) =>
    table('payments: event_id key, account, amount int4', ...records.map(({ id, account }) => [id, account, 30]));
  const dead = (value: object | string) => event('in.dlq', null, value);

  it.each([
    ['only its own work is missing', boris, [payments(boris), dead(anna)], 'parked in.dlq'],
    ['both records are dead letters', boris, [payments(), dead(anna), dead(boris)], 'parked in.dlq'],
    ['one dead letter holds the batch', boris, [payments(), dead([anna, boris])], 'parked in.dlq'],
    ['a dead letter cannot be read', boris, [payments(), dead(anna), dead('in/0/1')], 'parked in.dlq'],
    ['the other record may depend on it', annaAgain, [payments(), dead(anna)], 'parked in.dlq'],
    ['an unrelated record is gone', boris, [payments(), dead(anna)], 'lost'],
    ['its work is done, and a related record is gone', annaAgain, [payments(anna), dead(anna)], 'lost'],
  ])('%s', (_title, second, found, diagnosis) => {
    const given = [anna, second].map((record) => JSON.stringify(record));
    expect(trainChecker(() => state(payments(anna, second)), { given }).name(state(...found))).toBe(diagnosis);
  });

  it.each([
    ['the record that the fault hit', dead(anna), 'parked'],
    ['a later record that needed it', dead(annaAgain), 'lost'],
  ])('both related payments are missing, and the dead letter is %s', (_title, deadLetter, diagnosis) => {
    const runs = [1, 2].map(() => [state(payments()), state(payments(anna)), state(payments(anna, annaAgain))]);
    const given = [anna, annaAgain].map((record) => JSON.stringify(record));
    const { checker, expected } = trainChecker(() => runs[0]![2]!, { runs, given });
    const found = state(payments(), deadLetter);
    expect(checker.diagnose({ before: runs[0]![0]!, expected, found }).name).toBe(diagnosis);
  });
});

describe.each([
  ['derived', (page: number) => `d1-page-${page}`],
  ['generated', (page: number, run: number) => uuid(10 * run + page)],
])('a document that is split into tasks with %s ids', (_kind, taskId) => {
  const task = (page: number, run: number) => ({ id: taskId(page, run), document: 'd1', page });
  const printed = (run: number, status: string, pages: number[], deadPages: number[] = []) =>
    state(
      table('documents: id key, status', ['d1', status]),
      table('pages: task_id key, document, page int4', ...pages.map((page) => [taskId(page, run), 'd1', page])),
      ...[2, 3].map((page) => event('tasks', 'd1', task(page, run))),
      ...deadPages.map((page) => event('tasks.dlq', 'd1', task(page, run))),
    );
  const { name } = trainChecker((run) => printed(run, 'printed', [2, 3]), {
    given: ['{"id":"d1"}'],
    readTopics: ['in', 'tasks'],
  });

  it.each([
    ['a dead letter of a finished task', printed(3, 'printed', [2, 3], [2]), 'parked tasks.dlq'],
    ['a dead letter of the missing task', printed(3, 'aborted', [2], [3]), 'parked tasks.dlq'],
    ['a dead letter that aborts the other task', printed(3, 'aborted', [], [2]), 'parked tasks.dlq'],
    ['a dead letter of a finished task, and a missing task', printed(3, 'aborted', [2], [2]), 'lost'],
  ])('%s', (_title, found, diagnosis) => {
    expect(name(found)).toBe(diagnosis);
  });
});

it('an outbox row may wait behind one that the relay gave up on', () => {
  const outbox = (...statuses: string[]) =>
    table(
      'outbox: id serial key, payload jsonb, status',
      ...statuses.map((status, index) => [index + 1, { orderId: `o${index + 1}` }, status]),
    );
  const orders = table('orders: id key', ['o1'], ['o2']);
  const placed = ['o1', 'o2'].map((orderId) => event('out', null, { orderId }));
  const { name } = trainChecker(() => state(orders, outbox('sent', 'sent'), ...placed), {
    given: ['{"orderId":"o1"}', '{"orderId":"o2"}'],
    polled: ['outbox'],
  });

  expect(name(state(orders, outbox('failed', 'new')))).toBe('parked outbox');
});

describe('a worker that marks a job in a business table as failed', () => {
  const exports = (...statuses: string[]) =>
    table(
      'exports: id key, format, status, file',
      ...statuses.map((status, index) => [`x${index + 1}`, 'csv', status, status === 'done' ? 'out.csv' : null]),
    );
  const credits = (left: number) => table('credits: id key, remaining int4', ['team', left]);
  const upload = call('POST /files', { name: 'out.csv' });
  const worker = (status: string) => table('workers: name key, status', ['w1', status]);
  const workerCommits = [commit([worker('idle')], [worker('busy')]), commit([worker('busy')], [worker('idle')])];
  const train = (steps: Table[][], calls: Call[], polled = ['exports']) =>
    trainChecker(() => state(...steps.at(-1)!, worker('idle'), ...calls), {
      start: state(...steps[0]!, worker('idle')),
      given: ['{"id":"x1","format":"csv"}', '{"id":"x2","format":"csv"}'],
      commits: [...steps.slice(1).map((tables, index) => commit(steps[index]!, tables)), ...workerCommits],
      polled,
    });
  const alone = [[exports()], [exports('queued')], [exports('running')], [exports('done')]];
  const two = [[exports()], [exports('queued', 'queued')], [exports('done', 'done')]];
  const paid = alone.map((tables, index) => [...tables, credits(index < 3 ? 10 : 7)]);

  it.each([
    ['has parked it', train(alone, []), [exports('failed')], 'parked exports'],
    ['has parked it before its call', train(alone, [upload]), [exports('failed')], 'parked exports'],
    ['has parked it before its debit', train(paid, []), [exports('failed'), credits(10)], 'parked exports'],
    ['is wrong after its call', train(alone, [upload]), [exports('failed'), upload], 'lost'],
    ['is wrong after its debit', train(paid, []), [exports('failed'), credits(7)], 'lost'],
    ['is wrong if nothing polls the table', train(alone, [], []), [exports('failed')], 'lost'],
    ['does not excuse another job', train(two, []), [exports('failed', 'queued')], 'lost'],
    ['differs from one that stays claimed', train(alone, []), [exports('running')], 'lost'],
  ])('%s', (_title, { name }, found, diagnosis) => {
    expect(name(state(...found, worker('idle')))).toBe(diagnosis);
  });
});
