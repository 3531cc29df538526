// The suites in `weekly` and `manual`. They have their own configuration, so that a plain `vitest` never starts them.

import { availableParallelism } from 'node:os';
import { defineConfig, mergeConfig, type TestUserConfig } from 'vitest/config';
import { freshBuild, projectConfig, rootOptions } from './support/base-config.ts';

const minute = 60_000;
/** Maven may have to fetch Kafka first, and npm Node for Windows. */
const downloadTimeouts = { testTimeout: 10 * minute, hookTimeout: 10 * minute };

const projects: TestUserConfig[] = [
  {
    name: 'clients',
    dir: 'test/manual/clients',
    // The examples use every core, and a CPU-starved Kafka client loses its session.
    fileParallelism: false,
    maxConcurrency: availableParallelism(),
    // One lesson under every fault starts the JVM over a thousand times.
    testTimeout: 120 * minute,
  },
  { name: 'frameworks', dir: 'test/weekly/frameworks', ...downloadTimeouts },
  { name: 'kafka', dir: 'test/manual/kafka', ...downloadTimeouts },
  { name: 'wine', dir: 'test/manual/wine', ...downloadTimeouts },
  {
    name: 'corpus',
    dir: 'test/weekly/corpus',
    fileParallelism: false,
    maxConcurrency: 4,
    // A verification starts the JVM about a hundred times.
    testTimeout: 60 * minute,
  },
  { name: 'mutants', dir: 'test/weekly/mutants', testTimeout: 120 * minute },
  { name: 'entries', dir: 'test/weekly/entries', testTimeout: 15 * minute },
  { name: 'path', dir: 'test/manual/path', testTimeout: 30 * minute },
  { name: 'agreement', dir: 'test/manual/agreement', testTimeout: 10 * minute },
  { name: 'generators', dir: 'test/manual/generators', maxConcurrency: 3, testTimeout: 35 * minute },
];

export default defineConfig({
  test: {
    globalSetup: [freshBuild, ...rootOptions.globalSetup],
    reporters: ['verbose'],
    projects: projects.map((test) => mergeConfig(projectConfig, { test })),
  },
});
