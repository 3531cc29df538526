import type { Page } from 'playwright-core';
import { expect, it } from 'vitest';
import { axeFindings, laptop, useBrowser } from '../../support/browser/browser.ts';
import { writePage } from '../../support/browser/files.ts';

const open = useBrowser();
const texts = (page: Page, selector: string) => page.locator(selector).allTextContents();

async function goTo(page: Page, at: number): Promise<void> {
  await page.evaluate(`location.hash = "at=${at}"`);
  await page.locator(`.place[data-at="${at}"]`).waitFor();
}

it('shows every record and the distinguishing columns on a laptop', async () => {
  const page = await open(`${await writePage(['two-relays-skip-locked'])}#at=end`, { viewport: laptop });
  expect(await page.locator('[data-record] span').allTextContents()).toEqual([
    'event-3',
    'event-4',
    'event-1',
    'event-2',
  ]);
  expect(await page.locator('[data-table=outbox] thead th').allTextContents()).toEqual([
    'change',
    'seq',
    'event_id',
    'ticket_id',
    'status',
    'published_at',
  ]);
  expect(await axeFindings(page)).toEqual([]);
});

it('cuts the code at a crash, remembers the cut on the redelivery, and keeps the color of the event', async () => {
  const page = await open(`${await writePage(['inbox-saves-boris'])}#at=8`, { viewport: laptop });
  expect(await texts(page, '.code-cut, .code-cut + li')).toEqual(['↯ crashed here', '8commit offset']);
  await goTo(page, 12);
  expect(await texts(page, '.code-cut, .code-cut + li')).toEqual(['↯ crashed here last time', '8commit offset']);
  expect(await texts(page, '.code [aria-current] :is(i, small)')).toEqual(['2', '', '3', 'no row']);
  expect(await texts(page, '[data-program=billing] .program-work > *')).toEqual(['order-2', 'second delivery']);
  expect(await texts(page, '[data-conflict=true] td')).toEqual(['already here', 'order-2']);
  const colored = await page
    .locator('[data-color]')
    .evaluateAll((parts) => parts.map((part) => `${part.textContent?.match(/order-\d/)} ${part.dataset.color}`));
  expect([...new Set(colored)].sort()).toEqual(['order-1 0', 'order-2 1']);
  expect([await texts(page, '.place-exchange, .time, button.code-line'), await axeFindings(page)]).toEqual([[], []]);
});

it('moves an event into an outlined row, which a rollback removes', async () => {
  const page = await open(`${await writePage(['bookmark-before-payment'])}#at=6`, { reducedMotion: 'no-preference' });
  const travelers = await page.evaluateHandle(() => {
    const labels: unknown[] = [];
    new MutationObserver(([change]) => labels.push(change?.addedNodes[0]?.textContent)).observe(document.body, {
      childList: true,
    });
    return labels;
  });
  await goTo(page, 7);
  await expect.poll(() => travelers.jsonValue()).toContain('order-2');
  const row = page.locator('[data-table=payments] [data-event=order-2]');
  expect(await row.evaluate((element) => getComputedStyle(element).outlineStyle)).toBe('dashed');
  await goTo(page, 8);
  expect(await texts(page, '[data-session] th')).toEqual(['rolled back', 'rolled back']);
  await goTo(page, 9);
  expect(await row.count()).toBe(0);
});

it('draws each broker with its own log', async () => {
  const page = await open(`${await writePage(['acks-all-with-one-replica'])}#at=end`, { viewport: laptop });
  expect(await texts(page, '[data-replica]')).toEqual([
    'broker 1 ✕ stopped0 order-7○ out of sync log end 1',
    'broker 2 leaderno records● in sync log end 0',
    'broker 3 ✕ stoppedno records○ out of sync log end 0',
  ]);
  expect(await axeFindings(page)).toEqual([]);
});

it('names the owner of each partition, also of an empty one', async () => {
  const page = await open(`${await writePage(['second-consumer-joins'])}#at=6`, { viewport: laptop });
  expect(await texts(page, '.place-owner')).toEqual(['owner: billing-1', 'owner: billing-1']);
  await goTo(page, 17);
  expect(await texts(page, '.place-owner')).toEqual(['owner: billing-1', 'owner: billing-2']);
  expect(await axeFindings(page)).toEqual([]);
});

it('shows what a reader sees', async () => {
  const page = await open(`${await writePage(['stale-dashboard'])}#at=end`, { viewport: laptop });
  expect(await texts(page, '.reader :is(.place-name, .place-note, p)')).toEqual([
    'What anna sees',
    '✓ saved order-42 (pending)',
    '✗ earlier · dashboard',
    'an empty list',
    'order-42 is missing',
    'now · dashboard',
    'order-42 · pending',
  ]);
  expect(await axeFindings(page)).toEqual([]);
});

it('ends a panel without code below its last request', async () => {
  const page = await open(`${await writePage(['batch-deadlock'])}#at=8`, { viewport: laptop });
  const emptyHeights = await page.locator('.place-stage > .programs .program-body').evaluateAll((panels) =>
    panels.map((panel) => {
      const isPainted = (part: Element) => getComputedStyle(part).backgroundColor !== 'rgba(0, 0, 0, 0)';
      const bottomOf = (parts: Element[]) => Math.max(...parts.map((part) => part.getBoundingClientRect().bottom));
      const painted = [panel, ...panel.querySelectorAll('*')].filter(isPainted);
      return bottomOf(painted) - bottomOf([...panel.querySelectorAll('li')]);
    }),
  );
  expect(emptyHeights.map((height) => height < 16)).toEqual([true, true]);
});

it('says how old a deleted record was', async () => {
  const page = await open(`${await writePage(['retention-before-restart'])}#run=inbox.earliest&at=8`);
  expect(await texts(page, '[data-deleted=true]')).toEqual(['0✗event-ticket-900deleted after 2 d 5 min']);
});

it('shows the values of a query that reveals a violation', async () => {
  const page = await open(`${await writePage(['sequence-gap'])}#at=10`);
  expect(await texts(page, '.code-error')).toEqual([expect.stringMatching(/^SELECT .* WHERE seq > '2' ORDER BY seq$/)]);
});
