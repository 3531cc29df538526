import { expect, test } from 'vitest';
import { memberNames } from '../../../../src/simulator/stored/words/background.ts';
import type { GroupChanged } from '../../../../src/simulator/trace/group-event.ts';

function group(state: string, ...members: [memberId: string, process: string | null, partitions: number[]][]) {
  return {
    kind: 'group-changed',
    group: 'g',
    state,
    generation: 1,
    members: members.map(([memberId, process, partitions]) => ({ memberId, process, instanceId: null, partitions })),
  } as const satisfies GroupChanged;
}

test('partitions are listed once they are assigned', () => {
  expect(memberNames(group('Stable', ['C1-1', 'C1', [0, 1]], ['C2-2', 'C2', []]))).toBe('C1 [0, 1], C2 []');
  expect(memberNames(group('PreparingRebalance', ['C1-1', 'C1', []], ['C2-2', 'C2', []]))).toBe('C1, C2');
});

test('member ids distinguish two incarnations of a process, and a member without a process', () => {
  expect(memberNames(group('PreparingRebalance', ['C1-1', 'C1', []], ['C1-3', 'C1', []], ['x-2', null, []]))).toBe(
    'C1-1, C1-3, x-2',
  );
});
