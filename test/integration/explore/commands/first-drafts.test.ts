// Scenarios as a new user writes them: one instance of each program, no table roles and no `when`. They are model-written.

import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { cli, inFolder } from '../../../support/cli.ts';
import { withSlowRows } from '../../../support/slow.ts';

const draft = (name: string) => readFileSync(new URL(`first-drafts/${name}.yaml`, import.meta.url), 'utf8');
const noFaults = ['--faults', 'none'];
const twoInstances = ['--processes', '2'];
const uniqueRace = draft('endpoint-race').replace('n int', 'n int UNIQUE');
const noAdvance = draft('lease-recovers').replace('  - advance: 1m\n', '');

const cases: [name: string, source: string, flags: string[], exitCode: number][] = [
  ['two instances of an endpoint race', draft('endpoint-race'), twoInstances, 1],
  ['one instance of an endpoint passes', draft('endpoint-race'), [], 0],
  ['two different pollers are two programs', draft('worker-and-reaper'), [...twoInstances, ...noFaults], 1],
  ['a reaper frees a job', draft('lease-recovers'), [], 0],
  ['a reaper frees a job without an advance step', noAdvance, [], 0],
  ['a reaper that waits two days is too late', noAdvance.replace('10 seconds', '2 days'), [], 1],
  ['a longer recovery waits for it', `${noAdvance.replace('10 seconds', '2 days')}recovery: 3d`, [], 0],
  ['a fenced lease passes in the branch with that number', draft('lease-fencing'), ['--branch', '2'], 0],
  ['a query is checked only at the end', draft('transient'), noFaults, 0],
  [
    'a query is checked after every commit',
    draft('transient').replace('message:', 'when: always, message:'),
    noFaults,
    1,
  ],
  ['drained cannot see a stranded job', draft('stranded-job'), [], 0],
  ['nothing is exercised', draft('stranded-job').replace(/INSERT INTO jobs.*/, ''), [], 3],
  ['a query has no rows to check', noAdvance.replace(/INSERT INTO jobs.*/, ''), noFaults, 3],
  ['a deadlock is a warning', draft('deadlock'), [], 0],
  ['a deadlock between two requests is a warning', draft('transfers'), [...twoInstances, ...noFaults], 0],
  ['a request that loses a race is a warning', uniqueRace, [...twoInstances, ...noFaults], 0],
  [
    'a handled error is no warning',
    uniqueRace.replace('respond', 'respond\n      on duplicate\n      respond'),
    [...twoInstances, ...noFaults],
    0,
  ],
  [
    'a request that fails in every order is no warning',
    uniqueRace.replace('n = :n', 'false'),
    [...twoInstances, ...noFaults],
    0,
  ],
  ['a counterexample keeps its request and its fault', draft('omitted-fault'), [], 1],
  ['an error handler reads a column of an empty result', draft('unbound-name'), twoInstances, 0],
];
const quickCases = [
  'two instances of an endpoint race',
  'a reaper frees a job without an advance step',
  'a query is checked after every commit',
  'nothing is exercised',
  'a deadlock is a warning',
  'a counterexample keeps its request and its fault',
];

withSlowRows(test, { except: quickCases }).each(cases)('%s', (_, source, flags, exitCode) =>
  inFolder(async (cwd) => {
    writeFileSync(join(cwd, 'a.yaml'), source);
    const { code, out } = await cli(['explore', 'a.yaml', '--quick', ...flags], { cwd });
    expect(code).toBe(exitCode);
    expect(out.replace(/Replay: .*/g, 'Replay: COMMAND').split('\nStatistics')[0]).toMatchSnapshot();
    for (const [, token = ''] of out.matchAll(/--replay (\S+)/g)) {
      const replay = await cli(['run', 'a.yaml', '--replay', token], { cwd });
      expect(replay.code, replay.out + replay.err).toBe(0);
    }
  }),
);
