import { availableParallelism } from 'node:os';
import { fileURLToPath } from 'node:url';
import { convertPathToPattern } from 'tinyglobby';
import { configDefaults, defineConfig, mergeConfig, type TestUserConfig } from 'vitest/config';
import { BaseSequencer, type TestSpecification } from 'vitest/node';
import { freshBuild, projectConfig, rootOptions } from './test/support/base-config.ts';

const root = convertPathToPattern(fileURLToPath(new URL('.', import.meta.url)));

/** These files start first, so that no core is idle at the end of a project. `.ci/run` lists the slowest files. */
const slowest = [
  'smoke/',
  'challenge/grade-code',
  'suites/lessons/',
  'docs/challenges',
  'javascript/search',
  'explore/',
  'conformance/',
  'compat/',
  'cli/',
  'commands/',
  'e2e/verify/stress',
  'verify/compat',
  'verify/guide',
  'verify/correct-services',
  'verify/commands-and-helpers',
  'verify/slow-services',
  'verify/consumer-bugs',
  'verify/single-faults',
  'package/commands',
  'package/templates',
  'package/site',
  'package/git-install',
  'package/modules',
  'browser/search',
  'browser/engine.',
  'browser/offline',
  'browser/challenge',
];

function rank({ moduleId }: TestSpecification): number {
  const index = slowest.findIndex((part) => moduleId.includes(part));
  return index < 0 ? slowest.length : index;
}

class SlowestFirst extends BaseSequencer {
  override async sort(files: TestSpecification[]): Promise<TestSpecification[]> {
    return files.toSorted((one, other) => rank(one) - rank(other) || (one.moduleId < other.moduleId ? -1 : 1));
  }
}

const cores = availableParallelism();

/** For projects that download nothing. With extra certificates, each Node process takes several times as long to start. */
const offline = { NODE_EXTRA_CA_CERTS: '' };

/** They run one after the other, so each has the machine to itself. */
const projects: TestUserConfig[] = [
  {
    name: 'unit',
    dir: 'test',
    include: ['{unit,project}/**/*.test.ts'],
    env: offline,
  },
  {
    name: 'integration',
    dir: 'test',
    include: ['{integration,suites,compat}/**/*.test.ts'],
    env: offline,
  },
  {
    name: 'verify',
    dir: 'test/e2e/verify',
    env: offline,
    // A verification mostly waits. Six keep one core busy, and more only delay the replies to the services.
    maxWorkers: Math.min(2 * cores, 8),
    maxConcurrency: 3,
  },
  {
    name: 'package',
    dir: 'test/e2e/package',
    // The example is a user's project, whose tests run against the tarball.
    exclude: [...configDefaults.exclude, 'example/**'],
    // vitest runs the root's setup last, but the tarball's setup needs it.
    globalSetup: [...rootOptions.globalSetup, freshBuild, 'test/e2e/package/global-setup.ts'],
    // The first build of a template downloads its dependencies.
    testTimeout: 10 * 60_000,
  },
  {
    name: 'browser',
    dir: 'test/e2e/browser',
    globalSetup: [freshBuild],
    env: offline,
    maxWorkers: Math.min(cores, 4),
    // A test may run every variant of a lesson.
    testTimeout: 10 * 60_000,
    expect: { poll: { timeout: 10_000 } },
  },
];

export default defineConfig({
  server: { watch: { ignored: [`${root}dist/**`] } },
  test: {
    ...rootOptions,
    // One more worker would load all modules and start PostgreSQL again, which costs more than the waits that it fills.
    maxWorkers: cores,
    // vitest does not see which tests depend on a source file, so a change reruns all that the filter selects.
    forceRerunTriggers: ['src/**', 'scenarios/**/*.yaml', 'course.yaml', 'package*.json'].map(
      (pattern) => `${root}${pattern}`,
    ),
    coverage: {
      include: ['src/**/*.ts'],
      exclude: ['src/build.ts', 'src/build/**', 'src/page/**'],
      reporter: ['text-summary', 'html'],
    },
    sequence: { sequencer: SlowestFirst },
    projects: projects.map((test, index) =>
      mergeConfig(projectConfig, { test: { ...test, sequence: { groupOrder: index + 1 } } }),
    ),
  },
});
