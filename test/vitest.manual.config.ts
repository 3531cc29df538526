// The suites outside CI. They have their own configuration, so that a plain `vitest` never starts them.

import { availableParallelism } from 'node:os';
import { defineConfig, mergeConfig, type TestUserConfig } from 'vitest/config';
import { projectConfig, rootOptions } from './support/base-config.js';

const minute = 60_000;
/** Maven may have to fetch Kafka first, and npm Node for Windows. */
const downloadTimeouts = { testTimeout: 10 * minute, hookTimeout: 10 * minute };

const projects: TestUserConfig[] = [
  {
    name: 'clients',
    dir: 'test/interop/clients',
    // The examples use every core, and a CPU-starved Kafka client loses its session.
    fileParallelism: false,
    maxConcurrency: availableParallelism(),
    // One lesson under every fault starts the JVM over a thousand times.
    testTimeout: 120 * minute,
  },
  { name: 'frameworks', dir: 'test/interop/frameworks', ...downloadTimeouts },
  { name: 'kafka', dir: 'test/interop/kafka', ...downloadTimeouts },
  { name: 'wine', dir: 'test/interop/wine', ...downloadTimeouts },
  {
    name: 'corpus',
    dir: 'test/corpus',
    fileParallelism: false,
    maxConcurrency: 4,
    // A verification starts the JVM about a hundred times.
    testTimeout: 60 * minute,
  },
  { name: 'mutants', include: ['test/mutants/matrix.ts'], testTimeout: 120 * minute },
  { name: 'path', include: ['test/cli/commands/course/whole-path.ts'], testTimeout: 30 * minute },
  { name: 'agreement', include: ['test/agreement/every-scenario.ts'], testTimeout: 10 * minute },
  { name: 'entries', include: ['test/agreement/entries/every-service.ts'], testTimeout: 15 * minute },
  {
    name: 'entry-findings',
    include: ['test/agreement/entries/record-findings.ts'],
    maxConcurrency: 3,
    testTimeout: 35 * minute,
  },
  { name: 'exposure', include: ['test/corpus/record-exposure.ts'], maxConcurrency: 3, testTimeout: 35 * minute },
  // This generator needs vitest to load the TypeScript test helpers.
  { name: 'races', include: ['scripts/record-races.ts'] },
];

export default defineConfig({
  test: {
    ...rootOptions,
    reporters: ['verbose'],
    projects: projects.map((test) => mergeConfig(projectConfig, { test })),
  },
});
