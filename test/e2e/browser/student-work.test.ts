// A student's work across reloads, tabs, resets and rebuilt courses.

import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import type { Page } from 'playwright-core';
import { describe, expect, it } from 'vitest';
import { axeFindings, laptop, useBrowser } from '../../support/browser/browser.ts';
import { readers, Student } from '../../support/browser/challenge.ts';
import { serve, servePlayground, tempFolder } from '../../support/browser/files.ts';
import { Player } from '../../support/browser/player.ts';
import { readStore } from '../../support/browser/storage.ts';
import { cli } from '../../support/cli.ts';
import { ownCourseFiles, ownLesson } from '../../support/course.ts';
import { bothUpdate, turns } from '../../support/schedule.ts';
import { writeFiles } from '../../support/write-files.ts';

const open = useBrowser();
const code = 'code:billing';

async function openChallenge(id: string): Promise<Student> {
  return new Student(await open(await servePlayground(id), readers.laptop), 'laptop');
}

async function openTab(page: Page, address = page.url()): Promise<Student> {
  const tab = await page.context().newPage();
  await tab.goto(address);
  return new Student(tab, 'laptop');
}

async function gradeSavedFile(student: Student, id: string): Promise<number | null> {
  const download = student.page.waitForEvent('download');
  await student.action('save-file').click();
  return (await cli(['run', id, '--solution', await (await download).path()])).code;
}

/** Publishes a course of the lessons `first` and `last`, and a copy of a challenge. `rebuild` changes its files. */
async function publishCourse() {
  const cwd = tempFolder();
  const challenge = readFileSync('scenarios/challenges/save-boris.yaml', 'utf8');
  const rebuild = async (files: Record<string, string>) => {
    writeFiles(cwd, files);
    expect(await cli(['site', 'public', '--course', 'course.yaml'], { cwd })).toMatchObject({ code: 0 });
  };
  await rebuild({
    ...ownCourseFiles,
    'boris.yaml': challenge,
    'course.yaml': `id: own
title: Own
path:
  - { lesson: lessons/first.yaml, minutes: 1, challenge: boris.yaml }
  - { lesson: lessons/last.yaml, minutes: 1 }
chapters: []
`,
  });
  const page = await open(await serve(join(cwd, 'public')), { viewport: laptop });
  const visit = (path: string) => page.goto(new URL(path, page.url()).href);
  const readScores = async () => {
    await visit('index.html');
    return page.locator('[data-id] .state').allTextContents();
  };
  return { cwd, page, player: new Player(page), challenge, rebuild, visit, readScores };
}

function fillStorage(page: Page): Promise<void> {
  return page.evaluate(`for (let size = 2 ** 22, index = 0; size >= 1; index++) {
    try { localStorage.setItem('other-' + index, 'x'.repeat(size)); } catch { size /= 2; }
  }`);
}

it('keeps the code when another tab opens a hint, and shows both in both tabs', async () => {
  const student = await openChallenge('save-boris');
  const other = await openTab(student.page);
  await other.editor(code).waitFor();
  await student.write(code, 'SELECT 1');
  await other.action('hint').click();
  const read = async (tab: Student) => [await tab.textOf(code), await tab.page.locator('[data-hint]').count()];
  for (const tab of [student, other]) await expect.poll(() => read(tab)).toEqual(['SELECT 1', 1]);
  await student.page.reload();
  expect(await read(student)).toEqual(['SELECT 1', 1]);
});

describe('a challenge', { tags: 'slow' }, () => {
  it('saves the winning moves after a reload, and no file without moves', async () => {
    const id = 'make-boris-pay-twice';
    const student = await openChallenge(id);
    await student.action('save-file').click();
    await student.page.getByText('There are no moves to save').waitFor();
    await student.page.locator('[data-operation="4 billing commit-offset 1"]').click();
    await student.page.locator('[data-fault=crash-before]').click();
    expect(await student.end()).toBe('won');
    await student.page.reload();
    expect([await gradeSavedFile(student, id), await student.end()]).toEqual([0, 'won']);
    const other = await openTab(student.page);
    await other.action('undo').click({ timeout: 120_000 });
    await student.result.waitFor({ state: 'detached' });
    expect((await readStore(student.page)).readProgress()).toMatchObject({ done: [], wins: [id] });
  });

  it('saves the winning schedule after a reload', async () => {
    const id = 'be-the-scheduler';
    const student = await openChallenge(id);
    await student.runLines(turns(bothUpdate));
    await student.page.reload();
    await student.waitForTurns(turns(bothUpdate).length);
    await student.runLines(turns('billing-1, billing-1, billing-2'));
    expect(await student.end()).toBe('won');
    await student.page.reload();
    expect([await gradeSavedFile(student, id), await student.end()]).toEqual([0, 'won']);
  });

  it('keeps stored moves that no longer run, until the student undoes them', async () => {
    const student = await openChallenge('be-the-scheduler');
    await student.page.evaluate(
      `localStorage.setItem('inbox-sim:work:inbox-sim:schedule:be-the-scheduler', '["old"]')`,
    );
    await student.page.reload();
    expect(await student.end()).toBe('undecided');
    expect((await readStore(student.page)).readChallenge('be-the-scheduler').schedule).toEqual(['old']);
    await student.action('undo').click();
    await student.result.waitFor({ state: 'detached' });
    await student.runLines(turns('billing-1'));
  });

  it('asks before the solution replaces code, and is fresh after a reset', async () => {
    const student = await openChallenge('save-boris');
    const { page } = student;
    const starter = await student.textOf(code);
    await student.write(code, 'SELECT 1');
    for (const action of ['hint', 'hint', 'hint', 'solution']) await student.action(action).click();
    page.once('dialog', (dialog) => dialog.dismiss());
    await student.action('use-solution').click();
    expect(await student.textOf(code)).toBe('SELECT 1');
    page.once('dialog', (dialog) => dialog.accept());
    await student.action('use-solution').click();
    await expect.poll(() => student.textOf(code)).toContain('ON CONFLICT');
    const { page: contents } = await openTab(page, new URL('index.html', page.url()).href);
    contents.once('dialog', (dialog) => dialog.accept());
    await contents.getByText('Reset my progress').click();
    await expect.poll(() => student.textOf(code)).toBe(starter);
    const help = page.locator('[data-hint], [data-part=solution]');
    expect([await help.count(), await page.evaluate('localStorage.length')]).toEqual([0, 0]);
  });

  it('keeps the code after its starter schema changes, with a notice until the student closes it', async () => {
    const { page, challenge, rebuild, visit } = await publishCourse();
    const student = new Student(page, 'laptop');
    const readState = async () => {
      await visit('index.html');
      const onContents = await page.locator('[data-challenge] .changed').count();
      await visit('save-boris.html');
      return [await student.textOf(code), onContents, await page.locator('[data-part=changed]').count()];
    };
    await visit('save-boris.html');
    await student.write(code, 'SELECT 1');
    await rebuild({ 'boris.yaml': challenge.replace('Save Boris', 'Help Boris') });
    expect(await readState()).toEqual(['SELECT 1', 0, 0]);
    await rebuild({ 'boris.yaml': challenge.replace('amount integer);', 'amount integer, note text);') });
    expect([await readState(), await axeFindings(page)]).toEqual([['SELECT 1', 1, 1], []]);
    await student.action('accept-change').click();
    expect(await readState()).toEqual(['SELECT 1', 0, 0]);
  });

  it('shows the code of a process that the author has renamed', async () => {
    const { page, challenge, rebuild, visit } = await publishCourse();
    const student = new Student(page, 'laptop');
    await visit('save-boris.html');
    await student.write(code, "SELECT '<b>'");
    await rebuild({ 'boris.yaml': challenge.replaceAll('billing', 'cashier') });
    await page.reload();
    await student.write('code:cashier', 'SELECT 2');
    page.once('dialog', (dialog) => dialog.accept());
    await student.action('restart').click();
    expect(await page.getByLabel('no editor for billing').inputValue()).toBe("SELECT '<b>'");
    expect(await axeFindings(page)).toEqual([]);
    page.once('dialog', (dialog) => dialog.accept());
    await student.action('discard').click();
    await page.locator('[data-part=orphan]').waitFor({ state: 'detached' });
  });
});

describe('a quiz', { tags: 'slow' }, () => {
  it('stays open after a double click, a held key and a link to its answer', async () => {
    const { page, player, visit, readScores } = await publishCourse();
    const expectOpen = async () => {
      await player.part('answers').first().waitFor();
      expect((await readStore(page, 'own')).readProgress().revealed).toEqual([]);
    };
    await visit('first.html');
    await player.part('next').dblclick();
    await expectOpen();
    await player.part('back').click();
    await player.part('next').focus();
    for (let count = 0; count < 3; count++) await page.keyboard.down('Enter');
    await page.keyboard.up('Enter');
    await expectOpen();
    await visit('last.html#at=1');
    await expectOpen();
    await player.part('answers').nth(1).click();
    await page.getByText('It inserts one.').waitFor();
    expect(await readScores()).toEqual(['', '1 of 1 answered, 1 correct']);
  });

  it('says which attempt counts after a reload, and scores by the current key', async () => {
    const { cwd, page, player, visit, rebuild, readScores } = await publishCourse();
    const answerAgain = async (notice: string) => {
      await page.locator('.quiz-answer').waitFor();
      await page.reload();
      await player.part('back').click();
      await page.getByText(notice).waitFor();
      await player.part('answers').nth(1).click();
      return page.locator('.quiz-answer .narration-note').textContent();
    };
    await visit('first.html#at=1a');
    await player.part('next').click();
    expect(await answerAgain('this question is not scored')).toContain('this attempt does not count');
    await visit('last.html#at=1a');
    await player.part('answers').first().click();
    expect(await answerAgain('You have answered this before')).toBe(
      'Only your first answer counts, and it was wrong: None',
    );
    expect(await readScores()).toEqual(['', '1 of 1 answered, 0 correct']);

    await rebuild({ 'lessons/last.yaml': ownLesson('last').replace('right: 2', 'right: 1') });
    expect(await readScores()).toEqual(['', '1 of 1 answered, 1 correct']);
    await page.getByLabel('Your name').fill('Anna');
    const [download] = await Promise.all([page.waitForEvent('download'), page.getByText('Save my results').click()]);
    const { out } = await cli(['results', await download.path(), '--course', '.', '--format', 'json'], { cwd });
    expect(JSON.parse(out).students).toMatchObject([{ answered: 1, right: 1 }]);
  });

  it('has a notice on its lesson after a question is reworded, until that question is answered', async () => {
    const { page, player, visit, rebuild } = await publishCourse();
    const withTwoQuestions = (question: string) => ({
      'lessons/first.yaml': `${ownLesson('first', question)}  - anna: SELECT 1
    ask: { question: Which number?, answers: [Zero, One], right: 2, because: It selects one. }
    expect: { rows: [[1]] }`,
    });
    const countNotices = async () => {
      await visit('index.html');
      const onCards = await page.locator('[data-id] .changed').count();
      await visit('first.html#at=1a');
      await player.part('answers').first().waitFor();
      return [onCards, await page.locator('[data-part=changed]').count()];
    };
    await rebuild(withTwoQuestions('How many rows?'));
    expect(await countNotices()).toEqual([0, 0]);
    await player.part('answers').nth(1).click();
    await rebuild(withTwoQuestions('How many orders?'));
    expect([await countNotices(), await axeFindings(page)]).toEqual([[1, 1], []]);
    await player.part('answers').nth(1).click();
    expect(await countNotices()).toEqual([0, 0]);
    expect(Object.values((await readStore(page, 'own')).readProgress().answers ?? {})).toEqual([2, 2]);
  });

  it('ends with links to the challenge and to the next lesson', async () => {
    const { page, player, visit } = await publishCourse();
    await visit('first.html#at=end');
    await player.part('end').waitFor();
    expect(await page.locator('.end-next a').allTextContents()).toEqual(['Save Boris', 'Lesson last']);
  });
});

it('asks before leaving code that is neither stored nor saved to a file, and names a full storage', async () => {
  const student = await openChallenge('save-boris');
  const { page } = student;
  const prompts: string[] = [];
  page.on('dialog', (dialog) => {
    prompts.push(dialog.type());
    return dialog.dismiss();
  });
  const leave = () => page.locator('.header-course a').click({ noWaitAfter: true });
  await fillStorage(page);
  await student.write(code, 'SELECT 1');
  await leave();
  await expect.poll(() => prompts).toEqual(['beforeunload']);
  expect(await student.textOf(code)).toBe('SELECT 1');
  await Promise.all([page.waitForEvent('download'), student.action('save-file').click()]);
  await leave();
  await page.locator('.start').waitFor();
  const notes = await page.getByRole('note').allInnerTexts();
  expect([prompts, notes]).toEqual([['beforeunload'], [expect.stringContaining('storage for this site is full')]]);
});

it('says at once that an answer, code or a move cannot be saved', { tags: 'slow' }, async () => {
  const student = await openChallenge('save-boris');
  const { page } = student;
  const alert = page.getByRole('alert').filter({ hasText: 'cannot save' });
  await fillStorage(page);
  await student.write(code, 'SELECT 1');
  expect([await alert.count(), await student.textOf(code)]).toEqual([1, 'SELECT 1']);
  const prompts: string[] = [];
  page.on('dialog', (dialog) => {
    prompts.push(dialog.type());
    return dialog.accept();
  });
  await page.goto(new URL('be-the-scheduler.html', page.url()).href);
  await student.runLines(turns('billing-1'));
  await alert.waitFor();
  await page.goto(new URL('duplicate-900.html', page.url()).href);
  expect(prompts).toEqual(['beforeunload', 'beforeunload']);
  const player = new Player(page);
  await player.part('next').waitFor();
  await player.walkTo('answers');
  await player.part('answers').first().click();
  await alert.waitFor();
});
