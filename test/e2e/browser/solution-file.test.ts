import { readFileSync } from 'node:fs';
import { expect, it } from 'vitest';
import { axeFindings, useBrowser } from '../../support/browser/browser.ts';
import { readers, Student } from '../../support/browser/challenge.ts';
import { servePlayground } from '../../support/browser/files.ts';
import { cli } from '../../support/cli.ts';

const open = useBrowser();

async function save(student: Student): Promise<string> {
  const download = student.page.waitForEvent('download');
  await student.press(student.action('save-file'));
  return (await download).path();
}

/** Returns the notices that the page shows afterwards. */
async function load(student: Student, content: string | Buffer): Promise<string> {
  const { page } = student;
  const chooser = page.waitForEvent('filechooser');
  await student.press(student.action('load-file'));
  await (await chooser).setFiles({ name: 'anna.yaml', mimeType: 'text/plain', buffer: Buffer.from(content) });
  await page.locator('[data-file=loading]').waitFor({ state: 'detached' });
  return (await page.locator('[data-file]').allTextContents()).join();
}

it('saves code, and replaces it only with a valid file and with consent', async () => {
  const student = new Student(await open(await servePlayground('save-boris'), readers.laptop), 'laptop');
  const { page } = student;
  const readEditors = () => Promise.all(['schema:billing', 'code:billing'].map((part) => student.textOf(part)));
  await student.waitForPostgres();
  await student.write('code:billing', 'SELECT 1');
  const savedTexts = await readEditors();
  const saved = readFileSync(await save(student), 'utf8');
  await student.write('schema:billing', 'SELECT 2');
  expect(await load(student, saved.replace('save-boris', 'two-billings'))).toContain('for the challenge two-billings');
  expect(await load(student, saved.padEnd(70_000))).toContain('the limit is 64 KiB');
  expect(await axeFindings(page)).toEqual([]);
  page.once('dialog', (dialog) => dialog.dismiss());
  expect(await load(student, saved)).toBe('');
  expect(await readEditors()).toEqual(['SELECT 2', 'SELECT 1']);
  page.once('dialog', (dialog) => dialog.accept());
  expect(await load(student, Buffer.from(`\ufeff${saved}`, 'utf16le'))).toBe('Loaded anna.yaml.');
  expect(await readEditors()).toEqual(savedTexts);
  await student.write('code:billing', 'SELECT 3');
  expect(await page.locator('[data-file]').allTextContents()).toEqual([]);
  await student.write('code:billing', 'SELECT 1');
  await page.reload();
  expect(await readEditors()).toEqual(savedTexts);
});

it('loads moves, undoes one, and saves a file that wins in the terminal', async () => {
  const id = 'make-boris-pay-twice';
  const student = new Student(await open(await servePlayground(id), readers.phone), 'phone');
  const winning = '{ step: 4, operation: commit-offset, fault: crash-before }';
  const early = '{ step: 3, operation: fetch, fault: crash-before }';
  await student.waitForPostgres();
  expect(await load(student, `moves: [${early}, ${winning}]`)).toContain('step 4 has no commit-offset');
  await load(student, `moves: [${winning}, ${early}]`);
  expect(await student.end()).toBe('missed');
  await student.press(student.action('undo'));
  expect(await student.page.locator('[data-file]').allTextContents()).toEqual([]);
  // The old result stays until the remaining move has run.
  await student.page.locator('[data-result=missed]').waitFor({ state: 'detached', timeout: 120_000 });
  expect([await student.end(), await student.storedWins()]).toEqual(['won', [id]]);
  const path = await save(student);
  expect(readFileSync(path, 'utf8')).toBe(`# inbox-sim challenge: ${id}\nmoves:\n  - ${winning}\n`);
  expect((await cli(['run', id, '--solution', path])).code).toBe(0);
});
