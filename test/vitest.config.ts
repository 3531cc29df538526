import { availableParallelism } from 'node:os';
import { dirname, join, relative, resolve, sep } from 'node:path';
import { fileURLToPath } from 'node:url';
import { configDefaults, defineConfig, type Plugin } from 'vitest/config';
import { BaseSequencer, type TestSpecification } from 'vitest/node';

const root = fileURLToPath(new URL('..', import.meta.url));

/** Tests import the sources for their types, but run the built code, which Node loads without a transform. */
const builtSources: Plugin = {
  name: 'built-sources',
  enforce: 'pre',
  resolveId(source, importer) {
    if (!importer || !source.startsWith('.')) return null;
    const path = relative(root, resolve(dirname(importer), source));
    // The build keeps only a bundle of the page, so its tests run the sources.
    if (path.startsWith(join('src', 'page', sep))) return null;
    return path.startsWith(`src${sep}`) ? { id: join(root, 'out', path.slice(4)), external: true } : null;
  },
};

/** The slowest files start first, so that no core is left alone with one of them at the end. */
const slowest = ['played', 'verify/verify', 'launcher', 'explore/', 'mutants', 'package', 'conformance', 'cli/'];

class SlowestFirst extends BaseSequencer {
  override async sort(files: TestSpecification[]): Promise<TestSpecification[]> {
    const rank = ({ moduleId }: TestSpecification) => (slowest.findIndex((part) => moduleId.includes(part)) + 99) % 99;
    return files.toSorted((one, other) => rank(one) - rank(other) || (one.moduleId < other.moduleId ? -1 : 1));
  }
}

export default defineConfig({
  plugins: [builtSources],
  test: {
    sequence: { sequencer: SlowestFirst },
    // The example is a separate project: test/project/package.test.ts runs its tests with the packed package.
    exclude: [...configDefaults.exclude, 'test/project/example/**'],
    server: { deps: { external: [/\/(?:out|dist)\/(?:[\w-]+\/)*[\w-]+\.js$/] } },
    // Every core has a worker, so helper threads of the garbage collector would only add work.
    execArgv: ['--enable-source-maps', '--single-threaded-gc'],
    // Loading all modules for each file would take longer than most tests, so the files of a worker share its process.
    isolate: false,
    setupFiles: ['test/support/own-memory.ts'],
    // One more worker would load all modules and start PostgreSQL again, which costs more than the waits that it fills.
    maxWorkers: availableParallelism(),
    // On a slow machine, starting PostgreSQL takes a long time.
    testTimeout: 60_000,
    hookTimeout: 60_000,
  },
});
