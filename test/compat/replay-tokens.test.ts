import { expect, test } from 'vitest';
import { cli } from '../support/cli.js';
import { summarizePicture } from './open-link.js';
import { pathOf, stored } from './stored.js';

const replays: { target: string; token: string }[] = JSON.parse(stored('v0.5.0/replay-tokens.json'));

test.each(replays)('a token for $target replays the same schedule', async ({ target, token, ...expected }) => {
  const { code, out, err } = await cli(['run', target, '--replay', token, '--format', 'json'], {
    cwd: pathOf('v0.5.0'),
  });
  expect(out, err).not.toBe('');
  expect({ exitCode: code, ...summarizePicture(JSON.parse(out).picture) }).toEqual(expected);
});
