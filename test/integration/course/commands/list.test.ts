import { describe, expect, test } from 'vitest';
import { LANGUAGES, toOneLine } from '../../../../src/common/model/text.ts';
import { renderCatalog, renderOverview } from '../../../../src/course/report/lesson-list.ts';
import { renderCourseIndex } from '../../../../src/course/site/course-index.ts';
import { chapterChallenges, courseEntries, courseLessons } from '../../../../src/simulator/catalog/course.ts';
import { bundledCourse } from '../../../../src/simulator/catalog/current-course.ts';
import { courseIds } from '../../../support/bundled.ts';
import { cli, inFolder } from '../../../support/cli.ts';
import { ownCourseFiles } from '../../../support/course.ts';
import { SimulatedTerminal } from '../../../support/terminal.ts';
import { writeFiles } from '../../../support/write-files.ts';

const course = bundledCourse();
const toCommand = (args: string) => `npx inbox-sim ${args}`;

describe.each(LANGUAGES)('in %s', (language) => {
  const options = { language, columns: 80, color: 0, done: [], launcher: 'inbox-sim', toCommand } as const;

  test('the overview fits 80 x 24 with the prompt, and names the next lesson, wherever the student is', () => {
    // A chapter's challenge is optional, so the overview never waits for it.
    const optional = new Set(chapterChallenges(course).map(({ id }) => id));
    const ids = courseEntries(course).flatMap(({ id }) => (optional.has(id) ? [] : id));
    for (const [count, next] of ids.entries()) {
      const text = renderOverview(course, { ...options, done: ids.slice(0, count), wins: ids.slice(0, count) }, 23);
      expect(text.split('\n').length).toBeLessThanOrEqual(24);
      expect(text.split('\n').filter((line) => line.length > 80)).toEqual([]);
      const hasQuiz = courseEntries(course).some(({ id, questions }) => id === next && questions.length > 0);
      expect(text).toContain(`inbox-sim run ${next}${hasQuiz ? ' --predict' : ''}\n`);
    }
  });

  test("a short terminal shows the learning path around the student's current position", () => {
    const text = renderOverview(course, { ...options, done: courseIds().slice(0, 6) }, 14);
    expect(text.split('\n').length).toBeLessThanOrEqual(15);
    expect(text).toMatch(/…\n[\s\S]* ✓ {2}6\. .* ▶ [\s\S]*…\n/);
  });

  test.each([50, 80])('the whole list fits %i columns', (columns) => {
    const lines = renderCatalog(course, { ...options, columns, isLong: true }).split('\n');
    expect(lines.filter((line) => line.length > columns)).toEqual([]);
  });

  test('only --long says what a lesson teaches', () => {
    const told = (text: string) =>
      courseLessons(course).filter(({ teaches }) => text.includes(toOneLine(teaches[language]).slice(0, 60))).length;
    const wide = { ...options, columns: 1000 };
    const contents = [
      renderOverview(course, wide, 1000),
      renderCatalog(course, wide),
      renderCourseIndex(course, language, { rules: [], head: '', tail: '' }),
      renderCatalog(course, { ...wide, isLong: true }),
    ];
    expect(contents.map(told)).toEqual([0, 0, 0, courseIds().length]);
  });
});

test('a pipe gets a line for every lesson, and a chapter can be chosen', async () => {
  const idsIn = async (...args: string[]) => (await cli(['list', ...args])).out.match(/(?<=^ {3})\S+(?= · )/gm);
  const second = course.chapters[1]!;
  expect(await idsIn()).toEqual(courseIds());
  expect(await idsIn('2')).toEqual(second.lessons.map(({ id }) => id));
  expect(await idsIn(second.id)).toEqual(await idsIn('2'));
  expect(await cli(['list', '0'])).toMatchObject({ code: 2, err: expect.stringContaining('no chapter "0"') });
});

test('the learning path and the chapters can be listed separately, and JSON lists every lesson once', async () => {
  const themesIn = async (...args: string[]) =>
    JSON.parse((await cli(['list', ...args, '--format', 'json'])).out).map(({ theme }: { theme: string }) => theme);
  expect(await themesIn('path')).toEqual(Array(11).fill('path'));
  expect(await themesIn()).toEqual([...(await themesIn('path')), ...(await themesIn('deeper'))]);
  expect(await themesIn()).toHaveLength(courseIds().length);
  expect((await cli(['list', 'path'])).out).toMatch(
    /^Learning path: 11 lessons, about 115 minutes\n.*\n +☆ make-boris-pay-twice · [\s\S]*The rest is optional\.\n$/,
  );
  expect((await cli(['list', 'deeper'])).out.match(/^ {3}Read this if/gm)).toHaveLength(course.chapters.length);
});

test('the bundled course fits a terminal without a flag', () =>
  inFolder(async (cwd) => {
    const terminal = new SimulatedTerminal(['list'], { cwd });
    await terminal.ended;
    expect(terminal.raw).toContain('inbox-sim list --all');
    expect(terminal.raw.split('\n').length).toBeLessThanOrEqual(24);
  }));

test('a short course is listed in full on a terminal, with separate progress', () =>
  inFolder(async (cwd) => {
    const progress = { version: 1, done: ['duplicate-900'], courses: { spring: { done: ['first'] } } };
    writeFiles(cwd, { ...ownCourseFiles, 'inbox-sim/progress.json': JSON.stringify(progress) });
    const terminal = new SimulatedTerminal(['list', '--course', 'course.yaml'], { cwd, env: { NO_COLOR: '1' } });
    await terminal.ended;
    expect(terminal.raw.replaceAll('\r', '')).toMatchInlineSnapshot(`
      "Весенний курс · 1 of 5 read

       1. Start · 1/3
          ✓ first · Lesson first
          ▶ duplicate-900 · The same event arrives twice
            two-events-901 · Lesson two-events-901
       2. End · 0/2
            crash-before-offset-commit · A crash before the offset commit
            last · Lesson last

      Next:     inbox-sim run duplicate-900 --predict --course course.yaml
      Homework: inbox-sim list homework --course course.yaml
      "
    `);
  }));
