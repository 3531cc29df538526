import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { readArchive, readWaitOffset } from '../../../../src/servers/postgres/pglite/archive.js';
import { Backend } from '../../../../src/servers/postgres/pglite/backend.js';

let backend: Backend;
beforeAll(async () => {
  backend = await Backend.start(readArchive(), readWaitOffset());
  backend.runInternal('CREATE TABLE t(id int PRIMARY KEY, v int); INSERT INTO t VALUES (1, 0)');
});
afterAll(() => backend.close());

/** What `text` waits for, and where, while another transaction has written row 1 of `t` and holds advisory lock 7. */
function waitOf(text: string): unknown {
  backend.runInternal('BEGIN');
  backend.runInternal('UPDATE t SET v = 1 WHERE id = 1');
  const holder = Number(backend.runInternal('SELECT pg_current_xact_id()').rows[0]?.[0]);
  backend.runInternal('SELECT pg_advisory_xact_lock(7)');
  backend.runInternal("PREPARE TRANSACTION 'holder'");
  const { reply, wait } = backend.waitDetector.cancelOnWait(() => backend.script(text));
  backend.runInternal("ROLLBACK PREPARED 'holder'");
  const { kind, fields, mode } = wait ?? { kind: 0, fields: [], mode: 0 };
  return { code: reply.failure?.code, context: reply.context, kind, mode, fields, isHolder: fields[0] === holder };
}

describe('a wait', () => {
  it('is detected in the installed PGlite', () => {
    expect(backend.waitDetector.selfTest((text) => backend.script(text))).toBe(true);
    expect(backend.waitDetector.offset).toBe(readWaitOffset());
  });

  it('for a transaction is abandoned, and names the transaction', () => {
    expect(waitOf('UPDATE t SET v = 2 WHERE id = 1')).toMatchObject({
      ...{ code: '57014', context: 'while updating tuple (0,1) in relation "t"', kind: 5, mode: 5, isHolder: true },
    });
  });

  it('for an advisory lock is abandoned, and names its key', () => {
    expect(waitOf('SELECT pg_advisory_xact_lock(7)')).toMatchObject({
      ...{ code: '57014', kind: 10, mode: 7, fields: [expect.any(Number), 0, 7, 1] },
    });
  });

  it.each(['SELECT * FROM t', 'UPDATE t SET v = 2 WHERE id = 3'])(
    'is not reported for %s, or for the statement after it',
    (text) => {
      expect(waitOf(text)).toMatchObject({ code: undefined, kind: 0 });
      expect(backend.runInternal('SELECT 42').rows).toEqual([['42']]);
    },
  );
});

it('nextXid is the id that the next transaction gets', () => {
  const next = backend.waitDetector.nextXid();
  expect(backend.runInternal('SELECT pg_current_xact_id()').rows).toEqual([[String(next)]]);
  expect(backend.waitDetector.nextXid()).toBe(next + 1);
});

it.each([
  ['BEGIN', false],
  ['BEGIN ISOLATION LEVEL REPEATABLE READ', true],
  ['BEGIN ISOLATION LEVEL SERIALIZABLE', true],
])('%s keeps its snapshot: %s', (begin, keeps) => {
  backend.runInternal(begin);
  expect(backend.waitDetector.keepsSnapshot()).toBe(keeps);
  backend.runInternal('ROLLBACK');
});
