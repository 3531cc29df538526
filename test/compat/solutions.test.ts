import { expect, test } from 'vitest';
import { cli } from '../support/cli.js';
import { withSlowRows } from '../support/slow.js';
import { pathOf, stored } from './stored.js';
import { parseWithoutWording } from './without-wording.js';

const fixChallenge = pathOf('v0.5.0/scenarios/challenge-two-billings.yaml');
const breakChallenge = pathOf('v0.4.0/scenarios/challenge-make-boris-pay-twice.yaml');
const sentences = ['message', 'reason', 'details'];

withSlowRows(test, { only: ['won', 'lost'] }).each([
  { name: 'won', challenge: fixChallenge, exitCode: 0 },
  { name: 'lost', challenge: fixChallenge, exitCode: 1 },
  { name: 'error', challenge: fixChallenge, exitCode: 2 },
  { name: 'moves', challenge: breakChallenge, exitCode: 0 },
])('the solution file $name keeps its result and its JSON', async ({ name, challenge, exitCode }) => {
  const args = ['run', challenge, '--solution', `${name}.yaml`, '--format', 'json'];
  const { code, out } = await cli(args, { cwd: pathOf('v0.5.0/solutions') });
  expect({ code, report: parseWithoutWording(out, sentences) }).toMatchObject({
    code: exitCode,
    report: parseWithoutWording(stored(`v0.5.0/solutions/${name}.json`), sentences),
  });
});
