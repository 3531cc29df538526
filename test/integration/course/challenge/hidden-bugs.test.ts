// Bugs that the final tables do not show, or that a plain description of the run would not explain.

import { afterAll, expect, test } from 'vitest';
import type { PartTexts } from '../../../../src/course/challenge/edited-challenge.ts';
import { gradeCode } from '../../../../src/course/challenge/grade-code.ts';
import { loadFile } from '../../../../src/simulator/load/load.ts';
import { readScenario } from '../../../../src/simulator/load/scenario-files.ts';
import { openServer } from '../../../support/server.ts';
import { withSlowRows } from '../../../support/slow.ts';
import { billing, checkThenInsert, usual, withInbox } from './solutions.ts';

const server = openServer();
afterAll(() => server.close());

const lock = 'SELECT pg_advisory_lock(hashtext(:event_id))';
const unlock = lock.replace('_lock', '_unlock');
const keep = 'INSERT INTO bad_orders VALUES (:event_id, :value)';
const relay = (...lines: string[]) => ({ 'code:relay': lines.join('\n') });
const sendAll = ['for each row', 'send', 'UPDATE outbox SET sent = true WHERE event_id = :event_id', 'end'];

const losses: [name: string, id: string, texts: PartTexts, feedback: string][] = [
  [
    'a relay that selects the sent rows too',
    'mend-the-relay',
    relay('SELECT event_id, customer, amount FROM outbox', ...sendAll),
    'relay never stops sending order-2 to Kafka. Line 1 still returns order-2 after it was sent. Line 3 sends it again on every poll.',
  ],
  [
    'an early offset commit that a second instance would hide',
    'two-billings',
    billing(['commit offset', ...usual.slice(0, -1)], withInbox),
    'Boris never paid for order-2. Line 1 committed the offset',
  ],
  [
    'a session lock that outlives an error',
    'two-billings',
    billing(checkThenInsert(lock, 'BEGIN').toSpliced(-1, 0, unlock)),
    'billing-2 hangs on a lock that billing never releases. Line 1 took a session-level lock. Line 2 failed with a transient error, so line 9 never ran.',
  ],
  [
    'a session lock without an unlock',
    'two-billings',
    billing(checkThenInsert(lock, 'BEGIN')),
    'Line 1 took a session-level lock. The code ended without releasing it.',
  ],
  [
    'a savepoint without a COMMIT',
    'get-past-the-bad-order',
    billing([...usual.toSpliced(3, 0, 'SAVEPOINT s'), 'on bad data', 'ROLLBACK TO SAVEPOINT s', keep, 'commit offset']),
    'bad_orders. For order-2, line 11 ran, but no COMMIT followed, so it was rolled back. Line 12 committed the offset anyway.',
  ],
  [
    'the Kafka key as the deduplication key',
    'the-order-sent-twice',
    billing(usual.with(1, 'INSERT INTO inbox VALUES (:key) ON CONFLICT DO NOTHING'), withInbox),
    'Line 2 had already used the same value (Vera) for a different event, order-7. One Kafka key carries several events',
  ],
];

withSlowRows(test, { except: losses.slice(0, 1) }).each(losses)('%s loses', async (_, id, texts, feedback) => {
  const end = await gradeCode(loadFile(readScenario(id), 'en'), texts, server);
  expect(end.kind === 'lost' ? `${end.what.en} ${end.why.en}` : end.kind).toContain(feedback);
});

test('a relay may wait for a leaked lock, because its holder does the work', { tags: 'slow' }, async () => {
  const file = readScenario('mend-the-relay');
  const keys = 'instances: 2\n  faults: error\n  scripted: [other-orders, two-customers]';
  const text = file.text.replace(/searches:\n.*/, keys);
  const unsent = 'SELECT event_id, customer, amount FROM outbox WHERE NOT sent';
  const code = relay('SELECT pg_advisory_lock(1)', unsent, ...sendAll, 'SELECT pg_advisory_unlock(1)');
  expect(await gradeCode(loadFile({ ...file, text }, 'en'), code, server)).toMatchObject({ kind: 'won' });
});
