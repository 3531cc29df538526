// The steps of the build. A stamp records the inputs of a step's last complete run, so that the step can be skipped
// until they change.

import { createHash } from 'node:crypto';
import { existsSync, mkdirSync, readFileSync, renameSync, rmSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { globSync } from 'tinyglobby';

export const stepNames = ['content', 'bundles', 'postgres'] as const;
export type StepName = (typeof stepNames)[number];

interface Step {
  /** The modules that the step runs. They and all that they import are inputs. */
  readonly entryPoints: readonly string[];
  /** The patterns of its other inputs. */
  readonly files: readonly string[];
  /** One of the files or folders that the step writes. Without it, the step is stale. */
  readonly output: string;
}

interface Stamp {
  readonly modules: readonly string[];
  readonly hash: string;
}

const steps: Readonly<Record<StepName, Step>> = {
  content: {
    entryPoints: ['src/build/content.ts'],
    files: ['scenarios/**/*.yaml', 'course.yaml', 'src/course/check/trials/*.yaml', 'package*.json'],
    output: 'dist/scenarios.json',
  },
  bundles: { entryPoints: [], files: ['src/**', 'package*.json', 'tsconfig.json'], output: 'dist/node/index.js' },
  postgres: {
    entryPoints: ['src/build/postgres.ts', 'src/build/pglite-probes.ts'],
    files: ['node_modules/@electric-sql/pglite/package.json'],
    output: 'dist/postgres',
  },
};

/** Hashes the inputs first, so that an edit during `work` leaves the step stale. So does a failure. */
export async function runStep(root: string, name: StepName, work: () => Promise<void>): Promise<void> {
  const path = stampPath(root, name);
  rmSync(path, { force: true });
  const modules = await listModules(root, name);
  const stamp: Stamp = { modules, hash: hashInputs(root, name, modules) };
  await work();
  mkdirSync(dirname(path), { recursive: true });
  // Another test worker may read the stamp at any time.
  writeFileSync(`${path}.part`, JSON.stringify(stamp));
  renameSync(`${path}.part`, path);
}

export function isStepFresh(root: string, name: StepName): boolean {
  const path = stampPath(root, name);
  if (!existsSync(path) || !existsSync(join(root, steps[name].output))) return false;
  // A new import changes a module that is already on the list.
  const { modules, hash }: Stamp = JSON.parse(readFileSync(path, 'utf8'));
  return modules.every((file) => existsSync(join(root, file))) && hash === hashInputs(root, name, modules);
}

function stampPath(root: string, name: StepName): string {
  return join(root, 'node_modules/.cache/inbox-sim', `${name}.json`);
}

async function listModules(root: string, name: StepName): Promise<string[]> {
  const { build } = await import('esbuild');
  const { metafile } = await build({
    absWorkingDir: root,
    entryPoints: [...steps[name].entryPoints],
    bundle: true,
    platform: 'node',
    format: 'esm',
    packages: 'external',
    outdir: 'dist',
    write: false,
    metafile: true,
  });
  return Object.keys(metafile.inputs);
}

function hashInputs(root: string, name: StepName, modules: readonly string[]): string {
  const hash = createHash('sha256');
  for (const file of [...modules, ...globSync(steps[name].files, { cwd: root })].sort())
    hash.update(file).update(readFileSync(join(root, file)));
  return hash.digest('hex');
}
