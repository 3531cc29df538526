// The steps of the build. A stamp records the inputs of a step's last complete run, so that the step can be skipped
// until they change.

import { createHash } from 'node:crypto';
import { existsSync, mkdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { globSync } from 'tinyglobby';

export const stepNames = ['content', 'bundles', 'postgres'] as const;
export type StepName = (typeof stepNames)[number];

interface Step {
  readonly inputs: readonly string[];
  /** One of the files or folders that the step writes. Without it, the step is stale. */
  readonly output: string;
}

const sources = ['src/**', 'package*.json', 'tsconfig.json'];

export const steps: Readonly<Record<StepName, Step>> = {
  content: { inputs: [...sources, 'scenarios/**/*.yaml', 'course.yaml'], output: 'dist/scenarios.json' },
  bundles: { inputs: sources, output: 'dist/node/index.js' },
  postgres: {
    inputs: [
      'src/build/{postgres,pglite-*}.ts',
      'src/common/{base,platform}/**/*.ts',
      'src/common/model/sql.ts',
      'src/servers/postgres/**/*.ts',
      'node_modules/@electric-sql/pglite/package.json',
    ],
    output: 'dist/postgres',
  },
};

function stampPath(root: string, name: StepName): string {
  return join(root, 'node_modules/.cache/inbox-sim', `${name}.stamp`);
}

function hashInputs(root: string, name: StepName): string {
  const hash = createHash('sha256');
  for (const file of globSync(steps[name].inputs, { cwd: root }).sort())
    hash.update(file).update(readFileSync(join(root, file)));
  return hash.digest('hex');
}

/** Hashes the inputs first, so that an edit during `work` leaves the step stale. So does a failure. */
export async function runStep(root: string, name: StepName, work: () => Promise<void>): Promise<void> {
  const path = stampPath(root, name);
  const stamp = hashInputs(root, name);
  rmSync(path, { force: true });
  await work();
  mkdirSync(dirname(path), { recursive: true });
  writeFileSync(path, stamp);
}

export function isStepFresh(root: string, name: StepName): boolean {
  const path = stampPath(root, name);
  if (!existsSync(path) || !existsSync(join(root, steps[name].output))) return false;
  return readFileSync(path, 'utf8') === hashInputs(root, name);
}
