import { expect, test } from 'vitest';
import { findUnmarkedRequests } from '../../../src/verify/kinds/late-copy/unmarked-requests.ts';
import type { PlanningContext } from '../../../src/verify/plan/planning.ts';
import type { Input } from '../../../src/verify/service-file/service.ts';
import { record, request } from '../../support/verify/shop.ts';
import { createChecker, state, table } from './compare/states.ts';

const post = (path: string, body: object, changed: object = {}) =>
  ({ ...request('', path), body: JSON.stringify(body), ...changed }) as Input;

test.each<[string, Input[], number[]]>([
  ['the last request of an endpoint', [post('/hook', { id: 'e1' }), post('/hook', { id: 'e2' })], [1]],
  ['at most two endpoints', ['a', 'b', 'c'].map((id) => post(`/${id}`, { eventId: id })), [0, 1]],
  ['a request with a key in a header', [post('/pay', {}, { headers: { 'Idempotency-Key': 'k1' } })], [0]],
  ['no request without an id', [post('/pay', { amount: 30, payer: { id: 'p1' } })], []],
  ['no request with the id of an existing row', [post('/deposit', { id: 'a1' })], []],
  ['no request with a saved id', [post('/deposit', { id: '${saved.account}' })], []],
  ['no idempotent request', [post('/hook', { id: 'e1' }, { idempotent: true })], []],
  ['no request that must be sent once', [post('/hook', { id: 'e1' }, { isSentOnce: true })], []],
  ['no record', [record('e1', 2)], []],
])('selects %s', (_title, input, expected) => {
  const checkpoints = input.map(() => ({ state: state(table('accounts: id key', ['a1'])) }));
  const planning = { service: { input }, baseline: { checker: createChecker({ input }), runs: [{ checkpoints }] } };
  expect(findUnmarkedRequests(planning as unknown as PlanningContext)).toEqual(expected);
});
