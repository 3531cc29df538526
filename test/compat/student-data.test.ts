// The challenges, progress, drafts and links that students stored with earlier releases.

import { cpSync, readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, expect, test } from 'vitest';
import { validateChallenge } from '../../src/course/challenge/soundness.ts';
import { renderResultsFile } from '../../src/course/results-file.ts';
import { Drafts } from '../../src/page/playground/state/drafts.ts';
import { WorkStore } from '../../src/page/work/work-store.ts';
import { loadFile } from '../../src/simulator/load/load.ts';
import { readScenario } from '../../src/simulator/load/scenario-files.ts';
import { MemoryStorage } from '../support/browser/storage.ts';
import { cli, inFolder } from '../support/cli.ts';
import { openServer } from '../support/server.ts';
import { Student } from '../support/student.ts';
import { openLink, summarizeRun } from './open-link.ts';
import { pathOf, stored } from './stored.ts';
import { missingPaths } from './typed-paths.ts';

const server = openServer();
afterAll(() => server.close());

test.each(readdirSync(pathOf('v0.4.0/scenarios')))(
  '%s fails in its initial state and passes with its solution',
  async (file) => {
    const loaded = loadFile(readScenario(pathOf(`v0.4.0/scenarios/${file}`)), 'en');
    expect(await validateChallenge(loaded, server)).toEqual([]);
  },
);

test('the progress file gives the same results file', () =>
  inFolder(async (cwd) => {
    cpSync(pathOf('v0.4.0/state'), cwd, { recursive: true });
    await cli(['results', '--save', 'anna.json', '--name', 'Anna'], { cwd, env: { XDG_STATE_HOME: cwd } });
    expect(readFileSync(join(cwd, 'anna.json'), 'utf8')).toBe(stored('v0.4.0/anna.json'));
  }));

test('wins and quiz answers of bundled lessons still count', async () => {
  const { out } = await cli(['results', 'anna.json', '--format', 'json'], { cwd: pathOf('v0.4.0') });
  const now = JSON.parse(out);
  const then = JSON.parse(stored('v0.4.0/class.json'));
  expect(missingPaths(now, then)).toEqual([]);
  // The totals may grow with the course.
  const { read, answered, right, outdated, wins } = then.students[0];
  expect(now.students).toMatchObject([{ read, answered, right, outdated, wins }]);
});

test('the terminal restores the draft of a bundled challenge', () =>
  inFolder(async (folder) => {
    cpSync(pathOf('v0.4.0/state'), folder, { recursive: true });
    const student = new Student(['save-boris'], folder);
    expect(await student.read()).toContain("3  SELECT 'черновик'");
    student.terminal.press('\u0003');
    await student.terminal.ended;
  }));

test('the page restores the progress and the drafts', () => {
  const items: Record<string, string> = JSON.parse(stored('v0.4.0/browser.json'));
  const storage = () => new MemoryStorage(items);
  const parse = (key: string) => JSON.parse(items[key] ?? '');
  const lesson = 'inbox-sim:texts:commit-lost-in-network';
  const store = new WorkStore('inbox-sim', storage);
  // The score is computed from the answers.
  const { right: _, ...progress } = parse('inbox-sim:progress:inbox-sim');
  expect([store.readProgress(), store.readChallenge('save-boris'), new Drafts(lesson, storage).list()]).toEqual([
    { ...progress, revealed: [], solutions: [] },
    { ...parse('inbox-sim:challenge:inbox-sim:save-boris'), moves: [], schedule: [] },
    parse(lesson),
  ]);
});

const links: { lesson: string; address: string }[] = ['v0.4.0', 'v0.5.0', 'v0.6.0'].flatMap((release) =>
  JSON.parse(stored(`${release}/links.json`)),
);

test.each(links)('a link to $lesson opens the same run', async ({ lesson, address, ...shown }) => {
  const store = await openLink(lesson, address, server);
  expect({ error: store.state.error, ...summarizeRun(store) }).toEqual({ error: null, ...shown });
});

test('the page restores all work of 0.13.0, also after a change', () => {
  const storage = new MemoryStorage(JSON.parse(stored('v0.13.0/browser.json')));
  const store = new WorkStore('inbox-sim', () => storage);
  store.setText('save-boris', 'schema:billing', 'SELECT 1');
  const drafts = new Drafts('inbox-sim:texts:kafka-from-zero:inbox-sim', () => storage).list();
  expect({
    results: renderResultsFile({ ...store.readProgress(), course: 'inbox-sim' }),
    solutions: store.readProgress().solutions,
    challenge: store.readChallenge('save-boris'),
    drafts,
  }).toEqual({
    results: stored('v0.13.0/class/answers/anna/results.json'),
    solutions: ['save-boris'],
    challenge: {
      texts: { 'code:billing': "SELECT 'черновик'", 'schema:billing': 'SELECT 1' },
      hints: 3,
      moves: [],
      schedule: [],
    },
    drafts: [{ id: 1, text: 'id: mine\ntitle: Мой сценарий\nsteps:\n  - say: Hello\n' }],
  });
});

test('the page restores all work of 0.14.0', () => {
  const items: Record<string, string> = JSON.parse(stored('v0.14.0/browser.json'));
  const storage = () => new MemoryStorage(items);
  const store = new WorkStore('inbox-sim', storage);
  const { revealed, solutions } = store.readProgress();
  const draftsKey = 'inbox-sim:texts:kafka-from-zero:inbox-sim';
  const untouched = { texts: {}, hints: 0, moves: [], schedule: [] };
  const crash = { at: { step: 4, actor: 'billing', operation: 'commit-offset', nth: 1 }, fault: 'crash-before' };
  expect({
    results: renderResultsFile({ ...store.readProgress(), course: 'inbox-sim' }),
    revealed,
    solutions,
    challenges: ['save-boris', 'make-boris-pay-twice', 'be-the-scheduler'].map((id) => store.readChallenge(id)),
    drafts: new Drafts(draftsKey, storage).list(),
  }).toEqual({
    results: stored('v0.14.0/class/answers/anna/results.json'),
    revealed: ['kafka-from-zero/8b1cc893'],
    solutions: ['save-boris'],
    challenges: [
      { ...untouched, texts: { 'code:billing': "SELECT 'черновик'" }, hints: 2 },
      { ...untouched, moves: [crash] },
      { ...untouched, schedule: ['billing-1', 'billing-2'] },
    ],
    drafts: JSON.parse(items[draftsKey] ?? ''),
  });
});
