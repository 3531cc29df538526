import { afterEach, describe, expect, it, vi } from 'vitest';
import type { State } from '../../../../src/verify/model/state.ts';
import { event, hex, iso, NOW, shifting, stamp, state, table, trainChecker, uuid } from './states.ts';

const DAY = 86_400;
const spell = (seed: number, alphabet: string, length: number) =>
  [...Buffer.from(hex(seed, length * 2), 'hex')].map((byte) => alphabet[byte % alphabet.length]).join('');
const base36 = 'abcdefghijklmnopqrstuvwxyz0123456789';
const base62 = `${base36}ABCDEFGHIJKLMNOPQRSTUVWXYZ`;
const bytes = (text: string) => `\\x${Buffer.from(text).toString('hex')}`;

afterEach(() => vi.unstubAllEnvs());

describe('a generated id', () => {
  const forms: Record<string, (seed: number) => string> = {
    UUID: uuid,
    'UUID in capitals': (seed) => uuid(seed).toUpperCase(),
    'UUID without dashes': (seed) => hex(seed, 32),
    ULID: (seed) => `01${spell(seed, '0123456789ABCDEFGHJKMNPQRSTVWXYZ', 24)}`,
    cuid: (seed) => `cm${spell(seed, base36, 23)}`,
    cuid2: (seed) => `t${spell(seed, base36, 23)}`,
    nanoid: (seed) => spell(seed, `${base62}_-`, 21),
    KSUID: (seed) => `2${spell(seed, base62, 26)}`,
    'short token': (seed) => `ORD-${hex(seed, 8)}`,
    snowflake: (seed) => String(1_234_567_890_123_456_789n + BigInt(seed)),
    'prefix and epoch': (seed) => `order_${NOW + seed}`,
  };

  describe.each(Object.entries(forms))('as %s', (_form, id) => {
    const end = (tea: number, milk: number, sentTea = tea, sentMilk = milk) =>
      state(
        table('orders: id key, product', [id(tea), 'tea'], [id(milk), 'milk']),
        event('out', null, { orderId: id(sentMilk), product: 'milk' }),
        event('out', null, { orderId: id(sentTea), product: 'tea' }),
      );
    const { lines } = trainChecker((run) => end(run, run + 10));

    it('is renamed, and not dropped', () => {
      expect(Array.from({ length: 30 }, (_, seed) => lines(end(seed + 20, seed + 60))).flat()).toEqual([]);
      expect(lines(end(3, 4, 4, 3))).toHaveLength(2);
      expect(lines(end(3, 4, 5, 4))).toEqual([`out value.orderId ${id(5)}, not ${id(3)}`]);
    });
  });

  it.each<[string, string, (id: string) => string]>([
    ['running text', 'text', (id) => `Order ${id} is paid.`],
    ['a path', 'text', (id) => `/orders/${id}?full=1`],
    ['JSON in a string', 'jsonb', (id) => JSON.stringify({ body: JSON.stringify({ id }) })],
    ['JSON in Base64', 'json', (id) => JSON.stringify({ payload: btoa(JSON.stringify({ id })) })],
    ['JSON in bytes', 'bytea', (id) => bytes(JSON.stringify({ id }))],
    ['its 16 bytes', 'bytea', (id) => `\\x${id.replaceAll('-', '')}`],
    ['a binary message', 'bytea', (id) => bytes(`\n$${id}\u0010\u001e`)],
    ['an array', '_uuid', (id) => `{${id}}`],
    ['another spelling', 'text', (id) => id.replaceAll('-', '').toUpperCase()],
  ])('is tracked inside %s', (_where, type, wrap) => {
    const end = (id: number, other = id) =>
      state(table('orders: id uuid key', [uuid(id)]), table(`notes: note ${type}`, [wrap(uuid(other))]));
    const { lines } = trainChecker(end);
    expect([lines(end(3)).length, lines(end(3, 4)).length]).toEqual([0, 1]);
  });

  it('is not renamed if it comes from the input or the seed data', () => {
    const users = table('users: id uuid key', [uuid(50)], [uuid(51)]);
    const end = (user: number, id: number) =>
      state(users, table('visits: user_id uuid, event_id uuid', [uuid(user), uuid(id)]));
    const start = state(users, table('visits: user_id uuid, event_id uuid'));
    const { lines } = trainChecker(() => end(50, 60), { start, given: [`{"id":"${uuid(60).toUpperCase()}"}`] });
    expect([lines(end(51, 60)), lines(end(50, 61))]).toEqual([
      [`visits user_id ${uuid(51)}, not ${uuid(50)}`],
      [`visits event_id ${uuid(61)}, not ${uuid(60)}`],
    ]);
  });

  it('in a seed row is renamed if every startup regenerates it', () => {
    const end = (run: number, balance = 70) =>
      state(table('accounts: id uuid key, balance int8', [uuid(run), balance]));
    const { lines } = trainChecker(end, { runs: [1, 2].map((run) => [end(run, 100), end(run)]) });
    expect([lines(end(3)), lines(end(3, 40))]).toEqual([[], ['accounts balance 40, not 70']]);
  });

  it('reveals two events that swap the customers of identical orders', () => {
    const end = (run: number, swap = 0) =>
      state(
        table('orders: id uuid key, customer uuid', ...[0, 1].map((n) => [uuid(run * 10 + n), uuid(run * 10 + 5 + n)])),
        ...[0, 1].map((n) =>
          event('out', null, { order: uuid(run * 10 + n), customer: uuid(run * 10 + 5 + (n ^ swap)) }),
        ),
      );
    const { lines } = trainChecker((run) => end(run));
    expect([lines(end(3)).length, lines(end(3, 1)).length]).toEqual([0, 2]);
  });
});

describe('a sequence value', () => {
  const end = (order: number, outbox: number, { quantity = 1, sent = order, key = 'serial' } = {}) =>
    state(
      table(`orders: id ${key} key, product_id int8, quantity int4, number`, [
        order,
        1,
        quantity,
        `ORD-${String(order).padStart(5, '0')}`,
      ]),
      table(`items: id ${key} key, order_id int8 ->orders.id, parent_ref int8`, [
        outbox + 7 + (outbox > 2000 ? 1000 : 0),
        order,
        order,
      ]),
      table(`outbox: id ${key} key, aggregate_id, payload jsonb`, [outbox, order, { orderId: order, quantity }]),
      event('out', order, { eventId: outbox, orderId: sent, productId: 1, quantity, text: `Order ${order} of 1 item` }),
    );
  const given = ['{"productId":1,"quantity":1}'];
  const shift = shifting('orders_id_seq', 'outbox_id_seq', 'items_id_seq');
  const order = (run: number) => (run === 1 ? 1 : 1001);

  describe.each(['serial', 'int8'])('of a key of type %s', (key) => {
    const { lines } = trainChecker((run) => (run === 1 ? end(1, 1, { key }) : end(1001, 2001, { key })), {
      given,
      shift,
    });

    it.each([
      [1, 1],
      [2, 1],
      [1, 2],
      [2, 2],
      [3, 2],
      [51, 101],
    ])('may be %i and %i when both were 1 in the baseline', (order, outbox) => {
      expect(lines(end(order, outbox, { key }))).toEqual([]);
    });

    it('is renamed without affecting an amount', () => {
      expect(lines(end(2, 2, { key, quantity: 2 }))).toEqual([
        'orders quantity 2, not 1',
        'outbox payload.quantity 2, not 1',
        'out value.quantity 2, not 1',
      ]);
    });
  });

  it('reveals an event for a rolled-back order', () => {
    const { lines } = trainChecker((run) => (run === 1 ? end(1, 1) : end(1001, 2001)), { given, shift });
    expect(lines(end(2, 1, { sent: 1 }))).toEqual(['out value.orderId 1, not 2']);
  });

  it('is renamed in the event even after the outbox row is deleted', () => {
    const sent = (...ids: number[]) =>
      state(table('outbox: id serial key, payload'), ...ids.map((id) => event('out', 'anna', { amount: 30 }, { id })));
    const { lines } = trainChecker((run) => sent(run === 1 ? 1 : 2001), { shift });
    expect([lines(sent(2)), lines(sent(2, 2)), lines(sent(2, 3)), lines(sent(1, 2))]).toEqual([
      [],
      [],
      ['out copy'],
      ['out copy'],
    ]);
  });

  it('is renamed in an 8-byte key', () => {
    const sent = (id: number, key = id) =>
      state(
        table('orders: id serial key', [id]),
        event('out', String.fromCharCode(key >> 8, key & 255).padStart(8, '\0'), 'placed'),
      );
    const sequences = [{ name: 'orders_id_seq', last: 0n, steps: [1024] }];
    const { lines } = trainChecker((run) => sent(run === 1 ? 1 : 1025), { shift: { offsets: 37, sequences } });
    expect([lines(sent(2)), lines(sent(2, 1))]).toEqual([[], ['out key 1, not 2']]);
  });

  it.each(['#', 'Debited #', '# RUB'])('is not confused with the amount in a record that contains "%s"', (form) => {
    const sent = (amount: number) =>
      state(table('outbox: id serial key, payload'), event('out', 'anna', form.replace('#', String(amount))));
    expect(trainChecker(() => sent(30)).lines(sent(60))).toHaveLength(1);
  });

  describe('in a column without a foreign key', () => {
    const holding = (id: number, value: number) =>
      state(table('orders: id serial key', [id]), table('customers: name key, order_no int8', ['anna', value]));
    const summary = ({ lines }: { lines: (found: State) => string[] }) => ({
      follows: lines(holding(2, 2)),
      stays: lines(holding(2, 1)),
    });

    it('is treated as a count if shifting the sequences does not change it', () => {
      expect(summary(trainChecker((run) => holding(order(run), 1), { shift }))).toEqual({
        follows: ['customers order_no 2, not 1'],
        stays: [],
      });
    });

    it('is treated as a reference if shifting the sequences changes it', () => {
      expect(summary(trainChecker((run) => holding(order(run), order(run)), { shift }))).toEqual({
        follows: [],
        stays: ['customers order_no 1, not 2'],
      });
    });

    it('raises a question if it is named like an id and appeared in no shifted run', () => {
      expect(summary(trainChecker(() => holding(1, 1)))).toEqual({ follows: ['? customers.order_no'], stays: [] });
    });
  });

  it('is tracked inside a hash and inside Protobuf', () => {
    const varint = (id: number) => (id < 128 ? [id] : [(id & 127) | 128, id >> 7]);
    const end = (id: number, amount = 30, sent = id) =>
      state(
        table('orders: id serial key, public', [id, `${hex(id, 9)}x`]),
        event('out', null, `\\x${Buffer.from([8, ...varint(sent), 16, amount]).toString('hex')}`),
      );
    const { lines } = trainChecker((run) => end(order(run)), { shift });
    expect([end(2), end(2, 60), end(2, 30, 1)].map(lines)).toEqual([
      [],
      ['out value.2 60, not 30'],
      ['out value.1 1, not 2'],
    ]);
  });

  it('is not confused with a key from the input', () => {
    const marks = (id: number) => state(table('processed: id int8 key', [id]));
    expect(trainChecker(() => marks(17), { given: ['{"id":17}'] }).lines(marks(18))).toEqual([
      'processed missing',
      'processed extra',
    ]);
  });

  it('is not confused with the id of a seed row', () => {
    const accounts = table('accounts: id serial key', [1], [2]);
    const payments = (...rows: number[][]) =>
      state(accounts, table('payments: id serial key, account_id int8 ->accounts.id', ...rows));
    const { lines } = trainChecker(() => payments([1, 1]), { start: payments() });
    expect([lines(payments([2, 1])), lines(payments([2, 2]))]).toEqual([[], ['payments account_id 2, not 1']]);
  });

  it('is resolved by event type in a column that references several tables', () => {
    const both = (order: number, payment: number) =>
      state(
        table('orders: id serial key', [order]),
        table('payments: id serial key', [payment]),
        table('outbox: aggregate_type, aggregate_id', ['order', order], ['payment', payment]),
      );
    const { lines } = trainChecker((run) => (run === 1 ? both(1, 1) : both(1001, 2001)), {
      shift: shifting('orders_id_seq', 'payments_id_seq'),
    });
    expect([lines(both(1, 2)), lines(both(3, 2))]).toEqual([[], []]);
  });
});

describe('a timestamp', () => {
  const date = (seconds: number) => new Date(NOW + seconds * 1000);
  const forms: Record<string, (seconds: number) => string | number | object> = {
    ISO: iso,
    PostgreSQL: stamp,
    'ISO with a zone': (seconds) => `${iso(seconds).slice(0, 19)}+03:00[Europe/Moscow]`,
    Go: (seconds) => `${stamp(seconds).slice(0, 23)} +0300 MSK m=+${seconds}.01`,
    HTTP: (seconds) => date(seconds).toUTCString(),
    Java: (seconds) => `Thu Oct ${date(seconds).getUTCDate()} ${iso(seconds).slice(11, 19)} UTC 2026`,
    Russian: (seconds) => `${date(seconds).getUTCDate()}.10.2026 ${iso(seconds).slice(11, 16)}`,
    compact: (seconds) => iso(seconds).replace(/\D/g, '').slice(0, 14),
    seconds: (seconds) => NOW / 1000 + seconds,
    fraction: (seconds) => NOW / 1000 + seconds + 0.25,
    milliseconds: (seconds) => NOW + seconds * 1000,
    nanoseconds: (seconds) => `${NOW + seconds * 1000}000000`,
    Jackson: (seconds) =>
      iso(seconds)
        .split(/\D/)
        .map(Number)
        .slice(0, seconds === 0 ? 5 : 7),
    protobuf: (seconds) => ({ seconds: String(NOW / 1000 + seconds), ...(seconds > 0 && { nanos: 5 }) }),
  };

  it.each(Object.entries(forms))(
    'as %s may shift by minutes, even if it is equal in both baseline runs',
    (_form, time) => {
      const end = (when: unknown) => state(event('out', null, { id: 'e1', when }));
      const { lines } = trainChecker(() => end(time(0)));
      expect([time(1), time(3000), time(2 * DAY - 9), null].map((when) => lines(end(when)).length)).toEqual([
        0, 0, 1, 1,
      ]);
    },
  );

  it('reveals a subscription that was extended twice', () => {
    const until = (time: string) => state(table('plans: id key, paid_until timestamptz', ['anna', time]));
    const fromNow = trainChecker((run) => until(stamp(30 * DAY + run)), { start: until(stamp(0)) });
    const fromSeed = trainChecker(() => until('2027-01-01 11:00:07+00'), { start: until('2027-01-01 10:00:07+00') });
    expect(fromNow.lines(until(stamp(30 * DAY + 99)))).toEqual([]);
    expect([fromNow.name(until(stamp(60 * DAY))), fromSeed.name(until('2027-01-01 12:00:07+00'))]).toEqual([
      'duplicated',
      'duplicated',
    ]);
  });

  it('is compared unchanged if it comes from the input, in any format', () => {
    const at = (time: string) => state(table('visits: at timestamptz', [time]));
    const { lines } = trainChecker(() => at('2026-10-15 12:00:01+00'), {
      given: ['{"at":"2026-10-15T15:00:01+03:00"}'],
    });
    expect(lines(at('2026-10-15 12:00:02+00'))).toHaveLength(1);
  });

  it('is not confused with an amount that looks like a timestamp', () => {
    const holding = (more: number) => state(table('accounts: id key, x int8', ['a1', NOW / 1000 + more]));
    expect(trainChecker(() => holding(30), { start: holding(0), given: ['30'] }).lines(holding(60))).toHaveLength(1);
  });

  it.each<[string, (seconds: number) => string | number]>([
    ['timestamptz', stamp],
    ['int8', (seconds) => NOW / 1000 + seconds],
  ])('as %s has the same offset from a moment in its run as in the baseline', (type, time) => {
    /** A run of ten seconds that begins at `start`, and writes after five. */
    const until = (start: number, distance: number): State => ({
      ...state(table(`parking: id key, x ${type}`, ['anna', time(start + 5 + distance)])),
      period: { from: NOW + start * 1000, to: NOW + (start + 10) * 1000 },
    });
    const { lines } = trainChecker((run) => until(run, 7200));
    const found = [until(9000, 7200), until(9000, 7203), until(9000, 7260), until(9000, 14_400), until(7201, 0)];
    expect(found.map((actual) => lines(actual).length)).toEqual([0, 0, 1, 1, 0]);
  });

  it('stored as a date changes only at midnight', () => {
    vi.stubEnv('TZ', 'UTC');
    let now = NOW;
    const on = (day: number) => state(table('orders: day date, number', [`2026-10-${day}`, `A-202610${day}`]));
    const { lines } = trainChecker(() => on(15), { clock: () => now });
    expect(lines(on(16))).toHaveLength(2);
    now += 9.5 * 3_600_000;
    expect(lines(on(16))).toEqual([]);
  });
});

describe('other data that varies between baseline runs', () => {
  const end = (run: number, amount = 30, status = 'PAID') =>
    state(
      table('payments: id key, status, details jsonb, note', [
        'p1',
        status,
        { amount, score: run / 7, origin: `box:${4000 + run}` },
        `Paid ${amount} in ${run}ms`,
      ]),
    );

  it('is ignored word by word, and listed', () => {
    const { lines, ignoredItems } = trainChecker(end);
    expect(lines(end(3))).toEqual([]);
    expect(lines(end(3, 60))).toEqual(['payments details.amount 60, not 30; note Paid 60 in 3ms, not Paid 30 in 1ms']);
    expect(ignoredItems()).toEqual([
      'payments.details.origin id',
      'payments.details.score varies',
      'payments.note varies',
    ]);
  });

  it.each([
    ['a status', (run: number) => end(1, 30, run === 1 ? 'PAID' : 'NEW')],
    ['an amount', (run: number) => end(1, 30 * run)],
    ['another enumerated word', (run: number) => state(table('orders: courier', [run === 1 ? 'Post' : 'Bike']))],
    ['a flag', (run: number) => state(event('out', null, { sent: run === 1 }))],
    [
      'the number of rows',
      (run: number) => state(table('orders: id uuid key', ...[[uuid(run)], [uuid(9)]].slice(0, run))),
    ],
  ])('is never %s', (_what, baselineSummary) => {
    expect(trainChecker(baselineSummary, { given: ['{"amount":30}'] }).lines(baselineSummary(2))).toHaveLength(1);
  });

  it('may be the name of the process, which changes between two events', () => {
    const sent = (...pids: number[]) =>
      state(...pids.map((pid, n) => event('out', `k${n}`, { n }, { source: `box:${pid}`, instance: uuid(pid) })));
    expect(trainChecker((run) => sent(4000 + run, 4000 + run)).lines(sent(4100, 4200))).toEqual([]);
  });
});
