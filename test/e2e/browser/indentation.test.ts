// @module-tag slow

import { expect, it } from 'vitest';
import { useBrowser } from '../../support/browser/browser.ts';
import { Student } from '../../support/browser/challenge.ts';
import { servePlayground } from '../../support/browser/files.ts';

const open = useBrowser();

it('lines up the next step, and the keys of a step, in the scenario editor', async () => {
  const page = await open(`${await servePlayground('commit-lost-in-network')}#panel=write`);
  const head = 'id: mine\ndatabases: { d: { schema: CREATE TABLE t (id int) } }\nactors: { Anna: { database: d } }';
  await page.locator('.cm-content').press('ControlOrMeta+a', { timeout: 120_000 });
  await page.keyboard.insertText(head);
  await page.keyboard.type('\nsteps:\n- Anna: SELECT 1\n- Anna: SELECT 2\nlabel: two\n- Anna: SELECT 3\n');
  await page.keyboard.insertText('- Anna: SELECT 4');
  expect((await page.locator('.cm-line').allTextContents()).join('\n')).toBe(`${head}
steps:
  - Anna: SELECT 1
  - Anna: SELECT 2
    label: two
  - Anna: SELECT 3
  - Anna: SELECT 4`);
  await page.locator('.write[data-status=played]').waitFor({ timeout: 120_000 });
});

it("lines up the next line in a challenge's editor", async () => {
  const student = new Student(await open(await servePlayground('save-boris')), 'laptop');
  const part = (await student.page.locator('.editor').last().getAttribute('data-part')) ?? '';
  await student.write(part, 'BEGIN\nif row\n  SELECT 1\nSELECT 2');
  expect(await student.textOf(part)).toBe('BEGIN\nif row\n  SELECT 1\n  SELECT 2');
});
