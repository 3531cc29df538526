import { test } from 'vitest';
import { withSlowRows } from '../../../support/slow.ts';
import { expectSameAsNode, generateProgram, listSeeds } from './harness.ts';
import { runtimeGenerators } from './runtime-probes.ts';

const seeds = listSeeds(10);

withSlowRows(test, { except: seeds.slice(0, 2) }).each(seeds)(
  'timers and dates behave as in Node in generated program %i',
  (seed) => expectSameAsNode(generateProgram(seed, runtimeGenerators, 5)),
);
