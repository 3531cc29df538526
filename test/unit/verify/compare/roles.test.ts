// Tests role inference. A line with a question mark is a question; empty output means a pass.

import { describe, expect, it } from 'vitest';
import { ignoreEntriesFor } from '../../../../src/verify/compare/roles/comparison-rules.ts';
import type { State, Table } from '../../../../src/verify/model/state.ts';
import {
  call,
  commit,
  createChecker,
  emptied,
  event,
  type Options,
  shifting,
  stamp,
  state,
  table,
  trainChecker,
  uuid,
} from './states.ts';

type Value = string | number | object | null;

const given = ['{"event_id":"e1","user":"anna","amount":30}'];
const work = table('payments: id key, user, amount int8', ['p1', 'anna', 30]);

it.each([
  ['outbox', []],
  ['zhurnal', ['zhurnal']],
])('a table %s whose rows are all published but never marked is a fully sent outbox', (name, polled) => {
  const end = (run: number) =>
    state(
      work,
      table(`${name}: id serial key, event_id uuid, user`, [1, uuid(run), 'anna']),
      event('out', null, { event_id: uuid(run), user: 'anna' }),
    );
  const { roles } = trainChecker(end, { given, polled, commits: [commit([], end(1).tables)] }).checker;
  expect([roles.tablesWithRole('outbox'), roles.tablesWithRole('unsent-outbox')]).toEqual([[name], []]);
});

it.each([
  [{ user: 'anna' }, ['outbox']],
  [{ note: 'ping' }, []],
])(
  'an outbox row that only references a payment counts as sent if a call contains a value from that payment: %j',
  (body, sent) => {
    const outbox = (at: Value) => table('outbox: id key ->payments.id, sent_at timestamptz', ['e1', at]);
    const payment = table('payments: id key, user, amount int8', ['e1', 'anna', 30]);
    const end = (run: number) => state(payment, outbox(stamp(run)), call('POST /drafts', body));
    const commits = [commit([], [payment, outbox(null)]), commit([payment, outbox(null)], end(1).tables)];
    expect(trainChecker(end, { given, commits, polled: ['outbox'] }).checker.roles.tablesWithRole('outbox')).toEqual(
      sent,
    );
  },
);

describe.each(['outbox', 'ishodyashie', 'исходящие'])('an outbox called %s', (name) => {
  const payload = (run: number) => ({ id: uuid(run), user: 'anna' });
  const outbox = (column: string, run: number, sent: Value, value: Value) =>
    table(`${name}: id serial key, payload jsonb, s timestamptz, ${column}`, [1, payload(run), sent, value]);
  const judged = (column: string, first: Value, last: Value, options: Options = {}) => {
    const end = (run: number, value = last, sent: Value = stamp(run)) =>
      state(work, outbox(column, run, sent, value), event('out', null, payload(run)));
    const waiting = [work, outbox(column, 1, null, first)];
    return {
      end,
      ...trainChecker(end, { given, commits: [commit([], waiting), commit(waiting, end(1).tables)], ...options }),
    };
  };

  it.each<[string, Value, Value, Value]>([
    ['versuche int4', 0, 1, 3],
    ['chislo_popytok int4', 0, 0, 2],
    ['осталось int4', 3, 3, 1],
    ['x', null, null, 'broken pipe'],
    ['x', '', '', 'broken pipe'],
    ['x timestamptz', null, null, stamp(5)],
    ['x timestamptz', stamp(0), stamp(0), stamp(90_000)],
    ['x', null, 'pool-1-thread-1', 'pool-1-thread-3'],
    ['x jsonb', {}, {}, { n: 2 }],
  ])('has bookkeeping in %s: %j, then %j, and %j after a fault', (column, first, last, found) => {
    const { lines, end } = judged(column, first, last);
    expect(lines(end(3, found))).toEqual([]);
  });

  it('has its sent flags compared, because they show that the relay finished', () => {
    const { lines, end } = judged('x', 'new', 'sent');
    expect([lines(end(3, 'sending')), lines(end(3, 'sent', null))]).toEqual([
      [`${name} x sending, not sent`],
      [`${name} s null, not ${stamp(1)}`],
    ]);
  });

  it('may delete a row that it has marked as sent, but no other', () => {
    const { lines, end, ignoredItems } = judged('x int4', 0, 1);
    const cleaned = (found: State): State => {
      const [payments, { rows, ...rest }] = found.tables as [Table, Table];
      return {
        ...found,
        tables: [payments, { ...rest, rows: [] }],
        deleted: rows.map((row) => ({ table: name, row })),
      };
    };
    const found = [cleaned(end(3)), cleaned({ ...end(3), records: [] }), { ...cleaned(end(3)), deleted: [] }];
    expect(found.map(lines)).toEqual([[], ['out missing'], [`${name} missing`]]);
    expect(ignoredItems()).toContain(`${name} cleanup`);
  });

  it('never has a deleted row reported', () => {
    const { lines, end } = judged('x int4', 0, 1);
    const [, ...unsent] = outbox('x int4', 3, null, 0).rows[0]!;
    const retriedFrom = (id: string) => lines({ ...end(3), deleted: [{ table: name, row: [id, ...unsent] }] });
    expect({ sameKey: retriedFrom('1'), newKey: retriedFrom('7') }).toEqual({ sameKey: [], newKey: [] });
  });

  it('has a column compared if the user lists it', () => {
    const { lines, end } = judged('x int4', 0, 1, { compare: [`${name}.x`] });
    expect(lines(end(3, 2))).toEqual([`${name} x 2, not 1`]);
  });

  it('is considered pending while its bookkeeping columns differ', () => {
    const { checker, end } = judged('x int4', 0, 1);
    expect([0, 1].map((status) => checker.hasSameRows(end(1), end(3, status)))).toEqual([false, true]);
  });
});

describe('a business table that is relayed directly', () => {
  const orders = (run: number, status: string, tries: number, refund: Value = null) =>
    table('orders: id uuid key, user, status, n int4, refund int4', [uuid(run), 'anna', status, tries, refund]);
  const end = (run: number, tries = 1, refund: Value = null) =>
    state(orders(run, 'sent', tries, refund), event('out', null, { order: uuid(run), user: 'anna' }));
  const waiting = [orders(1, 'new', 0)];
  const { lines } = trainChecker(end, {
    given,
    polled: ['orders'],
    commits: [commit([], waiting), commit(waiting, end(1).tables)],
  });

  it('treats only the columns that its relay writes as bookkeeping', () => {
    expect([lines(end(3, 2)), lines(end(3, 1, 30))]).toEqual([[], ['? orders.refund']]);
  });
});

describe('a counter in a table with a row for each input', () => {
  const counted = (declaration: string, key: Value, ...others: Table[]) => {
    const end = (count: number) => state(...others, table(declaration, [key, count]));
    return trainChecker(() => end(1), { given }).lines(end(2));
  };

  it.each<[string, string, Value, string[]]>([
    ['is bookkeeping beside the id of the message', 'полученные: ид key, сколько int4', 'e1', []],
    ['or beside the whole message', 'vhod: telo jsonb, raz int4', given[0]!, []],
    ['is a question beside another value of the input', 'logins: user key, n int4', 'anna', ['? logins.n']],
    ['is work beside an amount', 'tips: amount int4, n int4', 30, ['tips n 2, not 1']],
  ])('%s', (_, declaration, key, lines) => {
    expect(counted(declaration, key, work)).toEqual(lines);
  });

  it.each([
    ['bookkeeping if no other row has it', work, []],
    ['a question otherwise', table('b: ref, amount int4', ['c1', 30]), ['? a.n']],
  ])("next to the input's only id, regardless of the id's name, is %s", (_, other, lines) => {
    const end = (count: number) => state(table('a: komanda key, n int4', ['c1', count]), other);
    expect(trainChecker(() => end(1), { given: ['{"komanda":"c1","user":"anna","amount":30}'] }).lines(end(2))).toEqual(
      lines,
    );
  });

  it('is business data if there is no other business data', () => {
    expect(counted('seen: id key, n int4', 'e1')).toEqual(['seen n 2, not 1']);
  });

  it('raises a question if other rows reference the id, which could be an order id', () => {
    const end = (count: number) =>
      state(table('a: id key, n int4', ['o1', count]), table('b: ref, amount int4', ['o1', 30]));
    expect(trainChecker(() => end(1), { given: ['{"id":"o1","amount":30}'] }).lines(end(2))).toEqual(['? a.n']);
  });

  it('is business data next to a quantity that happens to equal the id', () => {
    const end = (count: number) => state(work, table('lines: id serial key, quantity int4, n int4', [1, 2, count]));
    expect(trainChecker(() => end(1), { given: ['{"id":2,"quantity":2}'] }).lines(end(2))).toEqual([
      'lines n 2, not 1',
    ]);
  });
});

describe('a column in a business table', () => {
  const change = (column: string, baseline: Value, found: Value, seed?: Value, options: Options = {}) => {
    const holding = (value: Value) => state(table(`t: id key, amount int8, ${column}`, ['x1', 30, value]));
    return trainChecker(() => holding(baseline), {
      given,
      ...(seed !== undefined && { start: holding(seed) }),
      ...options,
    }).lines(holding(found));
  };

  it.each<[string, Value, Value, Value?]>([
    ['attempts int4', 1, 2],
    ['lastError', null, 'timeout'],
    ['ошибка', null, 'timeout'],
    ['locked_until timestamptz', null, stamp(5)],
    ['processing_time_ms int4', 0, 900],
    ['version int4', 2, 3, 1],
  ])('%s raises a question that one config line resolves', (column, baseline, found, seed) => {
    const entry = `t.${column.split(' ')[0]}`;
    const lists = [{}, { ignore: [entry] }, { compare: [entry] }];
    expect(lists.map((list) => change(column, baseline, found, seed, list))).toEqual([
      [`? ${entry}`],
      [],
      [`${entry.replace('.', ' ')} ${found}, not ${baseline}`],
    ]);
  });

  it.each<[string, string, Value, Value, Value?]>([
    ['the input adds to it', 'attempts int4', 1, 2, 0],
    ['the input adds to it', 'baggage_pieces int4', 2, 4, 0],
    ['the input adds to it', 'duration_ms int4', 20_000, 40_000, 0],
    ['the input sets it', 'locked_until timestamptz', stamp(900), null, null],
    ['it has a value of the input', 'retry_fee int4', 30, 60],
    ['it has a value of the input', 'locked_by', 'anna', null],
    ['nothing speaks against it', 'deliveries int4', 1, 2],
  ])('is compared if %s: %s', (_, column, baseline, found, seed) => {
    expect(change(column, baseline, found, seed)).toEqual([`t ${column.split(' ')[0]} ${found}, not ${baseline}`]);
  });

  it('is compared if it is a version that another row references', () => {
    const end = (version: number) =>
      state(table('t: id key, rate int4, version int4', ['x1', 30, version]), table('annexes: t_version int4', [2]));
    expect(trainChecker(() => end(2), { start: state(end(1).tables[0]!) }).lines(end(3))).toEqual([
      't version 3, not 2',
    ]);
  });

  it('is compared if it is derived from the input, regardless of its name', () => {
    const usage = (first: number) => state(table('usage: id serial key, duration_ms int8', [1, first], [2, 30_000]));
    expect(trainChecker(() => usage(20_000)).lines(usage(40_000))).toEqual(['usage duration_ms 40000, not 20000']);
  });

  it.each<[string, Value, Value]>([
    ['x xid8', 750, 790],
    ['traceparent', null, `00-${uuid(1)}`],
  ])('%s is ignored based on its signature', (column, baseline, found) => {
    expect(change(column, baseline, found)).toEqual([]);
  });

  it('is suggested for "ignore" only if no input sets its value', () => {
    const holding = (note: Value, amount = 30) => state(table('t: id key, amount int8, note', ['x1', amount, note]));
    const { checker, expected } = trainChecker(() => holding(null), { given });
    const found = [holding('again'), holding('again', 60), emptied(holding(null))];
    expect(found.map((actual) => checker.suggestIgnoreEntries(expected, actual))).toEqual([['t.note'], [], []]);
  });
});

describe('a table', () => {
  const grown = (declaration: string, options: Options = {}) => {
    const width = declaration.split(', ').length;
    const rows = (count: number) =>
      table(declaration, ...Array.from({ length: count }, (_, n) => Array(width).fill(`r${n}`)));
    const { lines, ignoredItems } = trainChecker(() => state(work, rows(1)), {
      start: state({ ...work, rows: [] }, rows(1)),
      ...options,
    });
    return [lines(state(work, rows(2))), ignoredItems()].flat();
  };

  it.each([
    'history: installed_rank, script, checksum, execution_time',
    'zamki: name, lock_until, locked_at, locked_by',
    'watermill_offsets_outbox: consumer_group, offset_acked',
  ])('is recognized as a library table by its columns: %s', (declaration) => {
    expect(grown(declaration)).toEqual([`${declaration.split(':')[0]} tooling`]);
  });

  it.each(['app.migrations', 'job_locks', 'outbox_leases'])(
    'raises a question if the only evidence is the name %s',
    (name) => {
      expect(grown(`${name}: id`)).toEqual([`? ${name}`]);
    },
  );

  it.each(['bird_migrations', 'leases', 'offsets', 'errors'])(
    'is compared if the input writes to it, even if it is named %s',
    (name) => {
      const rows = (count: number) =>
        state(
          work,
          table(`${name}: id serial key, result`, ...Array.from({ length: count }, (_, n) => [n + 1, 'failed'])),
        );
      expect(trainChecker(() => rows(1)).lines(rows(2))).toEqual([`${name} copy`]);
    },
  );

  it('that only the idle service writes is ignored', () => {
    expect(grown('ticks: id', { background: ['ticks'] })).toEqual(['ticks background']);
  });

  it('that the input also writes to is compared, except for columns that change while the service is idle', () => {
    const plans = (left: number, checks: number) =>
      table('plans: id int4 key, left int4, checks int4', [11, left, checks]);
    const { lines } = trainChecker((run) => state(plans(970, 5 + run)), {
      given,
      start: state(plans(1000, 1)),
      background: ['plans'],
      idleCommits: [commit([plans(1000, 0)], [plans(1000, 1)])],
      commits: [commit([plans(1000, 1)], [plans(1000, 2)]), commit([plans(1000, 2)], [plans(970, 2)])],
    });
    expect([lines(state(plans(970, 40))), lines(state(plans(940, 40)))]).toEqual([[], ['plans left 940, not 970']]);
  });
});

describe('an offset', () => {
  const shift = shifting();

  it('is ignored only where the shifted run reveals it', () => {
    const end = (position: number, handled = 1) => state(work, table('t: a int8, b int8', [position, handled]));
    const { lines } = trainChecker((run) => end(run === 1 ? 1 : 38), { shift });
    expect([lines(end(2)), lines(end(2, 2))]).toEqual([[], ['t b 2, not 1']]);
  });

  it.each([
    ['inbox: topic key, partition int4 key, n int8 key', (offset: number) => ['orders', '0', String(offset)]],
    ['seen: message key', (offset: number) => [`orders-0-${offset}`]],
  ])('may add an extra row to %s', (declaration, row) => {
    const end = (...offsets: number[]) => state(work, table(declaration, ...offsets.map(row)));
    const { lines } = trainChecker((run) => (run === 1 ? end(0, 1) : end(37, 38)), { shift });
    expect([end(0, 2), end(0, 1, 2), end(0)].map((found) => lines(found).length)).toEqual([0, 0, 1]);
  });

  it('does not excuse a duplicate business row', () => {
    const end = (...offsets: number[]) =>
      state(work, table('tips: amount int8, n int8', ...offsets.map((offset) => [30, offset])));
    expect(trainChecker((run) => end(run === 1 ? 0 : 37), { shift, given }).lines(end(0, 1))).toEqual(['tips copy']);
  });

  it('does not cause two events to be merged', () => {
    const end = (...offsets: number[]) =>
      state(...offsets.map((offset) => event('out', null, { id: `in-0-${offset}` })));
    const { lines } = trainChecker((run) => end(run === 1 ? 0 : 37), { shift });
    expect([lines(end(1, 1)), lines(end(0, 1))]).toEqual([[], ['out copy']]);
  });
});

describe('data written only after a fault', () => {
  const ok = ['30', 'ok'];
  const left = (declaration: string, baseline: string[][], found: string[][], options: Options = {}) =>
    trainChecker(() => state(work, table(declaration, ...baseline)), { given, ...options }).lines(
      state(work, table(declaration, ...found)),
    );

  it('is a question if its name or its text suggests an error', () => {
    expect([
      left('журнал: text', [], [['again']]),
      left('t: text', [], [['Connection terminated unexpectedly']]),
      left(
        'payment_attempts: user, status',
        [['anna', 'ok']],
        [
          ['anna', 'failed'],
          ['anna', 'ok'],
        ],
      ),
      left('inbox: id key, status', [['e1', 'DONE']], [['e1', 'DUPLICATE']]),
    ]).toEqual([['? журнал'], ['? t'], ['? payment_attempts.status=failed'], ['? inbox.status']]);
  });

  it('raises one question for all errors in a log', () => {
    const log = (...errors: string[]) =>
      left('exchange_log: amount, ok bool, text', [done], [...errors.map((error) => ['30', 'f', error]), done], {
        ignore,
      });
    const done = ['30', 't', ''];
    const ignore: string[] = [];
    expect(log('HTTP 503', 'fetch failed')).toEqual(['? exchange_log.text=*']);
    ignore.push('exchange_log.text=*');
    expect(log('HTTP 503', 'fetch failed')).toEqual([]);
  });

  it.each([
    ['x int4', '0', '2', '? t.x'],
    ['x int4', '0', '51', 't x 51, not 0'],
    ['x int4', '1', '2', 't x 2, not 1'],
    ['x numeric', '0', '2', 't x 2, not 0'],
    ['x', '', 'HTTP 503', '? t.x'],
    ['x', '', 'refunded', 't x refunded, not '],
    ['x', 'all done', 'HTTP 503', 't x HTTP 503, not all done'],
  ])('may be in the business table column %s, changing from %j to %j: %s', (column, baseline, found, expected) => {
    expect(left(`t: amount, ${column}`, [['30', baseline]], [['30', found]])).toEqual([expected]);
  });

  it('may be the next retry time, but only alongside a counter or an error', () => {
    const end = (count: number, time: string | null) =>
      state(table('t: amount, n int4, x timestamptz', [30, count, time]));
    const { lines } = trainChecker(() => end(0, null), { given });
    expect([lines(end(1, stamp(5))), lines(end(0, stamp(5)))]).toEqual([
      ['? t.n', '? t.x'],
      [`t x ${stamp(5)}, not null`],
    ]);
  });

  it('may be a second row that holds only the id of the message', () => {
    expect(left('получено: ид', [['e1']], [['e1'], ['e1']])).toEqual(['? copies of получено']);
  });

  it('may be an extra row with an error, but an extra row without an error is still reported', () => {
    const calls = (...texts: string[]) =>
      left(
        't: amount, x',
        [['30', '']],
        texts.map((text) => ['30', text]),
      );
    expect([calls('HTTP 503', ''), calls('HTTP 503', '', '')]).toEqual([['? t.x=*'], ['t copy']]);
  });

  it('is a difference otherwise', () => {
    expect([left('refunds: id', [], [['p1']]), left('attempts: amount, status', [ok], [ok, ok])]).toEqual([
      ['refunds extra'],
      ['attempts copy'],
    ]);
  });

  it.each([
    ['обращения: path, status', ['in', '200'], '? обращения'],
    ['журнал: text', ['handled'], 'журнал copy'],
    ['журнал: path, amount', ['in', '30'], 'журнал copy'],
  ])('may be a second row in %s, such as %j: %s', (declaration, row, expected) => {
    expect(left(declaration, [row], [row, row])).toEqual([expected]);
  });

  it('may be ignored by value while the other rows are still compared', () => {
    const failed = ['30', 'failed'];
    const found = [
      [failed, ok],
      [failed, ok, ok],
    ];
    const ignore = ['attempts.status=failed'];
    expect(found.map((rows) => left('attempts: amount, status', [ok], rows, { ignore }))).toEqual([
      [],
      ['attempts copy'],
    ]);
  });

  it.each<[string, Options, Record<string, string>, string[], string]>([
    ['a topic that the service reads', { readTopics: ['povtor'] }, {}, [], 'lost'],
    ["one of Spring's retry topics", {}, { 'retry_topic-attempts': '2' }, [], 'lost'],
    ['any other topic', {}, {}, ['povtor extra'], 'parked povtor'],
  ])('may be the record itself, in %s', (_, options, headers, differences, withoutWork) => {
    const { lines, name } = trainChecker(() => state(work), { given, ...options });
    const again = event('povtor', null, given[0]!, headers);
    expect([lines(state(work, again)), name(state({ ...work, rows: [] }, again))]).toEqual([differences, withoutWork]);
  });
});

describe('the order of events', () => {
  const sent = (...events: string[]) => state(...events.map((id) => event('out', id[0] ?? null, { id: id })));
  const earlyIn = (found: State, second = sent('a1', 'a2', 'b1')) => {
    const { checker, expected } = trainChecker((run) => (run === 1 ? sent('a1', 'a2', 'b1') : second));
    return checker
      .reorderings(expected, found)
      .map((difference) => difference.kind === 'early' && [difference.item[1]?.[1], difference.before[1]?.[1]]);
  };

  it('is the order of first deliveries for each key', () => {
    const found = [sent('b1', 'a1', 'a2', 'a1'), sent('a2', 'a1', 'a2', 'b1')];
    expect(found.map((actual) => earlyIn(actual))).toEqual([[], [['{"id":"a2"}', '{"id":"a1"}']]]);
  });

  it('is not compared where the baseline runs disagree', () => {
    expect(earlyIn(sent('a2', 'a1', 'b1'), sent('a2', 'a1', 'b1'))).toEqual([]);
  });
});

describe('ignore', () => {
  const end = (word: string) =>
    state(
      table('shop.orders: id key, note, data jsonb', ['o1', word, { lines: [{ tag: word, n: 1 }] }]),
      table('audit: text', ...(word === 'one' ? [] : [[`o1: ${word}`]])),
      event('orders.v1', 'o1', { id: 'e1', a: 1, b: 2, note: word }, { mood: word }),
      call('POST /mail', { to: 'anna', text: word }),
    );

  it('suggests an exact entry for each difference until none remain', () => {
    const ignore: string[] = [];
    for (let round = 0; round < 9; round++) {
      const { checker, expected } = trainChecker(() => end('one'), { ignore: [...ignore] });
      ignore.push(
        ...checker
          .compare(expected, end('two'))
          .slice(0, 1)
          .flatMap((difference) => ignoreEntriesFor(difference).slice(0, 1)),
      );
    }
    expect(ignore).toEqual([
      'audit',
      'shop.orders.note',
      'shop.orders.data.lines.tag',
      'orders.v1.value.note',
      'orders.v1.headers.mood',
      'bank.body.text',
    ]);
  });

  it('accepts short forms, and reports entries that match nothing', () => {
    const ignore = [
      'public.audit',
      'shop.orders.note',
      'shop.orders.data',
      'orders.v1.note',
      'orders.v1.mood',
      'bank',
      'orders',
      'shop.orders.not',
    ];
    const { lines, checker } = trainChecker(() => end('one'), { ignore });
    expect([lines(end('two')), checker.roles.unusedEntries().map(({ entry }) => entry)]).toEqual([
      [],
      ['orders', 'shop.orders.not'],
    ]);
  });
});

describe('the fingerprint', () => {
  const at = ({ attempts = 0, beat = 0, sends = 1, balance = 70, sent = null as string | null }) =>
    state(
      table('accounts: id key, balance int8', ['a1', balance]),
      table('outbox: id uuid key, attempts int4, sent_at timestamptz', [uuid(1), attempts, sent]),
      table('nodes: name key, seen timestamptz', ['one', stamp(beat)]),
      ...Array.from({ length: sends }, () => event('out', null, { eventId: uuid(1) })),
    );

  describe.each([
    ['before training', []],
    ['after training', [[at({ balance: 100, sends: 0 }), at({})]]],
  ])('%s', (_, runs) => {
    it.each([
      ['ignores a retry counter', { attempts: 4 }, true],
      ['ignores a heartbeat', { beat: 9 }, true],
      ['ignores a repeated event', { sends: 3 }, true],
      ['changes with a missing event', { sends: 0 }, false],
      ['changes with a new balance', { balance: 40 }, false],
      ['changes with the initial balance', { balance: 100 }, false],
      ['changes when a row is marked as sent', { sent: stamp(1) }, false],
    ])('%s', (_name, change, isSame) => {
      const checker = createChecker({ runs });
      const first = checker.fingerprint(at({}));
      expect(checker.fingerprint(at(change)) === first).toBe(isSame);
    });
  });
});
