import { expect, test } from 'vitest';
import { planOvertaking } from '../../../src/verify/kinds/race/overtaking.ts';
import type { PlanningContext } from '../../../src/verify/plan/planning.ts';
import { request, shop } from '../../support/verify/shop.ts';

const kindByVerb = { SELECT: 'read', INSERT: 'write', UPDATE: 'write' } as Record<string, string>;
const toStatements = (shapes: readonly string[]) =>
  shapes.map((shape) => ({ shape, kind: kindByVerb[shape.split(' ')[0] ?? ''] ?? 'other' }));

/** Returns the statements that are held, if one input runs `held` in a transaction and the other runs `other`. */
function findHeld(held: readonly string[], other = held) {
  const checkpoints = [[], held, other]
    .map(toStatements)
    .map((statements) => ({ statements, transactions: [statements] }));
  const tables = ['accounts', 'audit', 'inbox', 'outbox'].map((name) => ({ name }));
  const roles = { tablesWithRole: (role: string) => [role] };
  const planning = {
    service: shop('', { input: [request('anna'), request('boris')] }),
    baseline: { runs: [{ checkpoints, end: { tables } }], checker: { roles } },
  } as unknown as PlanningContext;
  const change = { kind: 'commit', writes: [{ table: 'accounts', kind: 'update' }] } as const;
  const races = ([1, 2] as const).map((copies) => ({
    workload: { way: 'race', inputs: [0, 1], copies, interleaves: false } as const,
    faults: [{ kind: 'delay', faultPoint: { change, input: 0, occurrence: 1, next: null } } as const],
  }));
  return planOvertaking(races, planning).map(({ workload, faults: [fault] }) => [
    fault?.shape,
    fault?.earlierExecutions ?? 0,
    'copies' in workload && workload.copies,
  ]);
}

const update = 'UPDATE accounts SET balance = $1';
const event = 'INSERT INTO outbox VALUES ($1)';

test.each<[string, string[], string[] | undefined, unknown[]]>([
  ['between two writes', [event, update, 'COMMIT'], undefined, [[update, 0, 2]]],
  ['between two runs of one statement', [update, update, 'COMMIT'], undefined, [[update, 1, 2]]],
  ['after a function call', ['SELECT nextval(?)', update], undefined, [[update, 0, 2]]],
  [
    'not after a setting or its own inbox row',
    ['SET LOCAL x = ?', 'INSERT INTO inbox VALUES ($1)', update],
    undefined,
    [],
  ],
  ['not around a table that it does not use', ['INSERT INTO audit VALUES ($1)', update], [update], []],
  [
    'between a read and a write, on one instance and on two',
    ['SELECT balance FROM accounts', update],
    undefined,
    [
      [update, 0, 1],
      [update, 0, 2],
    ],
  ],
])('another input overtakes %s', (_, held, other, expected) => {
  expect(findHeld(held, other)).toEqual(expected);
});
