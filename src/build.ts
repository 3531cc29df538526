// Writes `dist`, all of which is shipped. `node src/build.ts STEP...` runs only the named steps, as the tests do.

import { globSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { isStepFresh, runStep, type StepName, stepNames } from './build/steps.ts';

const root = join(import.meta.dirname, '..');

const actions: Readonly<Record<StepName, () => Promise<void>>> = {
  content: async () => (await import('./build/content.ts')).writeContent(),
  bundles: writeBundles,
  postgres: async () => (await import('./build/postgres.ts')).buildPostgres(),
};

const requested = stepNames.filter((name) => process.argv.includes(name));
if (requested.length > 0) {
  await runSteps(requested);
} else {
  // The archive and the probes take seconds, and their inputs rarely change.
  remove('dist/!(postgres)');
  await runSteps(stepNames.filter((name) => !isStepFresh(root, name)));
}

async function runSteps(names: readonly StepName[]): Promise<void> {
  for (const name of names) await runStep(root, name, actions[name]);
}

async function writeBundles(): Promise<void> {
  const { writeDeclarations } = await import('./build/declarations.ts');
  const { writeNodeBundle } = await import('./build/node-bundle.ts');
  const { writePageBundles } = await import('./build/page-bundles.ts');
  remove('dist/{types,node,page,lab}');
  await Promise.all([writeDeclarations(), writeNodeBundle(), writePageBundles()]);
}

function remove(pattern: string): void {
  for (const path of globSync(pattern, { cwd: root })) rmSync(join(root, path), { recursive: true });
}
