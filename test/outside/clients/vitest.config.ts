import { availableParallelism } from 'node:os';
import { mergeConfig } from 'vitest/config';
import base from '../../support/base-config.js';

export default mergeConfig(base, {
  test: {
    include: ['test/outside/clients/**/*.clients.ts'],
    // The examples take every core, and a Kafka client that starves loses its session.
    fileParallelism: false,
    maxConcurrency: availableParallelism(),
    // One lesson under every fault starts the JVM over a thousand times.
    testTimeout: 120 * 60_000,
  },
});
