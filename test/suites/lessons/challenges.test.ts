// `inbox-sim test` compares a challenge's snapshot, and grades its starter code, its solution, and each entry of
// `must-win` and `must-lose`.

import { expect, test } from 'vitest';
import { bundledChallengeIds } from '../../support/bundled.ts';
import { cli, plain } from '../../support/cli.ts';
import { root } from '../../support/pages.ts';

/** In CI, a missing snapshot is an error. */
const options = { cwd: root, env: { ...plain, CI: 'true' } };

test.each(bundledChallengeIds())('the challenge %s passes its tests', async (id) => {
  const { code, out } = await cli(['test', `scenarios/challenges/${id}.yaml`], options);
  expect({ code, out }).toEqual({ code: 0, out: `✓ ${id}\n\n1 case: 1 passed\n` });
});
