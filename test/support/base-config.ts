import { dirname, join, relative, resolve, sep } from 'node:path';
import { fileURLToPath } from 'node:url';
import { defineConfig, type Plugin } from 'vitest/config';

const root = fileURLToPath(new URL('../..', import.meta.url));

/** vitest maps coverage back to the sources only for the modules that it loads itself, which is slower. */
const external = !process.argv.includes('--coverage');

/** Tests import the sources for their types, but run the built code, which Node loads without a transform. */
const builtSources: Plugin = {
  name: 'built-sources',
  enforce: 'pre',
  resolveId(source, importer) {
    if (!importer || !source.startsWith('.')) return null;
    const path = relative(root, resolve(dirname(importer), source));
    // The build keeps only a bundle of the page, so its tests run the sources.
    if (path.startsWith(join('src', 'page', sep))) return null;
    return path.startsWith(`src${sep}`)
      ? { id: join(root, 'out', path.slice(4).replace(/ts$/, 'js')), external }
      : null;
  },
};

const tags = [
  { name: 'slow', description: 'Left out of the gate, which `.ci/run` runs. `.ci/run all` runs it.' },
  { name: 'matrix', description: 'Repeats a browser test beyond the sample of CI. `npm run test:browser` runs it.' },
  { name: 'posix', description: 'Skipped on Windows.', ...(process.platform === 'win32' && { skip: true }) },
  { name: 'linux', description: 'Skipped on other systems.', ...(process.platform !== 'linux' && { skip: true }) },
];

/** A search makes much short-lived garbage, which a larger young generation collects less often. */
const youngGenerationFlag = '--max-semi-space-size=48';

export const rootOptions = { globalSetup: ['test/support/fresh-build.ts', 'test/support/state-root.ts'] };

export const projectConfig = defineConfig({
  plugins: [builtSources],
  test: {
    tags,
    server: { deps: { external: external ? [/\/out\/(?:[\w-]+\/)*[\w-]+\.js$/] : [] } },
    execArgv: ['--enable-source-maps', youngGenerationFlag],
    // Loading all modules for each file would take longer than most tests, so the files of a worker share its process.
    isolate: false,
    setupFiles: ['test/support/require-build.ts', 'test/support/own-memory.ts', 'test/support/unicode-prompts.ts'],
    // Only a hung test should reach these, also on a slow machine.
    testTimeout: 180_000,
    hookTimeout: 180_000,
  },
});
