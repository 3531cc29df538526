import { expect, it } from 'vitest';
import { codeTokens } from '../../../../../src/servers/postgres/sql/code.ts';
import {
  readsBeforeNonblockingLock,
  withBlockingLocks,
} from '../../../../../src/servers/postgres/sql/nonblocking-locks.ts';

it.each([
  ['SELECT pg_try_advisory_xact_lock(1)', false],
  ['SELECT pg_try_advisory_xact_lock(1) FROM t', true],
  ['DELETE FROM t WHERE id IN (SELECT id FROM t FOR UPDATE SKIP LOCKED)', false],
  ['SELECT FROM t WHERE NOT EXISTS (SELECT FROM u) FOR UPDATE NOWAIT', true],
  ['SELECT FROM t JOIN u USING (id) FOR UPDATE OF t', false],
])('%s reads before a nonblocking lock: %s', (text, expected) => {
  expect(readsBeforeNonblockingLock(codeTokens(text))).toBe(expected);
});

it.each([
  [" SELECT 'nowait' FROM t FOR UPDATE SKIP\nLOCKED -- nowait", " SELECT 'nowait' FROM t FOR UPDATE \n -- nowait"],
  [
    'AS $f$ SELECT pg_try_advisory_xact_lock(f($1), 2) $f$',
    'AS $f$ SELECT booleq(true, pg_advisory_xact_lock(f($1), 2) IS NOT NULL) $f$',
  ],
])('%j can be made to wait', (text, expected) => {
  expect(withBlockingLocks(text)).toBe(expected);
});
