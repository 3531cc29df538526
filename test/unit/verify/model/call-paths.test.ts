import { expect, test } from 'vitest';
import { matchesCall, toPathPattern } from '../../../../src/verify/model/call-paths.ts';
import { call } from '../compare/states.ts';

test.each([
  ['/charges', '/charges', '/charges'],
  ['/charges/ch_17/capture?x=1', '/charges/ch_17/capture', '/charges/*/capture'],
  ['/users/anna/notify', '/users/anna/notify', '/users/*/notify'],
  ['/users/%D0%AF', '/users/%D0%AF', '/users/*'],
  ['/sessions/abcdef/close', '/sessions/ghijkl/close', '/sessions/*/close'],
  ['/users/%', '/users/%', '/users/%'],
])('%s, which is %s in the other run, has the path %s', (path, otherPath, pattern) => {
  expect(toPathPattern(call(`POST ${path}`), [call(`POST ${otherPath}`)], new Set(['anna', 'Я']))).toBe(pattern);
});

test('a side effect with a path matches only the calls to that path', () => {
  const requests = [
    'POST /charges/1?x=1',
    'POST /charges',
    'POST /charges/1/capture',
    'POST /refunds/1',
    'PUT /charges/1',
  ];
  const effect = { kind: 'call', stub: 'bank', method: 'POST' } as const;
  expect(requests.filter((request) => matchesCall({ ...effect, path: '/charges/*' }, call(request)))).toEqual([
    'POST /charges/1?x=1',
  ]);
  expect(requests.filter((request) => matchesCall(effect, call(request)))).toEqual(requests.slice(0, 4));
});
