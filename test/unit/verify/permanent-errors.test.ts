import { expect, test } from 'vitest';
import type { LogRecord } from '../../../src/common/model/record.ts';
import type { Baseline } from '../../../src/verify/baseline/baseline.ts';
import { kindDefinitions } from '../../../src/verify/kinds/kinds.ts';
import { mayRecover } from '../../../src/verify/kinds/recovery/plan.ts';
import { withOperation } from '../../../src/verify/model/call-operation.ts';
import { pathOf } from '../../../src/verify/model/call-paths.ts';
import { firstFaultPoint, isRefusedSend, type Schedule } from '../../../src/verify/model/schedule.ts';
import { externalTarget, toCallEffect } from '../../../src/verify/model/side-effect.ts';
import type { Call } from '../../../src/verify/model/state.ts';
import { findFaultPoints } from '../../../src/verify/plan/fault-points.ts';
import type { PlanningContext } from '../../../src/verify/plan/planning.ts';
import { isLowPriority } from '../../../src/verify/plan/selection.ts';
import { findDamage } from '../../../src/verify/run/bad-input/other-inputs.ts';
import { isRetry } from '../../../src/verify/run/faults/permanent-error.ts';
import { record, shop } from '../../support/verify/shop.ts';
import { call, event, lineOf, state, table, trainChecker } from './compare/states.ts';

const ids = ['order-a', 'order-b'];
const service = shop('', { input: ids.map((id, index) => record(id, 20 + index)) });

/** Plans the low-priority schedules of a kind, for a consumer that sends these calls and events for each order. */
function planSchedules(kind: Schedule['kind'], send: (id: string) => (Call | LogRecord)[]): Schedule[] {
  const sent = [[], ...ids.map(send)];
  const checkpoints = sent.map((own, index) => ({
    state: state(...sent.slice(0, index + 1).flat()),
    statements: [],
    sideEffects: own.map((item) => ({
      effect: 'stub' in item ? toCallEffect(item) : { kind: 'produce', topic: item.topic },
      rows: [],
    })),
  }));
  const states = checkpoints.map((checkpoint) => checkpoint.state);
  const { checker } = trainChecker(() => state(), { runs: [states, states], input: service.input });
  const run = { checkpoints, end: states.at(-1) };
  const baseline = { checker, runs: [run, run], resources: { service }, idleWrites: [] } as unknown as Baseline;
  const planning = { service, baseline, faultPoints: findFaultPoints(service, baseline) } as PlanningContext;
  return kindDefinitions[kind].plan(planning).filter(isLowPriority);
}

function plan(...args: Parameters<typeof planSchedules>): string[] {
  return planSchedules(...args).map((schedule) => {
    const [fault] = schedule.faults;
    const effect = isRefusedSend(fault) ? fault.send : firstFaultPoint(schedule)!.change;
    const name = `${schedule.id} ${pathOf(effect) ?? externalTarget(effect)}`;
    return withOperation(name, effect.kind === 'call' ? effect.operation : undefined);
  });
}

const pay = (id: string) => [
  call('POST /login', { user: 'shop' }),
  call('POST /charges', { id }),
  call(`POST /charges/${id}/capture`),
  event('invoices', id, { id }),
  event('orders.dlq', id, { id, error: 'late' }),
];

test('each path gets a 429, and each further one an outage that is numbered after the others', () => {
  expect([...plan('rate-limit', pay), ...plan('outage', pay)]).toEqual([
    'rate-limit-1 /login',
    'rate-limit-2 /charges',
    'rate-limit-3 /charges/*/capture',
    'outage-4 /charges',
    'outage-5 /charges/*/capture',
  ]);
});

test('an outage of a further path gets a second fault, but a bad input does not', () => {
  const tombstone: Schedule = {
    id: 'poison-3',
    kind: 'poison',
    workload: { way: 'past-bad-input', lastInput: 1 },
    faults: [{ kind: 'garbage', input: 1, content: 'tombstone' }],
  };
  expect([...planSchedules('outage', pay), tombstone].map(mayRecover)).toEqual([true, true, false]);
});

test('an operation that a header names is an endpoint, numbered after the paths and topics', () => {
  const store = (id: string) => [
    call('POST /', { id }, { 'x-amz-target': 'DynamoDB_20120810.GetItem' }),
    call('POST /', { id, total: 1 }, { 'x-amz-target': 'DynamoDB_20120810.PutItem' }),
    call('POST /charges', { id }),
    event('invoices', id, { id }),
  ];
  expect((['rate-limit', 'outage', 'refusal'] as const).flatMap((kind) => plan(kind, store))).toEqual([
    'rate-limit-1 / GetItem',
    'rate-limit-2 /charges',
    'rate-limit-3 / PutItem',
    'outage-3 /charges',
    'outage-4 / PutItem',
    'refusal-1 / GetItem',
    'refusal-2 /charges',
    'refusal-3 invoices',
    'refusal-4 / PutItem',
  ]);
});

test('a request that every input sends, or a dead letter, is never refused', () => {
  expect(plan('refusal', pay)).toEqual(['refusal-1 /charges', 'refusal-2 /charges/*/capture', 'refusal-3 invoices']);
});

test('a request that only one input sends is refused only if it has a value of that input', () => {
  const sendFirst = (id: string) => (id === ids[0] ? [call('POST /token'), call('POST /welcome', { id })] : []);
  expect(plan('refusal', sendFirst)).toEqual(['refusal-1 /welcome']);
});

test.each([
  ['the same body', '{"id":"a","attempt":1}', false, true],
  ['another counter, if the input has values of its own', '{"id":"a","attempt":2}', true, true],
  ['another counter otherwise', '{"id":"a","attempt":2}', false, false],
  ['a batch with another input', '[{"id":"a","attempt":1},{"id":"b","attempt":1}]', true, false],
  ['a report of the failure', '{"id":"a","attempt":1,"error":"refused"}', true, false],
])('%s: %s is a retry (%s, %s)', (_, body, mayVary, expected) => {
  expect(isRetry([body], ['{"id":"a","attempt":1}'], mayVary)).toBe(expected);
});

const payments = (...rows: [id: string, status: string][]) =>
  table('payments: order_id, status, amount int4', ...rows.map(([id, status]) => [id, status, 20 + ids.indexOf(id)]));
const total = (amount: number) => table('totals: product key, amount int4', ['tea', amount]);
const states = [
  state(payments(), total(0)),
  state(payments(['order-a', 'paid']), total(20)),
  state(payments(['order-a', 'paid'], ['order-b', 'paid']), total(41)),
] as const;

test.each([
  ['nothing of its own', state(payments(['order-b', 'paid']), total(21)), []],
  ['a failed row', state(payments(['order-a', 'failed'], ['order-b', 'paid']), total(21)), []],
  ['its row twice', state(payments(['order-a', 'paid'], ['order-a', 'paid'], ['order-b', 'paid']), total(61)), []],
  ['no row of the other input', state(payments(['order-a', 'failed']), total(0)), ['payments missing']],
  [
    'the other row twice',
    state(payments(['order-a', 'failed'], ['order-b', 'paid'], ['order-b', 'paid']), total(21)),
    ['payments copy'],
  ],
])('the damage to other inputs, if a refused one leaves %s', (_, found, expected) => {
  const { checker } = trainChecker(() => state(), { runs: [states, states], input: service.input });
  const controlState = state(payments(['order-b', 'paid']), total(21));
  const refused = { input: 0, changes: checker.compare(states[0], states[1]), controlState };
  const expectation = { checker, service, baselineState: states[2], laterInputs: [1], refused };
  const { lacking, duplicates } = findDamage(expectation, found);
  expect([...lacking, ...duplicates].map(lineOf)).toEqual(expected);
});
