import { readFileSync } from 'node:fs';
import { Ajv } from 'ajv';
import { afterAll, expect, test } from 'vitest';
import { type Run, runBranch } from '../../../../src/simulator/engine/run.ts';
import { traceSchema } from '../../../../src/simulator/json-trace/document-schema.ts';
import { renderSnapshot } from '../../../../src/simulator/stored/snapshot/snapshot.ts';
import { branchDocument } from '../../../../src/simulator/stored/trace-document.ts';
import { loadValidScenario } from '../../../support/play.ts';
import { openServer } from '../../../support/server.ts';

const server = openServer();
afterAll(() => server.close());

const scenario = loadValidScenario(readFileSync(new URL('kafka-features.yaml', import.meta.url), 'utf8'));

async function playAll(): Promise<Run[]> {
  const runs: Run[] = [];
  for (const branch of scenario.branches) runs.push(await runBranch(scenario, branch, server));
  return runs;
}

test('the snapshot of transactions, groups, compaction and replicas', async () => {
  await expect(renderSnapshot({ scenario, variant: null }, await playAll())).toMatchFileSnapshot('kafka-features.txt');
});

test('their JSON trace follows its schema', async () => {
  const ajv = new Ajv();
  const { definitions } = traceSchema;
  const documents = (await playAll()).map((run) => branchDocument(run, 'en', () => ''));
  for (const { steps, final } of documents) {
    expect(
      ajv.validate({ definitions, type: 'array', items: { $ref: '#/definitions/step' } }, steps),
      ajv.errorsText(),
    ).toBe(true);
    expect(ajv.validate({ definitions, $ref: '#/definitions/final' }, final), ajv.errorsText()).toBe(true);
  }
  const [transactions, groups, logs] = documents;
  const out = { topic: 'out', partition: 0, transactionalId: 'copy' };
  expect(transactions?.final).toMatchObject({
    transactions: [{ transactionalId: 'copy', state: 'aborted', cause: 'timeout' }],
    markers: [
      { ...out, offset: 1, outcome: 'committed' },
      { ...out, offset: 3, outcome: 'aborted' },
      { ...out, offset: 5, outcome: 'aborted' },
    ],
    log: { out: { 0: ['committed', 'aborted', 'aborted'].map((state) => ({ transaction: { id: 'copy', state } })) } },
  });
  expect(transactions?.steps[5]?.changes.pendingOffsets).toEqual([
    { group: 'copier', topic: 'in', partition: 0, offset: 1, transactionalId: 'copy' },
  ]);
  expect(groups?.final).toMatchObject({
    groups: { both: { in: { 0: { committed: 1 } }, retry: { 0: { committed: null } } } },
    memberships: {
      both: {
        assignor: 'cooperative-sticky',
        members: [{ byTopic: { in: [0], retry: [0] } }, { byTopic: { in: [1], retry: [] } }],
      },
    },
    paused: [{ process: 'M1', topic: 'retry', partitions: [0] }],
  });
  expect(logs?.steps.flatMap(({ changes }) => changes.compacted ?? [])).toEqual([
    { topic: 'state', partition: 0, offsets: [0] },
  ]);
  expect(
    logs?.steps.flatMap(({ changes }) => changes.partitionReplicas ?? []).map(({ change, leader }) => [change, leader]),
  ).toEqual([
    ['in-sync', 1],
    ['offline', null],
    ['unclean-election', 2],
    ['in-sync', 2],
    ['election', 1],
  ]);
});
