import { fileURLToPath } from 'node:url';
import { expect, test } from 'vitest';
import { cli } from '../../support/cli.ts';
import { withSlowRows } from '../../support/slow.ts';

const relay = fileURLToPath(new URL('xid8-relay.yaml', import.meta.url));

withSlowRows(test, { except: ['correct'] }).each([
  { branch: 'correct', code: 0, violated: undefined },
  { branch: 'by-id', code: 1, violated: ['no-lost-event'] },
  // Without the horizon. Its bookmark differs in every run, so the counterexample cannot expect it.
  { branch: 'number', code: 1, violated: ['no-lost-event'] },
])('a relay with a cursor on transaction ids gets a verdict: $branch', async ({ branch, ...expected }) => {
  const { code, out } = await cli([
    'explore',
    relay,
    '--quick',
    '--branch',
    branch,
    '--faults',
    'none',
    '--format',
    'json',
  ]);
  const { complete, counterexample } = JSON.parse(out);
  expect({ code, complete, violated: counterexample?.violated }).toEqual({ ...expected, complete: true });
});
