import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { exploreScenario } from '../../../../src/index.ts';
import { cli } from '../../../support/cli.ts';
import { serviceFile } from '../../../support/entries/services.ts';
import { consumer, exploreJsonWith, exploreTextWith, idempotentInsert } from '../../../support/explore-file.ts';

const lostUpdate = readFileSync('test/support/conditions/textbook/lost-update.wrong.yaml', 'utf8');
const twoEvents = readFileSync('test/manual/bench/designs/inbox.yaml', 'utf8');
const correct = consumer(`${idempotentInsert}\ncommit offset`);

async function summarize(source: string, ...flags: string[]) {
  const { code, conditions = [] } = await exploreJsonWith(source, flags);
  return { code, ...Object.fromEntries(conditions.map(({ condition, status }) => [condition, status])) };
}

test('a lost update fails without a flag, in the command and the library', async () => {
  expect(await summarize(lostUpdate)).toMatchObject({ code: 1, races: 'failed' });
  expect(await exploreScenario({ yaml: lostUpdate })).toMatchObject({ verdict: 'violated' });
});

test.each([
  ['survives: []', []],
  ['survives: all', ['--quick']],
  ['', ['--quick']],
  ['', ['--sample', '5']],
])('no condition is tested with "%s" and the flags %j', async (line, flags) => {
  expect(await summarize(`${lostUpdate}${line}\n`, ...flags)).toEqual({ code: 0 });
});

test('quick conflicts with thorough', async () => {
  const { code, err } = await cli(['explore', 'duplicate-900', '--quick', '--thorough']);
  expect([code, err]).toEqual([2, expect.stringMatching(/--quick.*--thorough/)]);
  await expect(exploreScenario('duplicate-900', { quick: true, thorough: true })).rejects.toThrow(
    'quick cannot be used with thorough',
  );
});

test('a condition that runs out of budget holds to its depth, unless it was asked for', async () => {
  const flags = ['--faults', 'none', '--budget', '12'];
  const { code, complete, depth } = await exploreJsonWith(twoEvents, flags);
  expect({ code, complete, depth }).toEqual({ code: 0, complete: false, depth: 1 });
  expect(await exploreTextWith(twoEvents, flags)).toMatch(/The\s+budget\s+for\s.*\sended\s+after\s+depth\s+1\./s);
  expect(await summarize(twoEvents, '--thorough', ...flags)).toMatchObject({ code: 3 });
});

test('a condition that does not finish depth 1 makes the result inconclusive', async () => {
  expect(await summarize(correct, '--faults', 'none', '--budget', '3')).toMatchObject({ code: 3, races: 'incomplete' });
});

test.each(['en', 'ru'])('a pass fits one screen before its fault table, in %s', async (lang) => {
  const [start = ''] = (await exploreTextWith(correct, ['--depth', '1', '--lang', lang])).split('\n\n');
  expect(start.split('\n').length).toBeLessThan(24);
});

test('a condition that cannot be tested gets one line, and leaves the exit code alone', async () => {
  const { code, out } = await cli(['explore', 'relay-crash-after-ack', '--faults', 'none', '--depth', '1']);
  expect([code, out.match(/^ \? .*\n(?! {4})/gm), out.includes('Could not be tested')]).toEqual([
    0,
    ['duplicates', 'backlog   '].map((name) => ` ? ${name}  could not be tested; --thorough says why\n`),
    false,
  ]);
});

test('a timestamp that nothing reads needs no pauses, and one that is read does', async () => {
  const findPausesRow = async (source: string) =>
    (await exploreTextWith(`${source}survives: [pauses]\n`, ['--depth', '1'])).match(/ pauses +(.*)/)?.[1];
  const withCleanUp = twoEvents.replace(
    'BEGIN',
    "DELETE FROM inbox WHERE seen_at < now() - interval '30 days'\n      BEGIN",
  );
  expect([await findPausesRow(twoEvents), await findPausesRow(withCleanUp)]).toEqual([
    'held: nothing reads the clock',
    'held to depth 1: up to 25 hours at any point',
  ]);
});

test('an invariant that the design does not guarantee ends no search early', { tags: 'slow' }, async () => {
  const { code, out } = await cli(['explore', 'transactional-outbox', '--workers', '1']);
  expect([code, out.match(/ pauses +(.*)/)?.[1]]).toEqual([
    0,
    'held: up to 25 hours at any point; also with two instances',
  ]);
});

test('the pass of an entry fits one screen too, and its assumptions follow the table', { tags: 'slow' }, async () => {
  const cwd = serviceFile('message-inbox', '.');
  const { code, out } = await cli(['explore', 'scenario.yaml', '--entry', 'service=index.cjs', '--depth', '1'], {
    cwd,
  });
  const [start = '', ...rest] = out.split('\n\n');
  expect([code, start.split('\n').length < 24, rest.map((part) => part.split('\n')[0]).slice(0, 3)]).toEqual([
    0,
    true,
    ['Effect of a single fault at each operation', 'Assumed:', 'Statistics'],
  ]);
});
