import { seededRandom } from '../../../../src/common/base/random.ts';
import type { State } from '../../../../src/verify/model/state.ts';
import { call, commit, event, hex, iso, NOW, shifting, stamp, state, table, uuid } from './states.ts';

export const FAULTS = [
  'twice',
  'debit twice',
  'marker alone',
  'skipped',
  'event lost',
  'new event id',
  'phantom',
  'call twice',
  'other order',
  'item lost',
] as const;
export type Fault = (typeof FAULTS)[number];

const ID_STYLES = ['uuid', 'serial', 'hibernate', 'token', 'epoch'] as const;
const SEQUENCES = ['order', 'event', 'item'];
type Cell = string | number | object | null;

/** A shop with an inbox, accounts, orders, an outbox and a bank. The seed selects its implementation details. */
export function shop(seed: number) {
  const random = seededRandom(seed);
  const pick = <T>(values: readonly T[]): T => values[random(values.length)]!;
  const design = {
    orderIds: pick(ID_STYLES),
    eventIds: pick(ID_STYLES),
    eventIdIn: pick(['value', 'header', 'key'] as const),
    hasConstraint: pick([true, false]),
    deletesSent: pick([true, false]),
    hasIdempotencyKey: pick([true, false]),
    stampsEachSend: pick([true, false]),
    time: pick([iso, (seconds: number) => NOW + seconds * 1000, (seconds: number) => NOW / 1000 + seconds]),
    numbersInputs: pick([true, false]),
  };
  // Small numbers and equal inputs, so that ids and amounts are often equal by chance.
  const inputs = Array.from({ length: 1 + random(5) }, (_, index) => ({
    id: design.numbersInputs ? index + 1 : `e${index + 1}`,
    accountId: 1 + random(2),
    amount: 1 + random(3),
    items: 1 + random(2),
  }));
  const typeOf = (style: string) => ({ uuid: 'uuid', serial: 'serial', hibernate: 'int8' })[style] ?? 'text';
  const orderType = typeOf(design.orderIds).replace('serial', 'int8');

  /** The state after `count` inputs. A `disturbed` run had faults and handled them correctly. */
  function play(run: number, count: number, disturbed = false, fault?: { kind: Fault; at: number }): State {
    const chance = seededRandom(seed * 1000 + run);
    const sometimes = () => disturbed && chance(3) === 0;
    const counters = new Map<string, number>();
    let clock = run * 60;
    let drawn = 0;
    const next = (sequence: string, style: string): string | number => {
      let skipped = 0;
      if (sometimes()) skipped = style === 'hibernate' ? 50 : 1 + chance(2);
      const start = run === 2 ? 1000 * (SEQUENCES.indexOf(sequence) + 1) : 0;
      const value = (counters.get(sequence) ?? start) + 1 + skipped;
      counters.set(sequence, value);
      const fresh = seed * 7919 + run * 1000 + ++drawn;
      if (style === 'token') return `${hex(fresh, 4)}_Q${hex(fresh + 500, 6)}`;
      if (style === 'uuid') return uuid(fresh);
      return style === 'epoch' ? `${sequence}_${NOW + run * 60_000 + drawn}` : value;
    };
    const balances = [100, 100];
    const inbox: Cell[][] = [];
    const orders: Cell[][] = [];
    const items: Cell[][] = [];
    const outbox: Cell[][] = [];
    const records: State['records'][number][] = [];
    const calls: State['calls'][number][] = [];
    const send = (eventId: string | number, orderId: string | number, amount: number, createdAt: number) => {
      const at = design.time(design.stampsEachSend ? ++clock : createdAt);
      const value = { ...(design.eventIdIn === 'value' && { eventId }), orderId, amount, at };
      const headers = {
        ...(design.eventIdIn === 'header' && { id: eventId }),
        traceparent: hex(++drawn + run * 99, 32),
      };
      records.push(event('orders', design.eventIdIn === 'key' ? eventId : orderId, value, headers));
    };
    const work = ({ id, accountId, amount, items: lines }: (typeof inputs)[number], kind?: Fault) => {
      if (kind === 'phantom') send(next('event', design.eventIds), next('order', design.orderIds), amount, clock);
      const orderId = next('order', design.orderIds);
      const eventId = next('event', design.eventIds);
      const createdAt = ++clock;
      balances[accountId - 1]! -= kind === 'debit twice' ? 2 * amount : amount;
      orders.push([orderId, accountId, amount, stamp(createdAt)]);
      for (let line = kind === 'item lost' ? 1 : 0; line < lines; line++)
        items.push([next('item', 'serial'), orderId, 1]);
      const retried = sometimes();
      if (!design.deletesSent)
        outbox.push([eventId, { orderId, amount }, stamp(clock), Number(retried), retried ? 'timeout' : null]);
      if (kind !== 'event lost') {
        // With inputs numbered from 1, a small `orderId` could be the input's own id.
        const other = typeof orderId === 'number' && design.numbersInputs ? orderId + 1000 : null;
        const sent = kind === 'other order' ? (other ?? next('order', design.orderIds)) : orderId;
        do send(eventId, sent, amount, createdAt);
        while (sometimes());
      }
      if (kind === 'new event id') send(next('event', design.eventIds), orderId, amount, createdAt);
      const charge = (key: string) =>
        calls.push(
          call(
            `POST /orders/${orderId}/charge`,
            { amount },
            design.hasIdempotencyKey ? { 'idempotency-key': key } : {},
          ),
        );
      do charge(`charge-${id}`);
      while (design.hasIdempotencyKey && sometimes());
      if (kind === 'call twice') charge(uuid(++drawn));
    };
    for (const [index, input] of inputs.slice(0, count).entries()) {
      const kind = fault?.at === index ? fault.kind : undefined;
      if (kind !== 'skipped') inbox.push([input.id, stamp(++clock), sometimes() ? 2 : 1]);
      if (kind !== 'skipped' && kind !== 'marker alone') work(input, kind);
      if (kind === 'twice') work(input);
    }
    const mixed = <T>(values: T[]) =>
      disturbed
        ? values
            .map((value) => [chance(99), value] as const)
            .sort(([one], [other]) => one - other)
            .map(([, value]) => value)
        : values;
    return state(
      table('accounts: id serial key, balance int8', ...balances.map((balance, index) => [index + 1, balance])),
      table(
        `inbox: event_id ${design.numbersInputs ? 'int8' : 'text'} key, received_at timestamptz, attempts int4`,
        ...mixed(inbox),
      ),
      table(
        `items: id serial key, order_id ${orderType}${design.hasConstraint ? ' ->orders.id' : ''}, quantity int4`,
        ...mixed(items),
      ),
      table(
        `orders: id ${typeOf(design.orderIds)} key, account_id int8, amount int8, created_at timestamptz`,
        ...mixed(orders),
      ),
      table(
        `outbox: id ${typeOf(design.eventIds)} key, payload jsonb, sent_at timestamptz, retries int4, last_error`,
        ...mixed(outbox),
      ),
      ...mixed(records),
      ...mixed(calls),
    );
  }

  const checkpoints = (run: number) => Array.from({ length: inputs.length + 1 }, (_, count) => play(run, count));
  const runs = [checkpoints(1), checkpoints(2)];
  const commits = runs[0]!.slice(1).map(({ tables }, at) => commit(runs[0]![at]!.tables, tables));
  return {
    commits,
    polled: ['outbox'],
    shifted: { run: runs[1]!, shift: shifting('orders_id_seq', 'outbox_id_seq', 'items_id_seq') },
    design,
    inputs,
    play,
    random,
    runs,
    given: inputs.map((input) => JSON.stringify(input)),
  };
}
