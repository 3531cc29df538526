import { expect, test } from 'vitest';
import { loadScenario } from '../../../../src/simulator/scenario/load.ts';

test('an include without file access gets a specific hint', () => {
  expect(loadScenario('id: own\ninclude: ./steps.yaml\nsteps: [advance: 1s]')).toMatchObject({
    diagnostics: [{ code: 'schema-file', args: { problem: 'include-not-available' } }],
  });
});
