import { mergeConfig } from 'vitest/config';
import base from '../../support/base-config.js';

export default mergeConfig(base, {
  test: {
    include: ['test/outside/real-kafka/*.kafka.ts'],
    // Maven may have to fetch Kafka first.
    testTimeout: 10 * 60_000,
    hookTimeout: 10 * 60_000,
  },
});
