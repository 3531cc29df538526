import { availableParallelism } from 'node:os';
import { fileURLToPath } from 'node:url';
import { convertPathToPattern } from 'tinyglobby';
import { configDefaults, defineConfig, mergeConfig, type TestUserConfig } from 'vitest/config';
import { BaseSequencer, type TestSpecification } from 'vitest/node';
import { projectConfig, rootOptions } from './test/support/base-config.js';
import { buildInputs } from './test/support/fresh-build.js';

const root = convertPathToPattern(fileURLToPath(new URL('.', import.meta.url)));

/** The slowest files start first, so that no core is idle at the end. */
const slowest = ['challenge/attack', 'lessons/runs', 'explore/', 'variant-matrix', 'conformance', 'cli/'];

class SlowestFirst extends BaseSequencer {
  override async sort(files: TestSpecification[]): Promise<TestSpecification[]> {
    const rank = ({ moduleId }: TestSpecification) => (slowest.findIndex((part) => moduleId.includes(part)) + 99) % 99;
    return files.toSorted((one, other) => rank(one) - rank(other) || (one.moduleId < other.moduleId ? -1 : 1));
  }
}

/** They run one after the other, so each has the machine to itself. */
const projects: TestUserConfig[] = [
  {
    name: 'unit',
    include: ['test/**/*.test.ts'],
    // The example is a user's project, whose tests the project `package` runs.
    exclude: [...configDefaults.exclude, 'test/{e2e,interop,corpus}/**', 'test/project/example/**'],
    // One more worker would load all modules and start PostgreSQL again, which costs more than the waits that it fills.
    maxWorkers: availableParallelism(),
  },
  // A verification mostly waits.
  { name: 'verify', dir: 'test/e2e/verify', maxWorkers: 2 },
  {
    name: 'package',
    dir: 'test/e2e/package',
    maxWorkers: 1,
    maxConcurrency: availableParallelism(),
    // The first build of a template downloads its dependencies.
    testTimeout: 10 * 60_000,
    hookTimeout: 10 * 60_000,
  },
  {
    name: 'browser',
    dir: 'test/e2e/browser',
    // Chromium and PostgreSQL use the other cores.
    maxWorkers: 1,
    // Writing the site runs every variant of every lesson.
    testTimeout: 10 * 60_000,
    expect: { poll: { timeout: 10_000 } },
  },
];

export default defineConfig({
  server: { watch: { ignored: [`${root}{out,dist}/**`] } },
  test: {
    ...rootOptions,
    // vitest does not see which tests depend on a source file, so a change reruns all that the filter selects.
    forceRerunTriggers: buildInputs.map((pattern) => `${root}${pattern}`),
    coverage: {
      include: ['out/**/*.js'],
      exclude: ['out/build.js', 'out/build/**'],
      reporter: ['text-summary', 'html'],
    },
    sequence: { sequencer: SlowestFirst },
    projects: projects.map((test, index) =>
      mergeConfig(projectConfig, { test: { ...test, sequence: { groupOrder: index + 1 } } }),
    ),
  },
});
