import { describe, expect, it } from 'vitest';
import { ignoreEntryFor } from '../../../src/verify/judge/ignore.js';
import { Judge } from '../../../src/verify/judge/judge.js';
import { call, emptied, event, judgeOf, NOW, stamp, state, table, uuid } from './states.js';

const work = table('payments: id key, amount int8', ['p1', 30]);

it.each([
  ['checkpoints: topic key, partition int4 key, position int8', []],
  ['progress: name key, partition_id int4 key, next int8', []],
  ['shelves: name key, row int4 key, position int8', ['shelves position 2, not 1']],
  ['totals: topic key, partition int4 key, handled int8', ['totals handled 2, not 1']],
])('a stored position is set aside only beside its partition: %s', (declaration, differences) => {
  const holding = (position: number) => state(work, table(declaration, ['orders', 0, position]));
  expect(judgeOf(() => holding(1)).lines(holding(2))).toEqual(differences);
});

describe('a column', () => {
  type Value = string | number | object | null;
  const change = (declaration: string, clean: Value, found: Value, seed?: Value) => {
    const [name, column] = declaration.split('.') as [string, string];
    const holding = (value: Value) => state(table(`${name}: id key, status, ${column}`, ['x1', 'done', value]));
    return judgeOf(() => holding(clean), {
      given: ['{"user":"anna"}'],
      ...(seed !== undefined && { start: holding(seed) }),
    }).lines(holding(found));
  };

  it.each<[string, Value, Value]>([
    ['outbox.attempts int4', 0, 3],
    ['Outbox.retryCount int4', 1, 2],
    ['outbox.intentos int4', 0, 1],
    ['outbox.retries_left int4', 3, 1],
    ['inbox_state.receive_count int4', 1, 2],
    ['outbox.last_error', null, 'broken pipe'],
    ['outbox.error', '', 'broken pipe'],
    ['OutboxMessages.NextRetryAtUtc timestamptz', null, stamp(5)],
    ['outbox.locked_by', null, 'relay-2'],
    ['outbox.processing_until timestamptz', null, stamp(5)],
    ['outbox.worker_id', 'pool-1-thread-1', 'pool-1-thread-3'],
    ['outbox.headers jsonb', {}, { 'x-attempt': 2 }],
    ['outbox.transaction_id xid8', 750, 790],
    ['inbox.kafka_offset int8', 0, 1],
    ['jobs.lease_owner', 'one', 'two'],
    ['sagas.last_error', null, 'timeout'],
    ['notifications.send_attempts int4', 1, 4],
    ['orders.version int8', 1, 2],
    ['orders.processing_time_ms int4', 0, 900],
  ])('%s is set aside', (column, clean, found) => {
    expect(change(column, clean, found)).toEqual([]);
  });

  it.each<[string, Value, Value, Value?]>([
    ...[
      'balance',
      'reserved',
      'count',
      'quantity',
      'login_attempts',
      'locked',
      'failed_payments',
      'retry_fee',
      'deliveries',
    ].flatMap((name) => ['users', 'inbox'].map((place): [string, Value, Value] => [`${place}.${name} int8`, 1, 2])),
    ['users.attempts int4', 1, 2, 0],
    ['exams.attempts int4', 2, 3],
    ['users.locked_until timestamptz', stamp(900), null, null],
    ['coupons.claimed_by', 'anna', null],
    ['documents.version int4', 2, 3, 1],
    ['shapes.offset int4', 1, 2],
    ['outbox.published_at timestamptz', stamp(1), null],
  ])('%s is compared', (column, clean, found, seed) => {
    expect(change(column, clean, found, seed)).toHaveLength(1);
  });

  it.each(['attempts', 'version', 'error_count'])("%s is compared as its table's only content", (name) => {
    const counter = (count: number) =>
      state(table(`logins: user_id key, ${name} int4, at timestamptz`, ['anna', count, stamp(count)]));
    expect(judgeOf(() => counter(1)).lines(counter(2))).toEqual([`logins ${name} 2, not 1`]);
  });
});

describe('a table', () => {
  const grown = (declaration: string, options = {}) => {
    const rows = (count: number) =>
      state(work, table(declaration, ...Array.from({ length: count }, (_, n) => [`r${n}`, n])));
    const { lines, setAside } = judgeOf(() => rows(1), {
      start: state(emptied(rows(0)).tables[0]!, rows(1).tables[1]!),
      ...options,
    });
    return [lines(rows(2)), setAside()].flat();
  };

  it.each([
    'flyway_schema_history',
    'databasechangeloglock',
    'goose_db_version',
    'schema_migrations',
    'alembic_version',
    '_prisma_migrations',
    'knex_migrations_lock',
    'app.migrations',
    'SequelizeMeta',
    '__EFMigrationsHistory',
  ])('%s is migration history', (name) => {
    expect(grown(`${name}: id, n int4`)).toEqual([`${name} migrations`]);
  });

  it.each(['shedlock', 'watermill_offsets_outbox', 'kafka_offset', 'outbox_kafka_lock'])(
    '%s is bookkeeping',
    (name) => {
      expect(grown(`${name}: id, n int4`)).toEqual([`${name} bookkeeping`]);
    },
  );

  it('that the idle service writes is set aside, unless it has an amount or data of the input', () => {
    const background = ['ticks'];
    expect(grown('ticks: id, n int4', { background })).toEqual(['ticks background']);
    expect(grown('ticks: id, balance int4', { background })).toEqual(['ticks extra']);
    const ticks = (n: number) => state(work, table('ticks: id key, n int4', ['anna', n]));
    expect(judgeOf(() => ticks(1), { background, given: ['anna'] }).lines(ticks(2))).toEqual(['ticks n 2, not 1']);
  });

  it.each(['bird_migrations', 'locks', 'login_attempts', 'errors'])('%s is compared if the input writes it', (name) => {
    const rows = (count: number) =>
      state(table(`${name}: id serial key, result`, ...Array.from({ length: count }, (_, n) => [n + 1, 'failed'])));
    expect(judgeOf(() => rows(1)).lines(rows(2))).toEqual([`${name} copy`]);
  });
});

describe('what only a fault leaves', () => {
  const left = (declaration: string, clean: string[][], found: string[][]) =>
    judgeOf(() => state(work, table(declaration, ...clean))).lines(state(work, table(declaration, ...found)));

  it('may be a row in a log of errors or attempts', () => {
    expect(left('processing_errors: text', [], [['timeout']])).toEqual([]);
    expect(left('payment_attempts: status', [['ok']], [['failed'], ['ok']])).toEqual([]);
    expect(left('payment_attempts: status', [['ok']], [['ok'], ['ok']])).toEqual(['payment_attempts copy']);
    expect(left('failed_payments: id', [], [['p1']])).toEqual(['failed_payments extra']);
  });

  it('may be an inbox row that notes a duplicate', () => {
    expect(
      left(
        'inbox: id, status',
        [['e1', 'DONE']],
        [
          ['e1', 'DONE'],
          ['e1', 'DUPLICATE'],
        ],
      ),
    ).toEqual([]);
    expect(left('inbox: id key, status', [['e1', 'DONE']], [['e1', 'DUPLICATE']])).toEqual([]);
    expect(
      left(
        'inbox: id, status',
        [['e1', 'DONE']],
        [
          ['e1', 'DONE'],
          ['e1', 'DONE'],
        ],
      ),
    ).toEqual(['inbox copy']);
  });

  it.each([
    ['inbox: topic key, partition int4 key, offset int8 key', (offset: number) => ['orders', '0', String(offset)]],
    ['processed_messages: message_id key', (offset: number) => [`orders-0-${offset}`]],
  ])('may be one more offset in %s', (declaration, row) => {
    const differences = (...offsets: number[]) => left(declaration, [0, 1].map(row), offsets.map(row));
    expect([differences(0, 2), differences(0, 1, 2), differences(0)].map(({ length }) => length)).toEqual([0, 0, 1]);
  });

  it('is not a second row in an inbox that is all the work', () => {
    const stored = (...offsets: number[]) =>
      state(table('inbox: id, kafka_offset int8', ...offsets.map((offset) => ['e1', offset])));
    expect(judgeOf(() => stored(0)).lines(stored(0, 1))).toEqual(['inbox copy']);
  });

  it('may be an event on a retry topic, if the work was done after all', () => {
    const { lines, name } = judgeOf(() => state(work));
    const retry = event('orders-retry-0', null, { id: 'e1' });
    expect([lines(state(work, retry)), name(state({ ...work, rows: [] }, retry))]).toEqual([[], 'lost']);
  });
});

describe('ignore', () => {
  const end = (word: string) =>
    state(
      table('shop.orders: id key, note, data jsonb', ['o1', word, { lines: [{ tag: word, n: 1 }] }]),
      table('audit: text', ...(word === 'one' ? [] : [[word]])),
      event('orders.v1', 'o1', { id: 'e1', a: 1, b: 2, note: word }, { mood: word }),
      call('POST /mail', { to: 'anna', text: word }),
    );

  it('gets the exact entry for each difference, until none is left', () => {
    const ignore: string[] = [];
    for (let round = 0; round < 9; round++) {
      const { judge, expected } = judgeOf(() => end('one'), { ignore: [...ignore] });
      ignore.push(...judge.compare(expected, end('two')).slice(0, 1).map(ignoreEntryFor));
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

  it('takes short forms, and names the entries that match nothing', () => {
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
    const { lines, judge } = judgeOf(() => end('one'), { ignore });
    expect([lines(end('two')), judge.unusedIgnores()]).toEqual([[], ['orders', 'shop.orders.not']]);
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

  it.each([[[]], [[[at({ balance: 100, sends: 0 }), at({})]]]])('changes only with progress, learnt or not', (runs) => {
    const judge = new Judge({ runs, given: [], ignore: [], background: [], clock: () => NOW });
    const first = judge.fingerprint(at({}));
    const changes = [
      { attempts: 4 },
      { beat: 9 },
      { sends: 3 },
      { sends: 0 },
      { balance: 40 },
      { balance: 100 },
      { sent: stamp(1) },
    ];
    expect(changes.map((change) => judge.fingerprint(at(change)) === first)).toEqual([
      true,
      true,
      true,
      false,
      false,
      false,
      false,
    ]);
  });
});
