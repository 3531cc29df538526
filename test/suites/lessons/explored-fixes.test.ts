import { expect, test } from 'vitest';
import { cli } from '../../support/cli.ts';

test.for([
  ['payment-provider', 'one-charge-per-order'],
  ['fencing-token', 'one-shipment-per-order'],
  ['missed-notification', 'drained'],
] as const)('explore finds the bug of %s, and passes its fix', { tags: 'slow' }, async ([id, invariant]) => {
  const bug = await cli(['explore', id, '--branch', '1']);
  const fix = await cli(['explore', id, '--branch', '2']);
  expect(bug).toMatchObject({ code: 1, out: expect.stringMatching(`Violated:\\s${invariant}\\.`) });
  expect(fix).toMatchObject({ code: 0, out: expect.stringContaining('Complete.') });
});
