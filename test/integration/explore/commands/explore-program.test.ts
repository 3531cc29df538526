import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { expect, test } from 'vitest';
import { quoteForPosix } from '../../../../src/common/text/visible.ts';
import { actorRace, handlerRace, insertUnlessStored } from '../../../support/autocommit.ts';
import { cli, inFolder } from '../../../support/cli.ts';
import { sharedServer } from '../../../support/embedded-server.ts';
import { historyWorld } from '../../../support/explore.ts';

const script = fileURLToPath(new URL('../../../support/programs/history.mjs', import.meta.url));
const correct = [process.execPath, script].map(quoteForPosix).join(' ');

test('finds a bug in an external handler, and the token and the saved scenario fail until it is fixed', {
  tags: 'slow',
}, async () => {
  await inFolder(async (cwd) => {
    writeFileSync(join(cwd, 'small.yaml'), historyWorld([0]));
    const wrong = ['--program', `${correct} applied-after-failed-commit`];
    const flags = ['--faults', 'error', '--format', 'json', '--save', 'broken.yaml'];
    const { code, out } = await cli(['explore', 'small.yaml', '--quick', ...wrong, ...flags], { cwd });
    const { complete, counterexample } = JSON.parse(out);
    expect([code, complete, counterexample.steps.length]).toEqual([1, true, 2]);
    expect(counterexample.mistakes).toEqual([{ kind: 'applied-after-failed-commit', process: 'p', step: 2 }]);
    expect(readFileSync(join(cwd, 'broken.yaml'), 'utf8')).not.toContain('history.mjs');
    const run = (...args: string[]) => cli(['run', ...args], { cwd });
    const replay = ['small.yaml', '--replay', counterexample.token];
    expect(await run(...replay)).toMatchObject({ code: 2, err: expect.stringContaining('add --program') });
    expect(await run(...replay, ...wrong)).toMatchObject({ code: 1, err: '' });
    expect(await run('broken.yaml', ...wrong)).toMatchObject({ code: 1, err: '' });
    expect(await run('broken.yaml', '--program', correct)).toMatchObject({ code: 0, err: '' });
  });
});

test('warns of SELECT, then INSERT in the first schedule, although the primary key prevents a violation', {
  tags: 'slow',
}, async () => {
  const flags = ['--program', `history=${correct} select-then-insert`, '--processes', '2', '--budget', '1'];
  const { code, out } = await cli(['explore', 'duplicate-900', '--quick', ...flags]);
  expect(code).toBe(3);
  expect(out).toContain('violates no invariant of this scenario: SELECT, then INSERT');
});

test('does not blame a correct handler if a buggy relay in the scenario violates an invariant', async () => {
  const { code, out } = await cli([
    'explore',
    'fresh-id-per-publish',
    '--quick',
    '--program',
    correct,
    '--budget',
    '1',
    '--format',
    'json',
  ]);
  const { counterexample, stateless } = JSON.parse(out);
  expect([code, counterexample, stateless.builtInBreaksToo]).toEqual([3, null, true]);
});

test('--postgres gives a built-in variant the same table as the embedded PostgreSQL', { tags: 'slow' }, async () => {
  const args = ['explore', 'split-transaction-bug', '--quick', '--faults', 'lost-reply', '--format', 'json'];
  const resultOf = async (...more: string[]) => {
    const { code, out } = await cli([...args, ...more]);
    const { complete, callSites, counterexample } = JSON.parse(out);
    return { code, complete, callSites, violated: counterexample.violated };
  };
  expect(await resultOf('--postgres', (await sharedServer()).url)).toEqual(await resultOf());
});

test.each([
  ['processes', handlerRace([insertUnlessStored])],
  ['actors', actorRace],
])('a saved autocommit race between %s also fails on a real server', { tags: 'slow' }, (_, source) =>
  inFolder(async (cwd) => {
    writeFileSync(join(cwd, 'race.yaml'), source);
    await cli(['explore', 'race.yaml', '--quick', '--faults', 'none', '--save', 'saved.yaml'], { cwd });
    const { code, out } = await cli(['run', 'saved.yaml', '--postgres', (await sharedServer()).url], { cwd });
    expect({ code, out }).toEqual({ code: 0, out: expect.stringContaining('e1 has 2 rows') });
  }),
);
