import { expect, test } from 'vitest';
import { cli } from '../support/cli.ts';
import { pathOf, stored } from './stored.ts';
import { parseWithoutWording } from './without-wording.ts';

const fixChallenge = pathOf('v0.5.0/scenarios/challenge-two-billings.yaml');
const breakChallenge = pathOf('v0.4.0/scenarios/challenge-make-boris-pay-twice.yaml');
const sentences = ['message', 'reason', 'details', 'missing'];

test.each([
  { name: 'won', release: 'v0.5.0', challenge: fixChallenge, exitCode: 0 },
  { name: 'lost', release: 'v0.5.0', challenge: fixChallenge, exitCode: 1 },
  { name: 'error', release: 'v0.5.0', challenge: fixChallenge, exitCode: 2 },
  { name: 'moves', release: 'v0.5.0', challenge: breakChallenge, exitCode: 0 },
  { name: 'schedule', release: 'v0.7.0', challenge: 'be-the-scheduler', exitCode: 0 },
])('the solution file $name keeps its result and its JSON', async ({ name, release, challenge, exitCode }) => {
  const args = ['run', challenge, '--solution', `${name}.yaml`, '--format', 'json'];
  const { code, out } = await cli(args, { cwd: pathOf(`${release}/solutions`) });
  expect({ code, report: parseWithoutWording(out, sentences) }).toMatchObject({
    code: exitCode,
    report: parseWithoutWording(stored(`${release}/solutions/${name}.json`), sentences),
  });
});

test.each([
  { key: 'culprit', folder: 'v0.10.0/culprit', flags: [] },
  { key: 'missing', folder: 'v0.11.0/missing', flags: [] },
  { key: 'authorHints', folder: 'v0.12.0/hints', flags: ['--hint', '2'] },
])('a losing solution keeps its JSON with the key $key', async ({ folder, flags }) => {
  const args = ['run', 'challenge.yaml', '--solution', 'solution.yaml', '--format', 'json', ...flags];
  const { code, out } = await cli(args, { cwd: pathOf(folder) });
  expect({ code, report: parseWithoutWording(out, sentences) }).toMatchObject({
    code: 1,
    report: parseWithoutWording(stored(`${folder}/solution.json`), sentences),
  });
});
