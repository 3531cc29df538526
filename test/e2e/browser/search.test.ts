import { readFileSync } from 'node:fs';
import type { Page } from 'playwright-core';
import { expect, it } from 'vitest';
import { searchLabels } from '../../../src/page/playground/search/labels.ts';
import { packRun, unpackRun } from '../../../src/page/playground/state/link.ts';
import { axeFindings, phone, sidewaysScroll, useBrowser } from '../../support/browser/browser.ts';
import { servePlayground } from '../../support/browser/files.ts';
import { Player } from '../../support/browser/player.ts';
import { cli } from '../../support/cli.ts';
import { historyWorld } from '../../support/explore.ts';
import { consumer, idempotentInsert, jobQueue } from '../../support/explore-file.ts';

const open = useBrowser();

const press = (page: Page, name: string) => page.locator('.search').getByRole('button', { name }).click();
/** The first result waits for PostgreSQL to start. */
const see = (page: Page, text: string | RegExp) =>
  page.locator('.search').getByText(text).waitFor({ timeout: 120_000 });
const textOf = (page: Page) => page.locator('.search').textContent();
const addressOf = (page: Page) => new URLSearchParams(new URL(page.url()).hash.slice(1));

async function startLongSearch(page: Page): Promise<void> {
  await press(page, 'Options');
  await page.getByLabel('Maximum faults per schedule').selectOption('3');
  await page.getByLabel('Minimum instances').selectOption('3');
  await page.locator('.search-start').click();
  await see(page, /^Schedules run: [1-9]\d/);
}

it('finds the same violation as the CLI, shows it as a run with a link, and navigates back', async () => {
  const page = await open(`${await servePlayground('commit-lost-in-network')}#panel=search`);
  await press(page, 'Find a way to break it');
  await see(page, 'No schedule within the limits');
  await press(page, 'Try a variant with a bug');
  await see(page, 'Violation found');
  const searchedRun = addressOf(page).get('run');
  const { out } = await cli(['explore', 'commit-lost-in-network', '--variant', 'unknown-advances', '--format', 'json']);
  const { schedules, states, played, misses, counterexample } = JSON.parse(out);
  await press(page, 'Show it in the diagram');
  await page.getByText('Found by the search').waitFor();
  expect(await textOf(page)).toContain(
    `Complete. Schedules: ${schedules.toLocaleString('en')}; states: ${states}; schedules run: ${played}; queries: ${misses}.`,
  );
  expect((await unpackRun(addressOf(page).get('own') ?? '')).source).toEqual({ text: counterexample.scenario });
  expect(await axeFindings(page)).toEqual([]);
  const link = page.url();
  await press(page, 'Back to the scenario');
  await see(page, 'Show it in the diagram');
  expect([addressOf(page).get('run'), addressOf(page).get('own')]).toEqual([searchedRun, null]);
  await page.goBack();
  await see(page, 'Back to the scenario');
  await (await open(link)).getByRole('heading', { name: 'How unknown-advances breaks' }).waitFor();
});

it('stops with a partial result: on Stop, when the panel closes, and for another run', { tags: 'slow' }, async () => {
  const page = await open(`${await servePlayground('duplicate-900')}#panel=search`);
  const closeAndOpen = async () => {
    await page.getByRole('button', { name: 'Close' }).click();
    await page.locator('button[data-panel=search]').click();
  };
  const switchVariant = async () => {
    await new Player(page).choose('variant', 'no-rollback');
    await see(page, 'a different scenario, variant or branch');
  };
  for (const interrupt of [() => press(page, 'Stop'), closeAndOpen, switchVariant]) {
    await startLongSearch(page);
    await interrupt();
    await see(page, 'The search was stopped.');
    expect(await textOf(page)).toMatch(/At most 3 faults.*Incomplete/s);
  }
});

it('stops inside a runaway statement, and can search again', { tags: 'slow' }, async () => {
  // Only a schedule in which B goes first never ends.
  const text = `id: mine
databases: { d: { schema: CREATE TABLE t (id int) } }
actors: { A: { database: d }, B: { database: d } }
invariants: [{ name: positive, sql: SELECT FROM t WHERE id < 0, message: An id is negative. }]
steps:
  - A: INSERT INTO t VALUES (1)
  - B: DO $$ BEGIN WHILE NOT EXISTS (SELECT FROM t) LOOP END LOOP; END $$`;
  const own = await packRun({ source: { text }, variant: null, branch: null, edits: [] });
  const page = await open(`${await servePlayground('duplicate-900')}#panel=search&own=${own}`);
  await press(page, 'Find a way to break it');
  await page.locator('[data-status=busy]').waitFor();
  await press(page, 'Stop');
  await see(page, searchLabels.en.noResult);
  await press(page, 'Search again');
  await see(page, 'a statement took longer than 15s');
});

it('searches a text from a link, and marks it as such again on the way back', { tags: 'slow' }, async () => {
  const own = await packRun({ source: { text: historyWorld([0]) }, variant: 'no-inbox', branch: null, edits: [] });
  const page = await open(`${await servePlayground('duplicate-900')}#panel=search&own=${own}`);
  await press(page, 'Find a way to break it');
  await press(page, 'Show it in the diagram');
  await press(page, 'Back to the scenario');
  await page.getByText('Text from a link').waitFor();
  expect(await textOf(page)).toMatch(/^Search again.*small · no-inbox/);
});

it('fits a dark phone in Russian', { tags: 'slow' }, async () => {
  const address = `${await servePlayground('split-transaction-bug')}#panel=search&lang=ru`;
  const page = await open(address, { viewport: phone, colorScheme: 'dark' });
  await press(page, 'Найти, как сломать');
  await see(page, 'Кратчайший контрпример');
  await press(page, 'Настройки');
  expect([await axeFindings(page), await sidewaysScroll(page)]).toEqual([[], 0]);
});

async function searchText(text: string): Promise<Page> {
  const own = await packRun({ source: { text }, variant: null, branch: null, edits: [] });
  const page = await open(`${await servePlayground('duplicate-900')}#panel=search&own=${own}`);
  await press(page, 'Find a way to break it');
  return page;
}

it('shows nothing in green if no invariant was checked', { tags: 'slow' }, async () => {
  const page = await searchText(jobQueue("('j1', now())", 'DELETE FROM jobs WHERE false', ''));
  await see(page, 'the scenario has no invariant');
  await see(page, /invariants: \[/);
  expect(await page.locator('.search [data-kind=done], .search [data-verdict=held]').count()).toBe(0);
});

it('warns about a write that never changed a row', { tags: 'slow' }, async () => {
  const page = await searchText(jobQueue("('j1', now())", 'DELETE FROM jobs WHERE false', 'drained'));
  await see(page, /Warning: line \d+ \(DELETE jobs\) never changed a row\./);
  expect(await page.locator('.search [data-kind=done]').count()).toBe(0);
});

it('injects a shutdown, until the user clears it', { tags: 'slow' }, async () => {
  const page = await searchText(consumer(idempotentInsert, { settings: '{ enable.auto.commit: true }' }));
  await see(page, 'clear "shutdown" under Options');
  await press(page, 'Options');
  await page.getByLabel('Graceful shutdown').uncheck();
  await page.locator('.search-start').click();
  await see(page, 'No schedule within the limits');
});

it('says why a scenario cannot be explored', { tags: 'slow' }, async () => {
  const page = await open(`${await servePlayground('sticky-replica')}#panel=search`);
  await press(page, 'Find a way to break it');
  await see(page, 'cannot be explored');
  expect(await textOf(page)).toContain('its database near is a replica');
});

it('shows the first counterexample while the search goes on', { tags: 'slow' }, async () => {
  const page = await open(`${await servePlayground('duplicate-900')}#panel=search`);
  await new Player(page).choose('variant', 'no-inbox');
  await startLongSearch(page);
  await see(page, 'A first counterexample, not yet shortened');
  expect(await textOf(page)).toMatch(/Stop.*Found a violation.*✗/s);
  expect(await axeFindings(page)).toEqual([]);
});

it('finds a race in the default search, and shows it in the diagram', { tags: 'slow' }, async () => {
  const page = await searchText(readFileSync('test/support/conditions/textbook/lost-update.wrong.yaml', 'utf8'));
  await see(page, 'The code does not survive: races.');
  await page.getByLabel('Quick search').check();
  await press(page, 'Search again');
  await see(page, 'Not tested: duplicates, races');
  await page.getByLabel('Thorough search').check();
  expect(await page.getByLabel('Quick search').isChecked()).toBe(false);
  await press(page, 'Search again');
  await see(page, 'The code does not survive: races.');
  expect(await page.locator('.search-checklist [data-status=failed]').allTextContents()).toEqual([
    '✗racesfailed: counter-matches-events',
  ]);
  await press(page, 'Show it in the diagram');
  await page.getByText('Found by the search').waitFor();
  expect(await axeFindings(page)).toEqual([]);
});
