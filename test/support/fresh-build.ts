// Global setup. The tests run the build output, so every run, also in watch mode, first rebuilds it if it is stale.

import { spawnSync } from 'node:child_process';
import type { TestProject } from 'vitest/node';
import { isBuildFresh } from '../../scripts/build-stamp.mjs';

declare module 'vitest' {
  interface ProvidedContext {
    hasBuildFailed: boolean;
  }
}

/** Returns false if the build fails. */
function buildIfStale(root: string): boolean {
  if (isBuildFresh(root)) return true;
  const { status } = spawnSync('npm run build', {
    cwd: root,
    shell: true,
    stdio: ['ignore', 2, 2],
    timeout: 10 * 60_000,
  });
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
