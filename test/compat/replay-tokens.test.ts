import { existsSync, readdirSync } from 'node:fs';
import { expect, test } from 'vitest';
import { cli, program } from '../support/cli.ts';
import { summarizePicture } from './open-link.ts';
import { pathOf, stored } from './stored.ts';

interface Replay {
  readonly target: string;
  /** The options of the `explore` command that printed the token. */
  readonly options?: string;
  readonly token: string;
  readonly module?: string;
  readonly entry?: string;
}

const replays = readdirSync(pathOf('.'))
  .filter((release) => existsSync(pathOf(`${release}/replay-tokens.json`)))
  .flatMap((release) => {
    const ofRelease: Replay[] = JSON.parse(stored(`${release}/replay-tokens.json`));
    return ofRelease.map((replay) => [release, replay] as const);
  });

test.each(replays)('token %$, of %s, replays the same schedule or is refused', async (release, replay) => {
  const { target, module, entry, options, token, ...expected } = replay;
  const args = ['run', target, '--replay', token, '--format', 'json', '--lang', 'en'];
  if (module) args.push('--module', module);
  if (entry) args.push('--entry', entry);
  const { code, out, err } = await (module || entry ? program : cli)(args, { cwd: pathOf(release) });
  if (out === '') {
    expect(code).toBe(2);
    expect(err.replaceAll(/\s+/g, ' ')).toMatch(/valid only for the release that printed it.* --save /);
  } else expect({ exitCode: code, ...summarizePicture(JSON.parse(out).picture) }, options).toEqual(expected);
});

test('a saved counterexample with a lasting fault runs as expected', async () => {
  const args = ['test', 'lasting-fault.yaml', '--entry', 'relay=ignores-failed-send.cjs', '--lang', 'en'];
  const { code, out } = await program(args, { cwd: pathOf('v0.10.0/entries') });
  expect({ code, out }).toEqual({ code: 0, out: '✓ outbox-broken\n\n1 case: 1 passed\n' });
});
