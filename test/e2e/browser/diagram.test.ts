import { expect, it } from 'vitest';
import { axeFindings, laptop, useBrowser } from './browser.js';
import { writePage } from './files.js';

const open = useBrowser();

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
    'status',
    'published_at',
  ]);
  expect(await axeFindings(page)).toEqual([]);
});
