import { describe, expect, test } from 'vitest';
import { countEffects, findInputChanges } from '../../../../src/verify/baseline/input-changes.ts';
import { rowEntry } from '../../../../src/verify/compare/entries.ts';
import { leftoverQuestions } from '../../../../src/verify/compare/roles/leftovers.ts';
import type { State } from '../../../../src/verify/model/state.ts';
import { commit, event, type Options, stamp, state, table, trainChecker, uuid } from './states.ts';

const order = { customer: 'anna', amount: 30 };
const given = [JSON.stringify(order)];
const orders = (status: string) =>
  table('orders: id uuid key, customer, amount int4, status', [uuid(1), 'anna', 30, status]);

describe('a row that is written when a job is claimed', () => {
  function train(column: string, value: string, options: Options = {}) {
    const jobs = (status: string) => table('jobs: id uuid key, args jsonb, status', [uuid(2), order, status]);
    const history = (count: number) =>
      table(
        `history: id serial key, task, ${column}`,
        ...Array.from({ length: count }, (_, at) => [at + 1, 'charge', value]),
      );
    const steps = [
      [],
      [history(0), jobs('new'), orders('new')],
      [history(1), jobs('taken'), orders('new')],
      [history(1), jobs('done'), orders('paid')],
    ];
    const commits = steps.slice(1).map((tables, at) => commit(steps[at]!, tables));
    const end = (count: number, status = 'paid') => state(history(count), jobs('done'), orders(status));
    return { ...trainChecker(() => end(1), { given, commits, polled: ['jobs'], ...options }), end };
  }

  test.each([
    ['refers only to the job', 'job uuid', uuid(2), '? history'],
    ['refers to a business row by a generated id', 'subject uuid', uuid(1), 'history copy'],
    ['refers to a business row by a foreign key', 'subject uuid ->orders.id', uuid(1), 'history copy'],
    ['has data from the input', 'who', 'anna', 'history copy'],
  ])('and %s', (_, column, value, line) => {
    const { lines, end } = train(column, value);
    expect(lines(end(2))).toEqual([line]);
  });

  test('hides no other difference, and follows the answer of the user', () => {
    const { lines, end } = train('job uuid', uuid(2));
    const answered = (list: string) => train('job uuid', uuid(2), { [list]: ['history'] }).lines(end(2));
    expect([lines(end(2, 'new')), answered('ignore'), answered('compare')]).toEqual([
      ['orders status new, not paid'],
      [],
      ['history copy'],
    ]);
  });

  test('may be summed up later', () => {
    const { lines, end } = train('job uuid', uuid(2));
    const withRow = (declaration: string) => lines(state(...end(1).tables, table(declaration, ['charge', 2])));
    expect([withRow('totals: task, n int8'), withRow('totals: task, order_id int8')]).toEqual([
      ['? totals'],
      ['totals extra'],
    ]);
  });

  test.each([
    ['the generated id of an order', 'refunds: task, job uuid', uuid(1)],
    ['a text that names a customer', 'refunds: task, job', 'fee for anna'],
    ['a numeric id that is not its own', 'refunds: task, id int8', 7],
  ])('is not summed up by a row with its task name and %s', (_, declaration, value) => {
    const { lines, end } = train('job uuid', uuid(2));
    expect(lines(state(...end(1).tables, table(declaration, ['charge', value])))).toEqual(['refunds extra']);
  });

  test('is summed up by a row that shares a name with it, but not by one that shares a number', () => {
    const isSummary = (column: string, value: string) => {
      const { attemptLogs } = train(column, value).checker.roles.evidence;
      const totals = table(`totals: id serial key, ${column}, n int8`, [1, value, 2]);
      return attemptLogs.hasLateRow(rowEntry(totals, totals.rows[0]!));
    };
    expect({
      name: isSummary('queue', 'slow'),
      nameWithDigit: isSummary('queue', 'slow_v2'),
      number: isSummary('priority int4', '5'),
      flag: isSummary('urgent bool', 'f'),
      time: isSummary('created timestamptz', stamp(0)),
    }).toEqual({ name: true, nameWithDigit: true, number: false, flag: false, time: false });
  });

  test('is listed after the business tables', () => {
    const {
      checker: { roles },
      before,
      expected,
    } = train('job uuid', uuid(2));
    const [changes] = findInputChanges([{ state: before }, { state: expected }], roles);
    expect(countEffects(changes!, roles).rows.map((row) => row.table)).toEqual(['orders', 'history', 'jobs']);
  });
});

describe('a leftover row that the baseline deletes', () => {
  const sent = event('out', 'anna', order);
  function ask(
    declaration: string,
    row: (string | number | object)[],
    changes: Partial<State> = {},
    options: Options = {},
  ) {
    const full = table(declaration, row);
    const empty = table(declaration);
    const commits = [commit([], [orders('paid'), full]), commit([full], [empty])];
    const end = { ...state(orders('paid'), empty, sent), deleted: [{ table: full.name, row: full.rows[0]! }] };
    const { checker, expected } = trainChecker(() => end, { given, commits, ...options });
    const found = { ...state(orders('paid'), full, sent), ...changes };
    return leftoverQuestions(checker.roles, { expected, differences: checker.compare(expected, found) }, found).map(
      ({ entry }) => entry,
    );
  }

  test('is a question only if it is scratch and its work is done', () => {
    const step = ['steps: id uuid key, name', [uuid(2), 'charge']] as [string, string[]];
    const outbox = 'pending: id uuid key, body jsonb';
    expect({
      done: ask(...step),
      undone: ask(...step, { records: [] }),
      compared: ask(...step, {}, { compare: ['steps'] }),
      amount: ask('holds: id uuid key, amount int4', [uuid(2), 30]),
      polledOutbox: ask(outbox, [uuid(2), order], {}, { polled: ['pending'] }),
      neverSent: ask(outbox, [uuid(2), order], { deleted: [{ table: 'pending', row: [uuid(3), given[0]!] }] }),
    }).toEqual({ done: ['steps'], undone: [], compared: [], amount: [], polledOutbox: [], neverSent: [] });
  });
});

describe('a row in a table that the baseline leaves empty', () => {
  const end = (status: string, ...rows: (string | number)[][]) =>
    state(orders(status), table('extras: name, n int4', ...rows));
  const train = (options: Options = {}) => trainChecker(() => end('paid'), { given, ...options });
  const metric = ['jobs:done', 2];

  test('is a question only if nothing ties it to an input', () => {
    const { lines } = train();
    const names = ['jobs:done', 'fee for anna', `refund:${uuid(1)}`];
    expect(names.map((name) => lines(end('paid', [name, 2])))).toEqual([
      ['? extras'],
      ['extras extra'],
      ['extras extra'],
    ]);
  });

  test('hides no other difference, and follows the answer of the user', () => {
    expect([
      train().lines(end('new', metric)),
      train().lines(end('paid', metric, ['fee for anna', 2])),
      train({ ignore: ['extras'] }).lines(end('paid', metric)),
      train({ compare: ['extras'] }).lines(end('paid', metric)),
      train({ compare: ['extras.name=jobs:done'] }).lines(end('paid', metric)),
    ]).toEqual([['orders status new, not paid'], ['extras extra'], [], ['extras extra'], ['extras extra']]);
  });

  test('does not keep the service from being idle, but may be the timer of pending work', () => {
    const { checker, expected } = train();
    const found = end('paid', metric);
    expect({
      fingerprint: checker.fingerprint(found),
      hasSameRows: checker.hasSameRows(expected, found),
    }).toEqual({ fingerprint: checker.fingerprint(end('paid')), hasSameRows: false });
  });
});
