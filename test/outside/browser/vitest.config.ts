import { mergeConfig } from 'vitest/config';
import base from '../../vitest.config.js';

export default mergeConfig(base, {
  test: {
    include: ['test/outside/browser/*.pages.ts'],
    // One line for each test shows the progress.
    reporters: ['verbose'],
    // Chromium and PostgreSQL use the other cores.
    maxWorkers: 1,
    // Writing the site plays every variant of every lesson.
    testTimeout: 10 * 60_000,
    expect: { poll: { timeout: 10_000 } },
  },
});
