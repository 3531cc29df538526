// The terminal after an instructor has edited the course.

import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { challengeWordings } from '../../../../src/course/messages/challenge-wordings.ts';
import { cli, inFolder } from '../../../support/cli.ts';
import { ownCourseFiles, ownLesson } from '../../../support/course.ts';
import { oneLine, Student, textPrompt } from '../../../support/student.ts';
import { SimulatedTerminal } from '../../../support/terminal.ts';
import { writeFiles } from '../../../support/write-files.ts';

test('a reworded question has a notice in the lesson, the list and the menu, until it is answered again', () =>
  inFolder(async (cwd) => {
    const env = { XDG_STATE_HOME: cwd };
    const notice =
      'A question in "Lesson first" has changed, so your earlier answer no longer counts. To answer it again: inbox-sim run first --predict --course .';
    const quiz = async () =>
      (await cli(['run', 'first', '--predict', '--course', '.'], { cwd, env, input: '2\n' })).err;
    const findNotices = async () => {
      const list = new SimulatedTerminal(['list', '--course', '.'], { cwd, env: { NO_COLOR: '1' } });
      await list.ended;
      const menu = new SimulatedTerminal(['--course', '.'], { cwd, env: { NO_COLOR: '1' } });
      await menu.shown(/↑ ↓/);
      menu.press('\u0003');
      await menu.ended;
      return [list.raw, menu.raw, await quiz()].map((text) => oneLine(text).includes(notice));
    };
    writeFiles(cwd, ownCourseFiles);
    expect(await quiz()).toBe('');
    writeFiles(cwd, { 'lessons/first.yaml': ownLesson('first', 'How many orders?') });
    expect(await findNotices()).toEqual([true, true, true]);
    expect(await findNotices()).toEqual([false, false, false]);
    const { courses } = JSON.parse(readFileSync(join(cwd, 'inbox-sim/progress.json'), 'utf8'));
    expect(Object.values(courses.spring.answers)).toEqual([2, 2]);
  }));

describe('a challenge', () => {
  const { files, editor, menu } = challengeWordings.en;
  const original = readFileSync('scenarios/challenges/save-boris.yaml', 'utf8');
  const withNewSchema = original.replace('amount integer);', 'amount integer, note text);');
  const publish = (cwd: string, challenge: string, id = 'own') =>
    writeFiles(cwd, {
      'boris.yaml': challenge,
      'course.yaml': `id: ${id}\ntitle: Own\nchapters: []\npath: [{ lesson: duplicate-900, minutes: 1, challenge: boris.yaml }]`,
    });

  /** Returns the first screen. */
  async function visit(cwd: string, act?: (student: Student) => Promise<unknown>): Promise<string> {
    const student = new Student(['save-boris', '--course', '.'], cwd);
    const start = oneLine(await student.read());
    await act?.(student);
    student.terminal.press('\u0003');
    await student.terminal.ended;
    return start;
  }

  async function writeCode(cwd: string): Promise<void> {
    publish(cwd, original);
    writeFiles(cwd, { 'mine.yaml': "code: { billing: SELECT 'mine' }" });
    await visit(cwd, async (student) => {
      await student.pick(files.saveOrLoad);
      await student.pick(files.load, textPrompt);
      await student.type('mine.yaml');
    });
  }

  const summarize = (screen: string) => ({
    hasCode: screen.includes("SELECT 'mine'"),
    hasNotice: screen.includes('has changed since you wrote your code'),
  });

  test('keeps the code after its starter schema changes, with a notice until the student starts again', () =>
    inFolder(async (cwd) => {
      await writeCode(cwd);
      publish(cwd, withNewSchema);
      expect(summarize(await visit(cwd))).toEqual({ hasCode: true, hasNotice: true });
      await visit(cwd, async (student) => {
        await student.pick(menu.restart);
        await student.pick(editor.discard);
      });
      expect(summarize(await visit(cwd))).toEqual({ hasCode: false, hasNotice: false });
      const folder = join(cwd, 'inbox-sim/challenges');
      const drafts = readdirSync(folder).map((name) => JSON.parse(readFileSync(join(folder, name), 'utf8')).texts);
      expect(new Set(drafts)).toEqual(new Set([{}, { 'code:billing': "SELECT 'mine'" }]));
    }));

  test('shows the code of a renamed process, but not that of another course', () =>
    inFolder(async (cwd) => {
      await writeCode(cwd);
      publish(cwd, original.replaceAll('billing', 'cashier'));
      expect(await visit(cwd)).toContain("has no editor for billing now. Here is what you wrote: SELECT 'mine'");
      publish(cwd, withNewSchema, 'other');
      expect(summarize(await visit(cwd))).toEqual({ hasCode: false, hasNotice: false });
    }));
});
