// Global setup. The tests run the build output, so every run, also in watch mode, first rebuilds it if it is stale.

import { execSync } from 'node:child_process';
import { createHash } from 'node:crypto';
import { existsSync, readFileSync, statSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { globSync } from 'tinyglobby';
import type { TestProject } from 'vitest/node';

export const buildInputs = ['src/**', 'scenarios/**/*.yaml', 'course.yaml', 'package*.json', 'tsconfig.json'];

function hashInputs(root: string): string {
  const hash = createHash('sha256');
  for (const file of globSync(buildInputs, { cwd: root }).sort())
    hash.update(file).update(readFileSync(join(root, file)));
  return hash.digest('hex');
}

/** @throws if the build fails. */
export function buildIfStale(root: string): void {
  const stampFile = join(root, 'out/.stamp');
  const inputs = hashInputs(root);
  // The times reveal a build that ran without us, possibly from other sources.
  const modified = (file: string) => statSync(join(root, file), { throwIfNoEntry: false })?.mtimeMs;
  const stamp = () => JSON.stringify([inputs, modified('out/index.js'), modified('dist/node/index.js')]);
  if (existsSync(stampFile) && readFileSync(stampFile, 'utf8') === stamp()) return;
  execSync('npm run build', { cwd: root, stdio: ['ignore', 2, 2], timeout: 10 * 60_000 });
  writeFileSync(stampFile, stamp());
}

export default function setup(project: TestProject): void {
  const build = () => buildIfStale(project.config.root);
  build();
  project.onTestsRerun(build);
}
