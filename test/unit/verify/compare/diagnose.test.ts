import { describe, expect, it } from 'vitest';
import type { LogRecord } from '../../../../src/common/model/record.ts';
import type { State } from '../../../../src/verify/model/state.ts';
import { call, commit, createChecker, emptied, event, stamp, state, table, trainChecker, uuid } from './states.ts';

describe('a consumer that reserves stock', () => {
  const stock = (marks: string[], reserved: number | null, run = 3) =>
    state(
      table('processed_events: event_id key, created_at timestamptz', ...marks.map((id) => [id, stamp(run)])),
      table('stocks: product key, reserved int8', ...(reserved === null ? [] : [['tea', reserved]])),
    );
  const runs = [1, 2].map((run) => [stock([], null), stock(['e1'], 2, run), stock(['e1', 'e2'], 5, run)]);
  const given = ['{"ID":"e1","Product":"tea","Amount":2}', '{"ID":"e2","Product":"tea","Amount":3}'];
  const checker = createChecker({ runs, given });
  const [start, first, second] = runs[0]!;

  it.each([
    ['the first input twice', start, first, stock(['e1'], 4), 'duplicated'],
    ['the first input twice, and a later one', start, second, stock(['e1', 'e2'], 7), 'duplicated'],
    ['the second input twice', first, second, stock(['e1', 'e2'], 8), 'duplicated'],
    ['a marker without its row', start, first, stock(['e1'], null), 'lost'],
    ['a marker without its work, and a later input', start, second, stock(['e1', 'e2'], 3), 'lost'],
    ['a number that stayed', first, second, stock(['e1', 'e2'], 2), 'lost'],
    ['nothing of the input', start, first, stock([], null), 'lost'],
    ['only the later input', start, second, stock(['e2'], 3), 'lost'],
  ])('%s', (_title, before, expected, found, name) => {
    expect(checker.diagnose({ before: before!, expected: expected!, found })).toEqual({ name });
  });

  it('shows the number that differs, by the key of its row', () => {
    expect(checker.compare(second!, stock(['e2'], 3))).toEqual([
      {
        sink: { kind: 'table', name: 'processed_events' },
        kind: 'missing',
        item: [
          ['event_id', 'e1'],
          ['created_at', stamp(1)],
        ],
        count: { found: 1, expected: 2 },
      },
      {
        sink: { kind: 'table', name: 'stocks' },
        kind: 'changed',
        item: [['product', 'tea']],
        fields: [{ field: 'reserved', found: '3', expected: '5' }],
        count: { found: 1, expected: 1 },
      },
    ]);
  });
});

describe('a service that writes an order and sends an event', () => {
  const orders = (...ids: number[]) =>
    table('orders: id uuid key, customer, created_at timestamptz', ...ids.map((id) => [uuid(id), 'anna', stamp(id)]));
  const placed = (order: number, id: number) =>
    event('out', null, { order: uuid(order), customer: 'anna' }, { _watermill_message_uuid: uuid(100 + id) });
  const { lines, name, checker, before } = trainChecker((run) => state(orders(run), placed(run, run)), {
    given: ['customer=anna'],
  });

  it.each([
    ['a row without its event', state(orders(3)), ['out missing'], 'half-done lost'],
    ['an event without its row', state(orders(), placed(3, 3)), ['orders missing'], 'half-done phantom'],
    ['a phantom, and then the retry', state(orders(4), placed(3, 3), placed(4, 4)), ['out copy'], 'half-done phantom'],
    ['a new id for each send', state(orders(3), placed(3, 3), placed(3, 4)), ['out copy'], 'duplicated'],
    ['two orders', state(orders(3, 4), placed(3, 3), placed(4, 4)), ['orders copy', 'out copy'], 'duplicated'],
    ['nothing', state(orders()), ['orders missing', 'out missing'], 'lost'],
    [
      'an event of another order',
      state(orders(3), placed(4, 3)),
      [`out value.order ${uuid(4)}, not ${uuid(3)}`],
      'half-done phantom',
    ],
  ])('%s', (_title, found, differences, diagnosis) => {
    expect([lines(found), name(found)]).toEqual([differences, diagnosis]);
  });

  it('accepts a duplicate with the same id', () => {
    expect(lines(state(orders(3), placed(3, 3), placed(3, 3)))).toEqual([]);
  });

  it('reports a half-done request even when no change was expected', () => {
    const nameOf = (found: typeof before) => checker.diagnose({ before, expected: before, found });
    expect([nameOf(state(orders(), placed(3, 3))), nameOf(state(orders(3)))]).toEqual([
      { name: 'half-done', event: 'phantom' },
      { name: 'half-done', event: 'lost' },
    ]);
  });
});

describe('a payment service with an inbox and an outbox', () => {
  const accounts = (balance: number) => table('accounts: id key, balance numeric', ['a1', balance], ['a2', 100]);
  const inbox = (status: string, attempts = 1) =>
    table('inbox: id key, payload jsonb, status, attempts int4', ['e1', { amount: 30 }, status, attempts]);
  const payments = (ids: number[], status = 'PAID') =>
    table('payments: id uuid key, amount numeric, status', ...ids.map((id) => [uuid(id), 30, status]));
  const outbox = (ids: number[], status = 'SENT', attempts = 0) =>
    table(
      'outbox: id serial key, payload jsonb, status, attempts int4',
      ...ids.map((id) => [id, { payment: uuid(id) }, status, attempts]),
    );
  const paid = (id: number) => event('paid', 'a1', { payment: uuid(id) });
  const empty = { ...inbox(''), rows: [] };
  const start = state(accounts(100), empty, payments([]), outbox([]));
  const done = (id: number) => [accounts(70), inbox('DONE'), payments([id])];
  const steps = [
    start.tables,
    [accounts(100), inbox('PROCESSING')],
    [...done(1), outbox([1], 'NEW')],
    [...done(1), outbox([1])],
  ];
  const { name } = trainChecker((run) => state(...done(run), outbox([run]), paid(run)), {
    start,
    given: ['{"id":"e1","account":"a1","amount":30}'],
    commits: steps.slice(1).map((tables, at) => commit(steps[at]!, tables)),
  });
  const dead = event('orders.DLT', 'a1', { id: 'e1', amount: 30 });

  it.each([
    ['a double debit', [accounts(40), inbox('DONE'), payments([3, 4]), outbox([3, 4]), paid(3), paid(4)], 'duplicated'],
    ['only the balance twice', [accounts(40), inbox('DONE'), payments([3]), outbox([3]), paid(3)], 'duplicated'],
    [
      'a double debit and a dead letter',
      [accounts(40), inbox('DONE'), payments([3]), outbox([3]), paid(3), dead],
      'duplicated',
    ],
    ['a marker alone', [accounts(100), inbox('DONE'), payments([]), outbox([])], 'lost'],
    ['an inbox row that stays claimed', [accounts(100), inbox('PROCESSING'), payments([]), outbox([])], 'lost'],
    ['a relay that marks first', [...done(3), outbox([3])], 'half-done lost'],
    ['an outbox row that stays claimed', [...done(3), outbox([3], 'SENDING')], 'half-done lost'],
    ['an outbox in another transaction', [...done(3), outbox([])], 'half-done lost'],
    ['a failed outbox row', [...done(3), outbox([3], 'FAILED', 5)], 'parked outbox'],
    ['an outbox row past its attempts', [...done(3), outbox([3], 'NEW', 5)], 'parked outbox'],
    ['a sent row after many attempts, without its event', [...done(3), outbox([3], 'SENT', 5)], 'half-done lost'],
    ['a dead inbox row', [accounts(100), inbox('dead', 5), payments([]), outbox([])], 'parked inbox'],
    ['a dead letter', [...start.tables, dead], 'parked orders.DLT'],

    [
      'a payment refused because of the error',
      [accounts(100), inbox('DONE'), payments([3], 'FAILED'), outbox([3]), paid(3)],
      'different',
    ],
  ])('%s', (_title, parts, diagnosis) => {
    expect(name(state(...parts))).toBe(diagnosis);
  });
});

it('an event whose outbox row is committed without its data is a phantom', () => {
  const tickets = (...ids: string[]) => table('tickets: id key, title', ...ids.map((id) => [id, 'No wifi']));
  const payload = { ticket: 't1', title: 'No wifi' };
  const outbox = (isSent: string) => table('outbox: id serial key, payload jsonb, sent bool', [1, payload, isSent]);
  const created = event('tickets', 't1', payload);
  const { checker, before, expected } = trainChecker(() => state(tickets('t1'), outbox('t'), created), {
    given: ['{"id":"t1","title":"No wifi"}'],
    polled: ['outbox'],
    commits: [commit([], [outbox('f')]), commit([], [tickets('t1')]), commit([outbox('f')], [outbox('t')])],
  });
  const diagnoses = [state(tickets(), outbox('t'), created), before].map((found) =>
    checker.diagnose({ before, expected, found }),
  );
  expect(diagnoses).toEqual([{ name: 'half-done', event: 'phantom', isFromOutbox: true }, { name: 'lost' }]);
});

describe('later inputs', () => {
  it('do not turn a lost debit into a double deposit', () => {
    const account = (balance: number) => state(table('accounts: id key, balance int8', ['a1', balance]));
    const run = [account(100), account(70), account(570)];
    const checker = createChecker({ runs: [run, run] });
    const nameOf = (balance: number) =>
      checker.diagnose({ before: run[0]!, expected: run[2]!, found: account(balance) });
    expect([nameOf(600), nameOf(540)]).toEqual([{ name: 'lost' }, { name: 'duplicated' }]);
  });
});

describe('a service that calls a bank', () => {
  const marker = table('processed: id key', ['e1']);
  const charge = call('POST /charges', { amount: 30 });
  const { name } = trainChecker(() => state(marker, charge));

  it.each([
    [state(marker), 'half-done lost'],
    [state({ ...marker, rows: [] }), 'lost'],
    [state(marker, charge, charge), 'duplicated'],
  ])('%#', (found, diagnosis) => {
    expect(name(found)).toBe(diagnosis);
  });
});

describe('an order that a consumer confirms', () => {
  const orders = (status: string, run = 3) => state(table('orders: id uuid key, status', [uuid(run), status]));
  const steps = [[], ...['pending', 'AWAITING_PAYMENT', 'confirmed'].map((status) => orders(status, 1).tables)];
  const commits = steps.slice(1).map((tables, at) => commit(steps[at]!, tables));
  const { name } = trainChecker((run) => orders('confirmed', run), { commits });

  it.each([
    ['pending', 'lost'],
    ['AWAITING_PAYMENT', 'lost'],
    ['shipped', 'different'],
  ])('and that stays %s is %s', (status, expected) => {
    expect(name(orders(status))).toBe(expected);
  });
});

it('a number from the input is not listed as renamed just because it is in an extra row', () => {
  const accounts = (...rows: number[][]) => state(table('accounts: id serial key, user_id int8', ...rows));
  const { checker, before, expected, lines, ignoredItems } = trainChecker(() => accounts([1, 7]), {
    given: ['/accounts/7'],
  });
  checker.compare(before, expected);
  expect([lines(accounts([2, 7])), ignoredItems()]).toEqual([[], ['accounts.id sequence']]);
});

it('treats a published failure as a response, not as dead-lettered work', () => {
  const end = (run: number, status = 'completed', balance = 70) => {
    const payload = { id: uuid(run), user: 'anna', type: `payment.${status}` };
    return state(
      table('accounts: user key, balance int4', ['anna', balance]),
      table('payments: id key, status', ['e1', status]),
      table('outbox: id serial key, type, payload jsonb', [1, payload.type, payload]),
      event('out', 'anna', payload),
    );
  };
  const before = state(table('accounts: user key, balance int4', ['anna', 100]), ...emptied(end(1)).tables.slice(1));
  const { checker } = trainChecker(end, { start: before, given: ['{"id":"e1","user":"anna","amount":30}'] });
  expect(checker.diagnose({ before, expected: end(1), found: end(3, 'failed', 100) })).toEqual({ name: 'different' });
});

describe('a request that writes a row and sends two events', () => {
  const runs = (...ids: string[]) => table('runs: id key', ...ids.map((id) => [id]));
  const child = event('children', 'r1', { id: 'r1-child' });
  const done = event('done', 'r1', { id: 'r1-done' });
  const given = ['{"id":"r1"}'];

  it('is diagnosed as a phantom', () => {
    const { checker, before, expected } = trainChecker(() => state(runs('r1'), child, done), { given });
    expect(checker.diagnose({ before, expected, found: state(runs(), done) })).toEqual({
      name: 'half-done',
      event: 'phantom',
    });
  });

  it.each([
    ['one event without the row', runs('r1'), state(runs(), done), [], 'half-done phantom'],
    ['no event and no row', runs('r1'), state(runs()), [], 'lost'],
    ['one event with the row', runs('r1'), state(runs('r1'), done), [], 'half-done lost'],
    ['one event with one of two rows', runs('r1', 'r2'), state(runs('r1'), done), [], 'lost'],
    ['an event whose consumer writes the row', runs('r1'), state(runs(), done), ['done'], 'lost'],
  ])('%s', (_title, rows, found, readTopics, diagnosis) => {
    expect(trainChecker(() => state(rows, child, done), { given, readTopics }).name(found)).toBe(diagnosis);
  });
});

it('does not take the inbox row of a poison record for duplicated work', () => {
  const order = (status: string, ...ids: string[]) =>
    state(table('orders: id key, status', ['o1', status]), table('seen: id key', ...ids.map((id) => [id])));
  const run = [
    emptied(order('')),
    order('placed', 'e1'),
    order('paid', 'e1', 'e2'),
    order('shipped', 'e1', 'e2', 'e3'),
  ];
  const checker = createChecker({
    runs: [run, run],
    commits: run.slice(1).map(({ tables }, at) => commit(run[at]!.tables, tables)),
    given: ['placed', 'paid', 'shipped'].map((status, at) => JSON.stringify({ id: `e${at + 1}`, order: 'o1', status })),
  });
  const states = { before: run[0]!, expected: order('shipped', 'e1', 'e3'), found: order('placed', 'e1', 'e2', 'e3') };
  expect(checker.diagnose(states, { hasExtraInput: true })).toEqual({ name: 'lost' });
});

it('calls a row without its event half done, even if its table deduplicates like an inbox', () => {
  const notes = { n1: 'first', n2: 'second' };
  const saved = (ids: (keyof typeof notes)[], published = ids) =>
    state(
      table('notes: id key, body', ...ids.map((id) => [id, notes[id]])),
      ...published.map((id) => event('index-tasks', id, JSON.stringify({ note_id: id }))),
    );
  const run = [saved([]), saved(['n1']), saved(['n1', 'n2'])];
  const checker = createChecker({
    runs: [run, run],
    commits: run.slice(1).map(({ tables }, at) => commit(run[at]!.tables, tables)),
    given: Object.entries(notes).map(([id, body]) => JSON.stringify({ id, body })),
    readTopics: ['index-tasks'],
  });
  const states = { before: run[0]!, expected: saved(['n2']), found: saved(['n1', 'n2'], ['n2']) };
  expect([checker.roles.tablesWithRole('inbox'), checker.diagnose(states)]).toEqual([
    ['notes'],
    { name: 'half-done', event: 'lost', isOfFailedRequest: true },
  ]);
});

describe('a request that writes an order, and then its event', () => {
  const placed = (customers: string[], published = customers) =>
    state(
      table('orders: customer', ...customers.map((customer) => [customer])),
      table('audit: note', ...customers.map(() => ['placed'])),
      ...published.map((customer) => event('order-events', null, JSON.stringify({ customer }))),
    );
  const runs = [1, 2].map(() => [placed([]), placed(['anna']), placed(['anna', 'boris'])]);
  const checker = createChecker({ runs, given: ['{"customer":"anna"}', '{"customer":"boris"}'] });
  const [start, first, second] = runs[0]! as [State, State, State];
  const withOrders = (...customers: string[]) => ({
    ...first,
    tables: [placed(customers).tables[0]!, first.tables[1]!],
  });

  it('is half done if a failed request leaves only its order, and duplicated if an order is repeated', () => {
    const diagnose = (found: State) => checker.diagnose({ before: start, expected: first, found });
    expect([diagnose(withOrders('anna', 'boris')), diagnose(withOrders('anna', 'anna'))]).toEqual([
      { name: 'half-done', event: 'lost', isOfFailedRequest: true },
      { name: 'duplicated' },
    ]);
  });

  it.each([
    ['has', 'orders', false],
    ['lacks', 'audit', true],
    ['has', 'order-events', false],
  ])('%s data of an input in %s', (_, name, lacksData) => {
    const differences = checker.compare(first, second).filter(({ sink }) => sink.name === name);
    expect(checker.lacksInputData(differences, [first, second])).toBe(lacksData);
  });
});

describe('a request that deletes a row', () => {
  const members = (run: number, ...users: string[]) =>
    table(
      'members: id uuid key, name, joined_at timestamptz',
      ...users.map((user, index) => [uuid(100 * run + 10 * index + user.length), user, stamp(run)]),
    );
  const left = (id: number) => event('member-events', 'boris', { id: uuid(id), left: 'boris' });
  const train = (events: (run: number) => LogRecord[]) =>
    trainChecker(() => state(), {
      runs: [1, 2].map((run) => [
        state(members(run)),
        state(members(run, 'anna', 'boris')),
        state(members(run, 'anna'), ...events(run)),
      ]),
      given: ['{"join":["anna","boris"]}', '{"leave":"boris"}'],
    });
  const publishing = train((run) => [left(run)]);
  const silent = train(() => []);

  it.each([
    ['its event without the DELETE', publishing, [members(3, 'anna', 'boris'), left(3)], 'half-done phantom'],
    ['the DELETE without its event', publishing, [members(3, 'anna')], 'half-done lost'],
    ['neither', publishing, [members(3, 'anna', 'boris')], 'lost'],
    ['no DELETE, if it has no event', silent, [members(3, 'anna', 'boris')], 'lost'],
    ['its event twice', publishing, [members(3, 'anna', 'boris'), left(3), left(4)], 'duplicated'],
    ['the DELETE and a copy of another row', silent, [members(3, 'anna', 'anna')], 'duplicated'],
  ])('%s', (_title, { name }, found, diagnosis) => {
    expect(name(state(...found))).toBe(diagnosis);
  });
});
