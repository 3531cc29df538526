import { afterAll, expect, test } from 'vitest';
import { limits } from '../../../../src/common/base/limits.ts';
import { wordings } from '../../../../src/simulator/messages/wordings.ts';
import { evidenceNotes } from '../../../../src/simulator/report/findings/evidence-notes.ts';
import { storedLimits } from '../../../../src/simulator/stored/limits.ts';
import { runFindings } from '../../../../src/simulator/stored/problems/run-findings.ts';
import { storedWords } from '../../../../src/simulator/stored/words/en.ts';
import { play } from '../../../support/play.ts';
import { openServer } from '../../../support/server.ts';
import { send, shop } from '../../../support/shop.ts';

const server = openServer();
afterAll(() => server.close());

test('drained names the record that fails a batch, and stored output stays as released', async () => {
  const insert = '{ C: "INSERT INTO done VALUES ($1, 0)", params: [e2], expect: { error: 23514 } }';
  const runs = [await play(server, shop('drained', [send('e1'), send('e2'), 'C: { fetch: 2 }', insert]))];
  const sentence = 'group main is stuck at record 1 of orders partition 0 (e2): each delivery fails (23514).';
  expect(evidenceNotes(runs, 'shop.yaml')).toBe(`shop.yaml: drained: ${sentence}\n`);
  expect(runFindings(runs, wordings.en, limits.report)[0]?.text).toContain(sentence);
  expect(runFindings(runs, storedWords, storedLimits)[0]?.text).toContain('orders-0@0 (e1): it stays unresolved.');
});

test('notes count the truncated evidence', async () => {
  const steps = ['W: { produce: { topic: orders, value: { event_id: e }, count: 11 } }', 'C: { commit-offset: 11 }'];
  expect(evidenceNotes([await play(server, shop('no-lost-event', steps))], 'shop.yaml')).toBe(
    'shop.yaml: no-lost-event: showing 10 violations; 1 more omitted\n',
  );
});
