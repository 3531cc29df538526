import { readFileSync } from 'node:fs';
import type { BrowserContextOptions, Page } from 'playwright-core';
import { describe, expect, it } from 'vitest';
import { limits } from '../../../src/common/base/limits.ts';
import { axeFindings, phone, sidewaysScroll, useBrowser } from '../../support/browser/browser.ts';
import { servePlayground } from '../../support/browser/files.ts';
import { Player } from '../../support/browser/player.ts';
import { bundledText } from '../../support/bundled.ts';

const open = useBrowser();
const lesson = 'commit-lost-in-network';
const own = `id: mine
title: Мой 😀
databases: { d: { schema: CREATE TABLE t (id int) } }
actors: { Anna: { database: d } }
steps:
  - Anna: INSERT INTO t VALUES (1)
  - expect: { count: 1 }
    Anna: SELECT id FROM t`;

async function openEditor(options?: BrowserContextOptions, address = ''): Promise<Page> {
  const page = await open(`${await servePlayground(lesson)}#panel=write${address}`, options);
  await status(page, 'untouched');
  return page;
}

const status = (page: Page, name: string) => page.locator(`.write[data-status=${name}][data-checked=true]`).waitFor();
const texts = (page: Page, selector: string) =>
  expect.poll(() => page.locator(selector).allTextContents(), { timeout: 20_000 });
const tool = (page: Page, name: string) => page.locator(`[data-write=${name}]`).click();

/** Waits until the editor has reacted to a change. It measures and scrolls in the next frames. */
async function settle(page: Page) {
  for (let frame = 0; frame < 3; frame++) await page.evaluate('new Promise(requestAnimationFrame)');
}

function openFile(page: Page, content: string | Buffer) {
  return page
    .locator('.write input')
    .setInputFiles({ name: 'a.yaml', mimeType: 'text/yaml', buffer: Buffer.from(content) });
}

async function typeAtEnd(page: Page, text: string) {
  await page.locator('.cm-content').press('Control+End');
  await page.keyboard.insertText(text);
}

async function download(page: Page) {
  const [file] = await Promise.all([page.waitForEvent('download'), tool(page, 'download')]);
  return [file.suggestedFilename(), readFileSync(await file.path(), 'utf8')];
}

async function accept(page: Page, label: string, key: string) {
  await texts(page, '.cm-tooltip:not(.cm-tooltip-autocomplete-disabled) [aria-selected] .cm-completionLabel').toEqual([
    label,
  ]);
  // CodeMirror ignores a key right after the list opens.
  await page.waitForTimeout(100);
  await page.keyboard.press(key);
}

describe('Write it', () => {
  it("opens at the steps, and types over a selection within the page's policy", { tags: 'slow' }, async () => {
    const page = await openEditor();
    await expect
      .poll(() => page.locator('.cm-scroller').evaluate((element) => element.scrollTop), { timeout: 20_000 })
      .toBeGreaterThan(0);
    for (const typed of ['привет', '"']) {
      await page.locator('.cm-content').press('Control+a');
      await page.keyboard.type(typed);
    }
    await texts(page, '.cm-line').toEqual(['"привет"']);
  });

  it('reruns the scenario at the same step, and keeps the diagram while the YAML is invalid', async () => {
    const page = await openEditor();
    const player = new Player(page);
    await openFile(page, `\ufeff${own.replaceAll('\n', '\r\n')}`);
    await status(page, 'played');
    await player.jumpTo(2);
    await texts(page, '.cm-shown-step').toEqual(['  - expect: { count: 1 }']);
    await page.locator('.cm-line', { hasText: 'steps:' }).click();
    await page.keyboard.type('\n- Anna: SELECT 1');
    await status(page, 'played');
    expect(await player.at()).toBe(3);
    await texts(page, '.cm-shown-step').toEqual(['  - expect: { count: 1 }']);

    await typeAtEnd(page, '\n  - { say: "ё\t😀", crash: <b>x }');
    await status(page, 'failed');
    await page.locator('[data-outdated=true]').waitFor();
    expect(await player.at()).toBe(3);
    await texts(page, '.cm-lintRange-error').toEqual(['<b>x']);
    await player.chooseLanguage('ru');
    await texts(page, '.write-problems li').toEqual([expect.stringMatching(/^Строка 10: .*[а-я].*<b>x/)]);
    expect(await axeFindings(page)).toEqual([]);
    await tool(page, 'undo');
    await status(page, 'played');
    await page.locator('[data-outdated=false]').waitFor();
  });

  it('underlines runtime errors, and recovers from a runaway statement', { tags: 'slow' }, async () => {
    const page = await openEditor();
    await openFile(page, own.replace('id int', 'id intt'));
    await texts(page, '.cm-lintRange-error').toEqual(['intt']);
    await openFile(page, own);
    await status(page, 'played');
    await typeAtEnd(page, ' WHERE 0 < (WITH RECURSIVE r AS (SELECT 1 UNION ALL TABLE r) SELECT count(*) FROM r)');
    await page.locator('[data-playing=true]').waitFor();
    await page.keyboard.press('Control+z');
    await page.keyboard.insertText(' WHERE false');
    await status(page, 'surprised');
    await texts(page, '.cm-lintRange-error').toEqual(['expect: { count: 1 }']);
  });

  it('does not run a stopped text again while the reader is in another panel', { tags: 'slow' }, async () => {
    const page = await openEditor();
    await openFile(page, `${own}\n  - Anna: DO $$ BEGIN LOOP END LOOP; END $$`);
    await page.getByRole('button', { name: 'Stop' }).click();
    await status(page, 'failed');
    await page.locator('[data-panel=break]').click();
    await page.getByRole('button', { name: 'Start again' }).click();
    await page.locator('.engine-status[data-status=ready]').waitFor({ state: 'attached' });
    expect(await page.locator('.write').getAttribute('data-status')).toBe('failed');
  });

  it('autocompletes keys and names, and does not trap keyboard focus', { tags: 'slow' }, async () => {
    const page = await openEditor({ colorScheme: 'dark' });
    const isFocused = () => page.locator('.write-text:focus-within').isVisible();
    await openFile(page, own);
    await status(page, 'played');
    await typeAtEnd(page, '\n  - ');
    await page.keyboard.type('cra');
    await page.locator('.cm-completionInfo').waitFor();
    expect(await axeFindings(page)).toEqual([]);
    await accept(page, 'crash', 'Enter');
    await accept(page, 'Anna', 'Tab');
    const focus: boolean[] = [];
    for (const key of ['Tab', 'Shift+Tab', 'Escape', 'Shift+Tab', 'Tab', 'Tab']) {
      await page.keyboard.press(key);
      focus.push(await isFocused());
    }
    expect(focus).toEqual([true, true, true, false, true, false]);
    expect(await download(page)).toEqual(['mine.yaml', `${own}\n  - crash: Anna`]);
  });

  it('autocompletes a command of inline code, and leaves Enter alone after SQL', { tags: 'slow' }, async () => {
    const page = await openEditor();
    const start = `${own}\nprocesses:\n  job:\n    program: poller\n    database: d\n    code: |\n      begin`;
    await openFile(page, start);
    await status(page, 'played');
    await typeAtEnd(page, '\n      ');
    await page.keyboard.type('commit\nwai', { delay: 150 });
    await accept(page, 'wait for notification', 'Enter');
    expect(await download(page)).toEqual(['mine.yaml', `${start}\n      commit\n      wait for notification`]);
  });

  it('keeps an invalid draft and its undo history after closing and reloading, and returns to the lesson', {
    tags: 'slow',
  }, async () => {
    const page = await openEditor();
    const original = bundledText(lesson);
    await typeAtEnd(page, 'oops: 1');
    await status(page, 'failed');
    await page.locator('[data-panel=write]').click();
    await page.reload();
    await page.locator('[data-panel=write]').click();
    await status(page, 'failed');
    const after: unknown[] = [];
    for (const name of ['undo', 'redo', 'reset', 'undo']) {
      await tool(page, name);
      after.push((await download(page))[1]?.replace(original, ''));
    }
    expect(after).toEqual(['', 'oops: 1', '', 'oops: 1']);
  });

  it('shows the suggestions when the cursor is out of view, and when the editor shrinks', async () => {
    const page = await openEditor({ viewport: phone, hasTouch: true, isMobile: true });
    const scroller = page.locator('.cm-scroller');
    // The first run scrolls to its step, unless the editor has the focus.
    await expect.poll(() => scroller.evaluate(({ scrollTop }) => scrollTop), { timeout: 20_000 }).toBeGreaterThan(0);
    await page.locator('.cm-content').press('Control+End');
    await settle(page);
    await scroller.evaluate((element) => element.scrollTo(0, 0));
    await page.locator('[data-write=suggest]').tap();
    // CodeMirror moves the list off the screen while the cursor is hidden.
    const listTop = async () => (await page.getByRole('listbox').boundingBox())?.y;
    await expect.poll(listTop, { timeout: 20_000 }).toBeGreaterThan(0);

    await openFile(page, '\0');
    await page.locator('.write [role=alert]').waitFor();
    await settle(page);
    await page.getByRole('option', { name: 'actors' }).tap();
    await page.locator('.cm-line', { hasText: 'actors:' }).waitFor();
  });

  it('fits a phone, and rejects input that is too large or not text', { tags: 'slow' }, async () => {
    const page = await openEditor({ viewport: phone, hasTouch: true, isMobile: true }, '&lang=ru');
    const notice = () => texts(page, '.write [role=alert]');
    await openFile(page, '#'.repeat(limits.scenarioBytes + 1));
    await notice().toEqual([expect.stringContaining('2 МиБ')]);
    await openFile(page, Buffer.from(own, 'utf16le'));
    await notice().toEqual([expect.stringContaining('UTF-8')]);
    await page.locator('.cm-content').evaluate((content, length) => {
      const clipboardData = new DataTransfer();
      clipboardData.setData('text/plain', 'ё'.repeat(length));
      content.dispatchEvent(new ClipboardEvent('paste', { clipboardData }));
    }, limits.scenarioBytes / 2);
    await notice().toEqual([expect.stringContaining('2 МиБ')]);
    expect(await download(page)).toEqual([`${lesson}.yaml`, bundledText(lesson)]);
    await page.locator('.cm-content').press('Control+End');
    await page.locator('[data-write=suggest]').tap();
    await page.getByRole('option', { name: 'actors' }).tap();
    await page.locator('.cm-line', { hasText: 'actors:' }).waitFor();
    // After a key, the old list stays until the editor has looked for further suggestions.
    await page.locator('.cm-tooltip-autocomplete').waitFor({ state: 'detached' });
    expect([await sidewaysScroll(page), await axeFindings(page)]).toEqual([0, []]);
  });
});
