import { describe, expect, it } from 'vitest';
import type { FaultKind } from '../../../../src/common/model/fault.ts';
import { shortestPaths } from '../../../../src/explore/counterexample/shortest-paths.ts';
import type { Move } from '../../../../src/explore/free-run/move.ts';
import { buildFaultMatrix, countSchedules, type State } from '../../../../src/explore/search/state-graph.ts';

type Next = readonly [actor: string, to: State, fault?: FaultKind];

function state(...next: Next[]): State {
  const edges = next.map(([actor, to, fault = null]) => ({
    move: { actor, action: 'commit', fault } as Move,
    to,
    pruned: false,
  }));
  return { edges, violated: null, done: true };
}

const end = (...violated: string[]): State => ({ edges: [], violated, done: true });

describe('a graph of states', () => {
  it('counts every path, however many share a state', () => {
    const last = end();
    const broken = end('no-lost-event');
    const middle = state(['a', last], ['b', broken]);
    const root = state(['a', middle], ['b', middle], ['c', last]);
    expect(countSchedules(root)).toEqual([
      { violated: [], count: 3n },
      { violated: ['no-lost-event'], count: 2n },
    ]);
  });

  it('counts more paths than a number can hold', () => {
    let root = end();
    for (let depth = 0; depth < 3000; depth++) root = state(['a', root], ['b', root]);
    expect(countSchedules(root)).toEqual([{ violated: [], count: 2n ** 3000n }]);
  });

  it('blames a fault only for violations that do not happen without it', () => {
    const fine = end();
    const lost = end('no-lost-event');
    const late = end('key-order');
    const root = state(
      ['a', state(['a', late])],
      ['a', lost, 'crash-after'],
      ['a', fine, 'lost-reply'],
      ['a', late, 'error'],
    );
    expect(buildFaultMatrix(root, new Map([['a', 'history']])).byOperation).toEqual([
      { operation: 'commit', fault: 'crash-after', verdict: 'violated', violated: ['no-lost-event'] },
      { operation: 'commit', fault: 'lost-reply', verdict: 'held', violated: [] },
      { operation: 'commit', fault: 'error', verdict: 'masked', violated: ['key-order'] },
    ]);
  });

  it('distinguishes the same operation in two programs, but not in two processes of one program', () => {
    const root = state(['a', end(), 'error'], ['b', end('no-lost-event'), 'error'], ['c', end(), 'error']);
    const { byOperation, byCallSite } = buildFaultMatrix(
      root,
      new Map(Object.entries({ a: 'history', b: 'relay', c: 'relay' })),
    );
    expect(byOperation.map(({ verdict }) => verdict)).toEqual(['violated']);
    expect(byCallSite.map(({ program, verdict }) => `${program} ${verdict}`)).toEqual([
      'history held',
      'relay violated',
    ]);
  });

  it('finds the shortest path to each state: fewest faults, then turns, then moves', () => {
    const goal = end('key-order');
    const byTurns = state(['b', state(['a', goal])]);
    const byMoves = state(['a', state(['a', state(['a', goal])])]);
    const root = state(['a', goal, 'crash-before'], ['a', byTurns], ['a', byMoves]);
    const [way] = shortestPaths(root, (state) => state === goal);
    expect(way?.map(({ actor }) => actor).join('')).toBe('aaaa');
    expect([...shortestPaths(root, () => true)]).toHaveLength(7);
  });
});
