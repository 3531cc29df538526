import { mergeConfig } from 'vitest/config';
import base from '../../support/base-config.js';

export default mergeConfig(base, {
  test: {
    include: ['test/outside/wine/*.wine.ts'],
    reporters: ['verbose'],
    testTimeout: 10 * 60_000,
    // npm may have to fetch Node for Windows first.
    hookTimeout: 10 * 60_000,
  },
});
