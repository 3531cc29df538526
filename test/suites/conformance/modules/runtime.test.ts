import { test } from 'vitest';
import { expectSameAsNode, generateProgram, listSeeds } from './harness.js';
import { runtimeGenerators } from './runtime-probes.js';

test.for(listSeeds(10))('timers and dates behave as in Node in generated program %i', { tags: 'slow' }, (seed) =>
  expectSameAsNode(generateProgram(seed, runtimeGenerators, 5)),
);
