import { expect, test } from 'vitest';
import { findDeadLetteredInputs, requireProcessedInput } from '../../../../src/verify/baseline/failed-inputs.ts';
import type { BaselineRun, Checkpoint } from '../../../../src/verify/model/checkpoint.ts';
import type { Failure } from '../../../../src/verify/model/failure.ts';
import { CannotVerify } from '../../../../src/verify/model/setup-error.ts';
import type { State } from '../../../../src/verify/model/state.ts';
import { call, createChecker, event, state, table } from '../compare/states.ts';

const given = ['{"id":"e1","user":"anna"}', '{"id":"e2","user":"boris"}'];
const [first = '', second = ''] = given;
const orders = (...rows: string[][]) => table('orders: id key, customer', ...rows);
const cars = (...rows: string[][]) => table('parked_cars: id key, owner', ...rows);
const deadLetter = (value: string) => event('orders-dlq', null, value);
const sqlError = (code: string): Failure => ({ kind: 'statement', code, message: 'failed' });
const rejectedCall: Failure = { kind: 'call', stub: 'bank', request: 'POST /charges', status: 500 };

/** `failures` has the errors before the first input, and then those of each input. */
function review(states: State[], failures: Failure[][] = [], compare: string[] = []) {
  const checkpoints = states.map((checkpointState, index) => ({
    state: checkpointState,
    failures: (failures[index] ?? []).map((failure) => ({ failure })),
  })) as unknown as Checkpoint[];
  const { roles } = createChecker({ given, runs: [states], compare });
  try {
    requireProcessedInput({ checkpoints, log: [] } as unknown as BaselineRun, roles);
    return findDeadLetteredInputs(checkpoints, roles).map(({ input }) => input);
  } catch (error) {
    if (error instanceof CannotVerify) return error.setupError.kind;
    throw error;
  }
}

const nothing = state(orders());
const allDeadLettered = [nothing, state(orders(), deadLetter(first)), state(orders(), ...given.map(deadLetter))];
const oneOrder = orders(['e1', 'anna']);
const bothStored = [nothing, state(oneOrder), state(orders(['e1', 'anna'], ['e2', 'boris']))];
const charge = call('POST /charges');
const onlyCalls = [nothing, state(orders(), charge), state(orders(), charge, charge)];
const sameError = [[], [sqlError('42703')], [sqlError('42703')]];

test.each<[string, Parameters<typeof review>, string | number[]]>([
  ['get the same error and write nothing', [[nothing, nothing, nothing], sameError], 'inputs-fail'],
  ['get the same error and are dead-lettered', [allDeadLettered, sameError], 'inputs-fail'],
  ['only make a call that fails', [onlyCalls, [[], [rejectedCall], [rejectedCall]]], 'inputs-fail'],
  ['are dead-lettered without an error', [allDeadLettered], 'inputs-dead-lettered'],
  [
    'are dead-lettered with different errors',
    [allDeadLettered, [[], [sqlError('23502')], [sqlError('23514')]]],
    'inputs-dead-lettered',
  ],
  [
    'are dead-lettered, and get only an error that the idle service gets too',
    [allDeadLettered, Array(3).fill([sqlError('42P01')])],
    'inputs-dead-lettered',
  ],
  ['go to a dead-letter topic that `compare` lists', [allDeadLettered, [], ['orders-dlq']], []],
  ['are dead-lettered only in part', [[nothing, state(oneOrder), state(oneOrder, deadLetter(second))]], [1]],
  ['get the same error, but do their work', [bothStored, sameError], []],
  ['only make a call that succeeds', [onlyCalls], []],
  [
    'fill a business table with a name like that of dead letters',
    [[state(cars()), state(cars(['e1', 'anna'])), state(cars(['e1', 'anna'], ['e2', 'boris']))]],
    [],
  ],
])('a baseline whose inputs %s', (_, baseline, verdict) => {
  expect(review(...baseline)).toEqual(verdict);
});
