import { fileURLToPath } from 'node:url';
import { defineConfig } from 'vitest/config';

const sourceFolder = fileURLToPath(new URL('../../src/', import.meta.url)).replaceAll('\\', '/');

/**
 * Node loads these sources itself, which is faster. vitest loads the page, which has JSX and CSS, and everything for a
 * coverage report, which covers only the modules that vitest loads.
 */
const nativeSources = process.argv.includes('--coverage')
  ? []
  : [new RegExp(`${RegExp.escape(sourceFolder)}(?!page/)`)];

/** Node keeps each source there with its types stripped, also for threads and child processes. */
const compileCache = fileURLToPath(new URL('../../node_modules/.cache/inbox-sim/compiled', import.meta.url));

const tags = [
  { name: 'slow', description: 'Left out of the gate, which `.ci/run` runs. `.ci/run all` runs it.' },
  { name: 'matrix', description: 'Repeats a browser test beyond the sample of CI. `npm run test:browser` runs it.' },
  { name: 'posix', description: 'Skipped on Windows.', ...(process.platform === 'win32' && { skip: true }) },
  { name: 'linux', description: 'Skipped on other systems.', ...(process.platform !== 'linux' && { skip: true }) },
];

/** A search makes much short-lived garbage, which a larger young generation collects less often. */
const youngGenerationFlag = '--max-semi-space-size=48';

export const rootOptions = { globalSetup: ['test/support/state-root.ts'] };

/** The global setup of a project in which every test needs `dist`. */
export const freshBuild = 'test/support/fresh-build.ts';

export const projectConfig = defineConfig({
  test: {
    tags,
    server: { deps: { external: nativeSources } },
    env: { NODE_COMPILE_CACHE: compileCache },
    execArgv: ['--enable-source-maps', youngGenerationFlag],
    // Loading all modules for each file would take longer than most tests, so the files of a worker share its process.
    isolate: false,
    setupFiles: ['test/support/build-on-read.ts', 'test/support/own-memory.ts', 'test/support/unicode-prompts.ts'],
    // Only a hung test should reach these, also on a slow machine.
    testTimeout: 180_000,
    hookTimeout: 180_000,
  },
});
