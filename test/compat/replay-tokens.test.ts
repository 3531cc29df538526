import { describe, expect, test } from 'vitest';
import { cli, program } from '../support/cli.js';
import { summarizePicture } from './open-link.js';
import { pathOf, stored } from './stored.js';

interface Replay {
  readonly target: string;
  /** The options of the `explore` command that printed the token. */
  readonly options?: string;
  readonly token: string;
}

describe.each(['v0.5.0', 'v0.6.0', 'v0.7.0'])('release %s', (release) => {
  const replays: Replay[] = JSON.parse(stored(`${release}/replay-tokens.json`));

  test.each(replays)('a token for $target replays the same schedule', async (replay) => {
    const { target, options, token, ...expected } = replay;
    const { code, out, err } = await cli(['run', target, '--replay', token, '--format', 'json'], {
      cwd: pathOf(release),
    });
    expect(out, err).not.toBe('');
    expect({ exitCode: code, ...summarizePicture(JSON.parse(out).picture) }, options).toEqual(expected);
  });
});

describe('release v0.8.0', { tags: 'slow' }, () => {
  const replays: (Replay & { readonly module: string })[] = JSON.parse(stored('v0.8.0/replay-tokens.json'));

  test.each(replays)('a token for $module replays the same schedule', async (replay) => {
    const { target, module, options, token, ...expected } = replay;
    const args = ['run', target, '--module', module, '--replay', token, '--format', 'json'];
    const { code, out, err } = await program(args, { cwd: pathOf('v0.8.0') });
    expect(out, err).not.toBe('');
    expect({ exitCode: code, ...summarizePicture(JSON.parse(out).picture) }, options).toEqual(expected);
  });
});
