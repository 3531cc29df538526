import { expect, it } from 'vitest';
import { axeFindings, useBrowser } from './browser.js';
import { writePage } from './files.js';
import { Player } from './player.js';

const open = useBrowser();

it('shows every record and the columns that tell rows apart on a laptop', async () => {
  const page = await open(`${await writePage(['two-relays-skip-locked'])}#at=end`, {
    viewport: { width: 1280, height: 800 },
  });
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
    'status',
    'published_at',
  ]);
  expect(await axeFindings(page)).toEqual([]);
});

it('puts the server that changes first when its container is narrow', async () => {
  const page = await open(await writePage(['commit-lost-in-network']), { viewport: { width: 1280, height: 800 } });
  const player = new Player(page);
  await player.part('place').evaluate((place) => place.style.setProperty('width', '360px'));
  expect(await page.locator('.place-exchange').count()).toBe(0);
  await player.walkTo('difference');
  const fromTop = await page
    .locator('[data-member]')
    .evaluateAll((cards) =>
      cards
        .sort((one, other) => one.getBoundingClientRect().top - other.getBoundingClientRect().top)
        .map((card) => card.dataset.member),
    );
  expect(fromTop).toEqual(['db:history', ':kafka', 'publisher', 'history']);
});
