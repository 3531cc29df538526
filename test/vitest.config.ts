import { availableParallelism } from 'node:os';
import { dirname, join, relative, resolve, sep } from 'node:path';
import { fileURLToPath } from 'node:url';
import { configDefaults, defineConfig, type Plugin } from 'vitest/config';
import { BaseSequencer, type TestSpecification } from 'vitest/node';

const root = fileURLToPath(new URL('..', import.meta.url));

/** Tests name the sources, whose types they need, and run what the build has made of them: Node loads that as it is. */
const builtSources: Plugin = {
  name: 'built-sources',
  enforce: 'pre',
  resolveId(source, importer) {
    if (!importer || !source.startsWith('.')) return null;
    const path = relative(root, resolve(dirname(importer), source));
    // The build keeps only a bundle of the page, so its tests run the sources.
    if (path.startsWith(join('src', 'page', sep))) return null;
    return path.startsWith(`src${sep}`) ? { id: join(root, 'dist', path.slice(4)), external: true } : null;
  },
};

/** The files that take longest go first, so that no core is left with one of them at the end. */
const slowest = ['played', 'explore/', 'mutants', 'package', 'conformance', 'cli/'];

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
    // The example is a project of its own: test/project/package.test.ts runs its tests from the packed package.
    exclude: [...configDefaults.exclude, 'test/project/example/**'],
    server: { deps: { external: [/\/dist\/(?:[\w-]+\/)*[\w-]+\.js$/] } },
    execArgv: ['--enable-source-maps'],
    // To load everything anew for each file would take longer than most tests. The files of a worker share its process.
    isolate: false,
    setupFiles: ['test/support/own-memory.ts'],
    // PostgreSQL takes most of the time, in threads and processes of its own; vitest would leave one core to itself.
    maxWorkers: availableParallelism(),
    // Whoever runs alone on a slow machine waits long for PostgreSQL to start.
    testTimeout: 60_000,
    hookTimeout: 60_000,
  },
});
