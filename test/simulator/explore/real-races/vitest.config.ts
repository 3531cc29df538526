import { mergeConfig } from 'vitest/config';
import base from '../../../support/base-config.js';

export default mergeConfig(base, { test: { include: ['test/simulator/explore/real-races/*.record.ts'] } });
