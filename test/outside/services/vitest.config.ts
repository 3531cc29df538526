import { mergeConfig } from 'vitest/config';
import base from '../../support/base-config.js';

export default mergeConfig(base, {
  test: {
    include: ['test/outside/services/*.services.ts'],
    passWithNoTests: true,
    maxConcurrency: 3,
    // A verification starts the JVM about a hundred times.
    testTimeout: 60 * 60_000,
  },
});
