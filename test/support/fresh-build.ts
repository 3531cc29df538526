// Global setup. The tests run the build output, so every run, also in watch mode, first rebuilds it if it is stale.

import { spawnSync } from 'node:child_process';
import { createHash } from 'node:crypto';
import { existsSync, readFileSync, statSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { globSync } from 'tinyglobby';
import type { TestProject } from 'vitest/node';

declare module 'vitest' {
  interface ProvidedContext {
    hasBuildFailed: boolean;
  }
}

export const buildInputs = ['src/**', 'scenarios/**/*.yaml', 'course.yaml', 'package*.json', 'tsconfig.json'];

function hashInputs(root: string): string {
  const hash = createHash('sha256');
  for (const file of globSync(buildInputs, { cwd: root }).sort())
    hash.update(file).update(readFileSync(join(root, file)));
  return hash.digest('hex');
}

/** Returns false if the build fails. */
function buildIfStale(root: string): boolean {
  const stampFile = join(root, 'out/.stamp');
  const inputs = hashInputs(root);
  // The timestamps detect a build that ran outside this setup, possibly from different sources.
  const modified = (file: string) => statSync(join(root, file), { throwIfNoEntry: false })?.mtimeMs;
  const stamp = () => JSON.stringify([inputs, modified('out/index.js'), modified('dist/node/index.js')]);
  if (existsSync(stampFile) && readFileSync(stampFile, 'utf8') === stamp()) return true;
  const { status } = spawnSync('npm run build', {
    cwd: root,
    shell: true,
    stdio: ['ignore', 2, 2],
    timeout: 10 * 60_000,
  });
  if (status === 0) writeFileSync(stampFile, stamp());
  return status === 0;
}

export default function setup(project: TestProject): void {
  const { root, watch } = project.config;
  const build = () => {
    const hasFailed = !buildIfStale(root);
    // An exception would end watch mode. There, require-build.ts fails the tests instead.
    if (hasFailed && !watch) throw new Error('The build failed.');
    project.provide('hasBuildFailed', hasFailed);
  };
  build();
  project.onTestsRerun(build);
}
