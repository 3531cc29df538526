import { readFileSync } from 'node:fs';
import { deflateSync } from 'node:zlib';
import type { Page } from 'playwright-core';
import { expect, it } from 'vitest';
import { axeFindings, useBrowser } from '../../support/browser/browser.ts';
import { servePlayground, writePage } from '../../support/browser/files.ts';

const open = useBrowser();
const lessonText = readFileSync(new URL('../../../scenarios/duplicate-900.yaml', import.meta.url), 'utf8');
const own = (run: object) =>
  `#own=${deflateSync(JSON.stringify({ variant: null, branch: null, edits: [], ...run })).toString('base64url')}`;
const edits = [{ kind: 'fault', fault: 'lost-reply', at: { step: 5, actor: 'history', operation: 'commit', nth: 1 } }];
const sandbox = 'allow-scripts allow-same-origin allow-popups allow-forms allow-downloads allow-modals';
const clipboard = { permissions: ['clipboard-read', 'clipboard-write'] };

async function copy(page: Page, name: string): Promise<string> {
  await page.getByRole('button', { name }).click();
  await page.getByRole('status').getByText('✓').waitFor();
  return page.evaluate('navigator.clipboard.readText()');
}

it('copies a link whose first picture has the same text, variant, edits, step and language', async () => {
  const text = lessonText.replace('Одно событие приходит дважды', '<b>Моё</b>');
  const address = `${await servePlayground('duplicate-900')}${own({ source: { text }, variant: 'no-inbox', edits })}`;
  const page = await open(`${address}&lang=ru&at=7&panel=share`, clipboard);
  await page.locator('[data-action=next]').click();
  await page.getByText('только на вашем компьютере').waitFor();
  const link = await copy(page, 'Скопировать ссылку');
  expect(await axeFindings(page)).toEqual([]);
  const parts = 'h1, .playground-mark b, .narration';
  const shown = await page.locator(parts).allTextContents();
  expect(shown.slice(0, 2)).toEqual(['<b>Моё</b>', 'Текст из ссылки, не из курса · Изменений в прогоне: 1']);
  await page.close();
  const other = await open(link);
  await other.locator('.place').waitFor();
  expect(await other.locator(parts).allTextContents()).toEqual(shown);
  expect(await other.locator('[name=variant]').getAttribute('value')).toBe('no-inbox');
  expect(await other.evaluate('localStorage.length')).toBe(0);
});

it('says what is wrong with a link, and shows no run until the reader asks for the lesson', async () => {
  const address = await servePlayground('duplicate-900');
  const page = await open(address);
  for (const [hash, message] of [
    [own({ edits }).slice(0, -3), 'truncated or damaged'],
    ['#own=%%%', 'truncated or damaged'],
    ['#run=inbox.changed', 'truncated or damaged'],
    [own({ source: { text: 'a'.repeat(20_000_000) } }), 'too large'],
    [own({ variant: 'nonsense' }), 'nonsense'],
    [own({ source: { text: lessonText.replace('- crash:', '- crahs:') } }), 'crahs'],
  ] as const) {
    await page.goto(address + hash);
    await page.getByRole('alert').filter({ hasText: message }).waitFor();
    expect([await page.locator('.place').count(), await axeFindings(page)]).toEqual([0, []]);
    await page.getByRole('button', { name: 'Open the lesson' }).click();
    await page.locator('.place').waitFor();
  }
  await page.goBack();
  await page.getByRole('button', { name: 'Open the text in the editor' }).click();
  await page.locator('.write').getByText('crahs').first().waitFor();
  await page.goto(`${address}#run=nonsense`);
  await page.getByText('a variant or branch that this scenario does not have').waitFor();
});

it('copies a frame that starts PostgreSQL on demand and links to the full page', { tags: 'slow' }, async () => {
  const address = await servePlayground('duplicate-900');
  const page = await open(`${address}#run=no-inbox&at=6&panel=share`, { ...clipboard, serviceWorkers: 'block' });
  const body = (await copy(page, 'Copy iframe code')).replace('<iframe', `<iframe sandbox="${sandbox}"`);
  await page.route('**/host.html', (route) => route.fulfill({ contentType: 'text/html', body }));
  await page.goto(new URL('host.html', address).href);
  const frame = page.frameLocator('iframe');
  await frame.locator('[data-action=next]').click();
  expect(await frame.getByRole('link', { name: 'Open the full page' }).getAttribute('href')).toBe(
    `${address}#run=no-inbox&at=7&lang=en`,
  );
  expect(await frame.locator('.engine-status').getAttribute('data-status')).toBe('idle');
  await frame.locator('[data-panel=break]').click();
  await frame.locator('[data-fault=lost-reply]').click();
  await frame.getByText('Run with 1 change').waitFor();
});

it('does not show the lesson for a changed run in a page without the playground', { tags: 'slow' }, async () => {
  const page = await open((await writePage(['duplicate-900'])) + own({ edits }));
  await page.getByText('This link contains a modified run').waitFor();
  expect(await page.locator('.place').count()).toBe(0);
});
