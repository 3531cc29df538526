import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import type { Page } from 'playwright-core';
import { expect, it } from 'vitest';
import { axeFindings, phone, sidewaysScroll, useBrowser } from '../../support/browser/browser.ts';
import { servePlayground, tempFolder } from '../../support/browser/files.ts';
import { Player } from '../../support/browser/player.ts';

const open = useBrowser();
const slowly = { timeout: 120_000 };

const press = (page: Page, name: string) => page.locator('.break').getByRole('button', { name, exact: true }).click();
const changes = (page: Page) => page.locator('.break-changes li');

it('a new user on a phone can inject a fault and see the verdict in two taps', async () => {
  const page = await open(await servePlayground('duplicate-900'), {
    viewport: phone,
    colorScheme: 'dark',
    hasTouch: true,
  });
  await page.getByRole('button', { name: 'Break it' }).first().tap();
  await press(page, 'The reply is lost');
  const verdict = await page.locator('[data-result=holds]').boundingBox();
  expect(verdict && verdict.y + verdict.height).toBeLessThanOrEqual(phone.height);
  expect(await new Player(page).at()).toBe(9);
  expect([await axeFindings(page), await sidewaysScroll(page)]).toEqual([[], 0]);

  await press(page, 'Crash before the reply');
  await press(page, 'Restart');
  await changes(page).nth(1).waitFor();
  await page.reload();
  await changes(page).nth(1).waitFor();
  expect(await changes(page).allTextContents()).toEqual([
    'history · commit: crash before the reply',
    'restart history before step 6 of the original',
  ]);
  await press(page, 'Undo all');
  await page.locator('.break-changes').waitFor({ state: 'detached' });
  expect(await page.locator('.break [aria-pressed=true]').textContent()).toBe('No fault');
  expect(await page.locator(':focus').getAttribute('data-action')).toBe('next');
});

it("suggests a program's request, and obscures neither a fault nor the result on a phone", {
  tags: 'slow',
}, async () => {
  const page = await open(`${await servePlayground('relay-crash-after-ack')}#panel=break`, {
    viewport: phone,
    hasTouch: true,
  });
  await page.getByRole('heading', { name: 'Choose a fault' }).waitFor();
  await press(page, 'The request is lost');
  const verdict = await page.locator('[data-result=holds]').boundingBox();
  const faults = await page.locator('.break-faults').boundingBox();
  expect(faults && faults.y + faults.height).toBeLessThanOrEqual(verdict?.y ?? 0);
  expect(await changes(page).allTextContents()).toEqual(['history · commit: the request is lost']);

  await page.locator('[name=request]').selectOption('ticket-service · commit (step 4)');
  await press(page, 'The request is lost');
  await page.locator('[data-result=unchecked]').waitFor();
  await page.getByLabel('Enlarge the panel').tap();
  await press(page, 'See the result');
  await page.getByText('Invariants with nothing to check: 6').waitFor();
  expect(await page.locator('.playground-panel').getAttribute('data-large')).toBe('false');
  expect(await page.locator('[name=request] :checked').textContent()).toBe('ticket-service · commit (step 4, fault)');
  expect(await axeFindings(page)).toEqual([]);
});

it('runs SQL queries, continues past the last step, and saves the run as a scenario', { tags: 'slow' }, async () => {
  const page = await open(`${await servePlayground('duplicate-900')}#at=end&panel=break`);
  await page.locator('[data-part=sql] summary').click();
  const statement = page.getByLabel('SQL statement');
  await statement.fill('SELECT * FROM inbx');
  await press(page, 'Execute');
  await page.getByText('relation "inbx" does not exist').waitFor();
  await statement.fill("SELECT event_id, '<b>', NULL FROM inbox");
  await statement.press('Control+Enter');
  await page.locator('.break-rows').waitFor();
  expect(await page.locator('.break-rows td').allTextContents()).toEqual(['event-ticket-900', '<b>', 'NULL']);

  await page.locator('[data-part=processes] summary').click();
  await press(page, 'Crash history');
  await page.getByText('This result is for a different moment').waitFor();
  expect(await changes(page).allTextContents()).toEqual(['crash history after the last step']);
  expect(await axeFindings(page)).toEqual([]);
  const [download] = await Promise.all([page.waitForEvent('download'), press(page, 'Download')]);
  expect(download.suggestedFilename()).toBe('duplicate-900-by-hand.yaml');
  expect(readFileSync(await download.path(), 'utf8')).toContain('- crash: history');
  await press(page, 'Open in the editor');
  await page.getByRole('heading', { name: 'duplicate-900, manual run' }).waitFor();
});

it("says that a lost produce outlasts the client's retries", { tags: 'slow' }, async () => {
  const page = await open(`${await servePlayground('outbox-keeps-the-order')}#panel=break`);
  await page.locator('[name=request]').selectOption('relay · produce order-2 (step 8)', slowly);
  const lose = async (fault: string) => {
    await press(page, fault);
    await changes(page).getByText(fault).waitFor();
    return page
      .locator('.break [aria-pressed=true], [data-leg]:is(span), .narration :is(h2, .narration-note)')
      .allTextContents();
  };
  const retries = "The Kafka client's retries fail too.";
  expect([await lose('The reply is lost'), await lose('The request is lost')]).toEqual([
    [
      'The reply is lost',
      'produce order-2 is executed, but the reply to relay is lost.',
      retries,
      'request →',
      '✕ reply lost',
    ],
    [
      'The request is lost',
      'relay sends produce order-2, but the request is lost.',
      retries,
      'request lost ✕',
      ' no reply',
    ],
  ]);
});

const deployment = `id: deployment
databases: { shop: { schema: CREATE TABLE emails (event_id text) } }
topics: { orders: { partitions: 1, records: [{ value: { event_id: o1 } }, { value: { event_id: o2 } }] } }
groups: { mailer: { topic: orders, reset: earliest } }
processes:
  old: &mailer
    program: handler
    database: shop
    group: mailer
    subscribe: true
    code: |
      INSERT INTO emails VALUES (:event_id)
      commit offset
  new: *mailer
steps:
`;

async function breakSteps(steps: string): Promise<Page> {
  const file = join(tempFolder(), 'deployment.yaml');
  writeFileSync(file, deployment + steps);
  const page = await open(`${await servePlayground(file)}#panel=break`);
  await page.locator('[data-part=processes]').waitFor(slowly);
  return page;
}

/** Steps through the run, and lists what the panel offers for each step. */
async function offersByStep(page: Page): Promise<string[]> {
  const offers = new Set<string>();
  await page.locator('.controls input').press('Home');
  for (;;) {
    await new Player(page).part('next').click();
    if (await new Player(page).part('end').count()) return [...offers];
    const step = (await page.locator('.narration-caption').textContent())?.match(/^Step \d+/);
    const texts = await page
      .locator('[name=request] :checked, [data-part=faults] p, [data-part=down] span')
      .allTextContents();
    offers.add([step, ...texts, `${await page.locator('.break-faults').count()} menu`].join(' | '));
  }
}

it('offers faults only for the step on the screen, and tells a stop from a crash', { tags: 'slow' }, async () => {
  const page = await breakSteps(`  - start: old
  - { run: old, until: { line: 2 } }
  - stop: old
  - start: new
  - run: { until: idle }`);
  await page.locator('[name=request]').selectOption('old · INSERT INTO emails (step 2)');
  await press(page, 'The reply is lost');
  await changes(page).waitFor();
  const noFault = 'Choose a request | This step takes no fault.';
  expect(await offersByStep(page)).toEqual([
    `Step 1 | ${noFault} | 0 menu`,
    'Step 2 | old · fetch (step 2) | 1 menu',
    'Step 2 | old · INSERT INTO emails (step 2, fault) | 1 menu',
    `Step 3 | ${noFault} | old stopped. | 0 menu`,
    `Step 4 | ${noFault} | old stopped. | 0 menu`,
    `Step 5 | ${noFault} To break one of its requests, first run the process yourself below. | old stopped. | 0 menu`,
  ]);
});

it('does not claim that a run until idle sends no request', { tags: 'slow' }, async () => {
  const page = await breakSteps('  - start: old\n  - start: new\n  - run: { until: idle }');
  expect(await page.locator('[data-part=faults]').textContent()).toBe(
    'No step of this run takes a fault. To break one of its requests, first run the process yourself below.',
  );
});

it('stops a long SQL query, and then runs the next one', { tags: 'slow' }, async () => {
  const page = await open(`${await servePlayground('duplicate-900')}#at=end&panel=break`);
  await page.locator('[data-part=processes]').waitFor(slowly);
  await page.locator('[data-part=sql] summary').click();
  const status = page.locator('[data-part=sql] [role=status] p');
  const statement = page.getByLabel('SQL statement');
  await statement.fill('WITH RECURSIVE n(i) AS (SELECT 1 UNION ALL SELECT i FROM n) SELECT count(*) FROM n');
  await press(page, 'Execute');
  await press(page, 'Stop');
  expect(await status.textContent()).toBe('You stopped the query.');
  await statement.fill('SELECT 1');
  await press(page, 'Execute');
  await page.locator('.break-rows').waitFor(slowly);
  expect([await status.textContent(), await axeFindings(page)]).toEqual(['Rows: 1', []]);
});
