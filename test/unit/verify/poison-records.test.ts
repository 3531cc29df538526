import { expect, test } from 'vitest';
import type { Baseline } from '../../../src/verify/baseline/baseline.ts';
import { poisonKind } from '../../../src/verify/kinds/poison/poison.ts';
import { hasBadInput } from '../../../src/verify/model/schedule.ts';
import type { PlanningContext } from '../../../src/verify/plan/planning.ts';
import { record, shop } from '../../support/verify/shop.ts';
import { state, table, trainChecker } from './compare/states.ts';

/** The service stores an order with a positive amount, and dead-letters any other. */
function planPoison(orders: readonly (readonly [topic: string, amount: number])[]): string[] {
  const input = orders.map(([topic, amount], index) => record(`order-${index}`, amount, topic));
  const stored = orders.map(([, amount], index) => {
    const order = { id: `order-${index}`, product: 'tea', amount };
    return amount > 0
      ? { name: 'orders', values: [order.id, order.product, String(amount)] }
      : { name: 'dead_letters', values: [JSON.stringify(order)] };
  });
  const states = Array.from({ length: orders.length + 1 }, (_, count) => {
    const rowsOf = (name: string) => stored.slice(0, count).flatMap((row) => (row.name === name ? [row.values] : []));
    return state(
      table('dead_letters: payload', ...rowsOf('dead_letters')),
      table('orders: id key, product, amount int4', ...rowsOf('orders')),
    );
  });
  const checkpoints = [null, ...stored].map((row) => {
    const shape = `INSERT INTO ${row?.name}`;
    const parameters = row?.values.map((value) => Buffer.from(value));
    return { statements: row ? [{ kind: 'write', text: shape, shape, parameters }] : [], sideEffects: [] };
  });
  const { checker } = trainChecker(() => state(), { runs: [states, states], input });
  const service = shop('', { input });
  const run = { checkpoints: checkpoints.map((checkpoint, index) => ({ ...checkpoint, state: states[index] })) };
  const baseline = {
    checker,
    runs: [run, run],
    resources: { service },
    subscriptions: {},
    idleWrites: [],
  } as unknown as Baseline;
  return poisonKind
    .plan({ service, baseline } as PlanningContext)
    .filter((schedule) => !hasBadInput(schedule))
    .map(({ id, faults: [fault] }) => `${id} ${fault && 'shape' in fault ? fault.shape : fault?.kind}`);
}

test('a poison schedule rejects the write of a valid input rather than a dead letter', () => {
  expect(
    planPoison([
      ['a', 120],
      ['a', -50],
      ['a', 80],
    ]),
  ).toEqual(['poison-1 garbage', 'poison-2 INSERT INTO orders']);
});

test('if only a dead letter could be rejected, that schedule is left out', () => {
  expect(
    planPoison([
      ['a', -50],
      ['a', 120],
      ['b', 80],
    ]),
  ).toEqual(['poison-1 garbage', 'poison-2 garbage']);
});
