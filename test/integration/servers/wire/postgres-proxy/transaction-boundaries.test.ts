import { expect, test } from 'vitest';
import { encodeMessage } from '../../../../../src/servers/wire/postgres-framing/messages.ts';
import { Slot } from '../../../../../src/servers/wire/postgres-proxy/replication/slot.ts';
import { StatementTracker } from '../../../../../src/servers/wire/postgres-proxy/statements.ts';

test.each([
  ['ROLLBACK TO a', 1],
  ['ROLLBACK WORK TO SAVEPOINT a', 1],
  ['rollback transaction /* retry */ to a', 1],
  ['SELECT 1 -- ; commit', 1],
  ['ROLLBACK WORK', null],
  ['SELECT 1; END; -- done', null],
  ["PREPARE TRANSACTION 'a'", null],
  ['COMMIT AND NO CHAIN', null],
  ['COMMIT AND CHAIN', 0],
  ['COMMIT; BEGIN', 0],
])('after one write and %j, the write count of the transaction block is %s', (sql, writes) => {
  const tracker = new StatementTracker();
  const statements = ['BEGIN', 'DELETE FROM a', sql, 'DELETE FROM b'].map((text) =>
    tracker.read(encodeMessage('Q', Buffer.from(`${text}\0`)), text),
  );
  expect(statements.map((statement) => statement?.writesBefore)).toEqual([null, 0, 1, writes]);
});

test.each([
  { actions: 'BC', unconfirmed: 0 },
  { actions: 'BIUC', unconfirmed: 1 },
  { actions: 'BICBCBDC', unconfirmed: 2 },
])('the wal2json v2 actions $actions leave $unconfirmed transactions unconfirmed', ({ actions, unconfirmed }) => {
  const slot = new Slot('relay', 'relay', 'wal2json', null);
  for (const [at, action] of [...actions].entries())
    slot.trackMessage(BigInt(at + 1), Buffer.from(JSON.stringify({ action, xid: 700 })));
  expect(slot.state.unconfirmed).toBe(unconfirmed);
});
