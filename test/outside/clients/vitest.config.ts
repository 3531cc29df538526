import { availableParallelism } from 'node:os';
import { mergeConfig } from 'vitest/config';
import base from '../../support/base-config.js';

export default mergeConfig(base, {
  test: {
    include: ['test/outside/clients/**/*.clients.ts'],
    // The examples use every core, and a CPU-starved Kafka client loses its session.
    fileParallelism: false,
    maxConcurrency: availableParallelism(),
    // One lesson under every fault starts the JVM over a thousand times.
    testTimeout: 120 * 60_000,
  },
});
