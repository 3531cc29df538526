import { rmSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { isStepFresh, runStep, stepNames } from '../../src/build/steps.ts';
import { inFolder } from '../support/cli.ts';
import { writeFiles } from '../support/write-files.ts';

const outputs = { 'dist/scenarios.json': '', 'dist/node/index.js': '', 'dist/postgres/data.tar': '' };

async function buildAll(root: string): Promise<void> {
  writeFiles(root, {
    'src/index.ts': '',
    'src/load.ts': '',
    'src/kernel.ts': '',
    'src/build/content.ts': "import '../load.ts';",
    'src/build/postgres.ts': '',
    'src/build/pglite-probes.ts': "await import('../kernel.ts');",
  });
  for (const name of stepNames) await runStep(root, name, async () => writeFiles(root, outputs));
}

function listStaleSteps(root: string): string[] {
  return stepNames.filter((name) => !isStepFresh(root, name));
}

test.each([
  ['README.md', []],
  ['scenarios/new.yaml', ['content']],
  ['src/index.ts', ['bundles']],
  ['src/load.ts', ['content', 'bundles']],
  ['src/kernel.ts', ['bundles', 'postgres']],
  ['node_modules/@electric-sql/pglite/package.json', ['postgres']],
])('after an edit of %s, the stale steps are %j', (file, stale) =>
  inFolder(async (root) => {
    await buildAll(root);
    writeFiles(root, { [file]: 'edited' });
    expect(listStaleSteps(root)).toEqual(stale);
  }),
);

test('a step is stale after it fails, and when its output is deleted', () =>
  inFolder(async (root) => {
    await buildAll(root);
    await expect(runStep(root, 'bundles', () => Promise.reject(new Error('failed')))).rejects.toThrow('failed');
    rmSync(join(root, 'dist/postgres'), { recursive: true });
    expect(listStaleSteps(root)).toEqual(['bundles', 'postgres']);
  }));

test('a step is stale after an edit during its run', () =>
  inFolder(async (root) => {
    await buildAll(root);
    await runStep(root, 'bundles', async () => writeFiles(root, { 'src/index.ts': 'edited' }));
    expect(listStaleSteps(root)).toEqual(['bundles']);
  }));

test('a step is stale after one of its modules is deleted', () =>
  inFolder(async (root) => {
    await buildAll(root);
    rmSync(join(root, 'src/kernel.ts'));
    expect(listStaleSteps(root)).toEqual(['bundles', 'postgres']);
  }));
