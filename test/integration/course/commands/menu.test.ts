import { mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, onTestFinished, test, vi } from 'vitest';
import { openProgressFile } from '../../../../src/course/commands/progress-store.ts';
import { searchLessons } from '../../../../src/explain/lesson-search.ts';
import { courseLessonTexts } from '../../../../src/explain/lesson-texts.ts';
import { courseLessons } from '../../../../src/simulator/catalog/course.ts';
import { bundledCourse } from '../../../../src/simulator/catalog/current-course.ts';
import { cli, inFolder } from '../../../support/cli.ts';
import { ownCourseFiles, ownLesson } from '../../../support/course.ts';
import { OnTerminal } from '../../../support/pty.ts';
import { SimulatedTerminal, type Terminal } from '../../../support/terminal.ts';
import { writeFiles } from '../../../support/write-files.ts';

const entries = {
  next: 0,
  path: 1,
  deeper: 2,
  search: 3,
  sandbox: 4,
  explore: 5,
  homework: 6,
  results: 7,
  language: 8,
  quit: 9,
} as const;

/** A course without a path has one entry for all its lessons. */
const withoutPath = { search: entries.search - 1, results: entries.results - 1 };

async function chooseFirstLesson(terminal: Terminal): Promise<void> {
  terminal.choose(entries.path);
  await terminal.shown(/Which lesson or challenge\?[\s\S]*↑ ↓/);
  terminal.choose(0);
}

describe('inbox-sim without a command', () => {
  test('prints its help if there is no terminal', async () => {
    const alone = await cli([]);
    expect(alone).toEqual(await cli(['--help']));
    expect(alone.code).toBe(0);
  });

  test('shows a lesson without its quiz, and saves it along with the position in the course', {
    tags: 'slow',
  }, async () => {
    await inFolder(async (cwd) => {
      const terminal = new OnTerminal([], { cwd });
      await terminal.shown(/\(0 of 11 lessons done, ~115 min left\)[\s\S]*next lesson: Kafka from zero[\s\S]*↑ ↓/);
      await chooseFirstLesson(terminal);
      await terminal.shown(/Kafka from zero.*\. How do you want to take it\?[\s\S]*↑ ↓/);
      // Move up from the quiz entry to watch the lesson instead.
      terminal.press('\u001b[A\r');
      await terminal.shown(/\$ inbox-sim run kafka-from-zero[\s\S]*q quit/);
      terminal.press('a');
      await terminal.shown(/What you saw[\s\S]*❯ next challenge: .*\n {2}main menu[\s\S]*↑ ↓/);
      terminal.choose(1);
      await terminal.shown(/\(1 of 11 lessons done, ~111 min left\)[\s\S]*next challenge: [\s\S]*↑ ↓/);
      const progress = readFileSync(join(cwd, 'inbox-sim/progress.json'), 'utf8');
      expect(JSON.parse(progress)).toEqual({ version: 1, done: ['kafka-from-zero'], last: 'kafka-from-zero' });
      terminal.choose(entries.path);
      await terminal.shown(/✓ 1\. Kafka from zero[\s\S]*❯ +☆ Challenge[\s\S]*↑ ↓/);
      terminal.press('\u0003');
      expect(await terminal.ended).toBe(130);
    });
  });

  test('finds scenarios by a word, and switches the language', async () => {
    await inFolder(async (cwd) => {
      const terminal = new SimulatedTerminal(['--no-progress'], { cwd });
      await terminal.shown(/quit[\s\S]*↑ ↓/);
      // Without progress, there are no results to save.
      terminal.choose(entries.language - 1);
      await terminal.shown(/Что будем делать\?[\s\S]*↑ ↓/);
      terminal.choose(entries.search);
      await terminal.shown(/Что ищем/);
      terminal.press('zzz\r');
      await terminal.shown(/Уроков с таким словом нет\./);
      terminal.press('\u007f\u007f\u007fskip-locked\r');
      await terminal.shown(/\d Два \S+ .*outbox[\s\S]*назад[\s\S]*↑ ↓/);
      terminal.press('\u0004');
      expect(await terminal.ended).toBe(0);
    });
  });

  test('remembers the chosen language for every command on a terminal', async () => {
    await inFolder(async (cwd) => {
      const terminal = new SimulatedTerminal([], { cwd });
      await terminal.shown(/quit[\s\S]*↑ ↓/);
      terminal.choose(entries.language);
      await terminal.shown(/Что будем делать\?[\s\S]*↑ ↓/);
      terminal.choose(entries.quit);
      await terminal.ended;
      expect(openProgressFile({ XDG_STATE_HOME: cwd }).read()).toEqual({ done: [], last: null, lang: 'ru' });
      const list = new SimulatedTerminal(['list'], { cwd });
      await list.ended;
      expect(list.raw).toContain('Одно событие приходит дважды');
      expect((await cli(['list'], { env: { XDG_STATE_HOME: cwd } })).out).toContain('The same event arrives twice');
    });
  });

  test.each([
    [[], /Что будем делать\?[\s\S]*↑ ↓/],
    [['--no-progress'], /What would you like to do\?[\s\S]*↑ ↓/],
  ])('after run --lang ru with %j, it opens with %s', (flags, prompt) =>
    inFolder(async (cwd) => {
      await new SimulatedTerminal(['run', 'duplicate-900', '--lang', 'ru', '--no-pager', ...flags], { cwd }).ended;
      const terminal = new SimulatedTerminal([], { cwd });
      await terminal.shown(prompt);
      terminal.press('q');
      expect(await terminal.ended).toBe(0);
    }),
  );

  test.each([
    ['poison', 'ядовитая', 'poison-record'],
    ['dlq', 'DLQ', 'dead-letter-topic'],
    ['rebalance', 'ребаланс', 'second-consumer-joins'],
  ])('the search finds %s and %s', (english, russian, lesson) => {
    for (const word of [english, russian]) expect(searchLessons(word, courseLessonTexts())).toContain(lesson);
  });

  test('searches the text of a custom course, matching inflected word forms', async () => {
    await inFolder(async (cwd) => {
      writeFiles(cwd, { ...ownCourseFiles, 'lessons/last.yaml': ownLesson('last', 'Что будет после ребалансировки?') });
      const terminal = new SimulatedTerminal(['--course', 'course.yaml'], { cwd });
      await terminal.shown(/quit[\s\S]*↑ ↓/);
      terminal.choose(withoutPath.search);
      await terminal.shown(/Search for/);
      terminal.press('rebalance\r');
      await terminal.shown(/2\.2 Lesson last[\s\S]*↑ ↓/);
      terminal.press('\u0004');
      expect(await terminal.ended).toBe(0);
    });
  });

  test('Esc and q go back from a list and a search, and q leaves the menu', async () => {
    await inFolder(async (cwd) => {
      const terminal = new SimulatedTerminal([], { cwd });
      const mainMenu = /What would you like to do\?[\s\S]*sandbox[\s\S]*↑ ↓/;
      await terminal.shown(mainMenu);
      for (const [entry, question, key] of [
        [entries.path, /Which lesson or challenge\?[\s\S]*↑ ↓/, 'q'],
        [entries.deeper, /Which chapter\?[\s\S]*Read this if[\s\S]*↑ ↓/, 'q'],
        [entries.search, /Search for/, '\u001b'],
      ] as const) {
        terminal.choose(entry);
        await terminal.shown(question);
        terminal.press(key);
        await terminal.shown(mainMenu);
      }
      terminal.choose(entries.homework);
      await terminal.shown(/Homework[\s\S]*Enter next/i);
      terminal.press('a');
      await terminal.shown(/inbox-sim verify[\s\S]*↑ ↓/);
      terminal.press('q');
      expect(await terminal.ended).toBe(0);
    });
  });

  test('supports a custom course, from a quiz to the results file', { tags: 'slow' }, async () => {
    await inFolder(async (cwd) => {
      writeFiles(cwd, ownCourseFiles);
      const terminal = new OnTerminal(['--course', 'course.yaml', '--plain'], { cwd });
      for (const [question, line] of [
        [/\(0 of 5 lessons done\)\n1 next lesson: Lesson first[\s\S]*\[1\]: /, '1'],
        [/How many rows\?[\s\S]*\[1\]: /, '2'],
        [/\(1 of 5 lessons done\)[\s\S]*\[1\]: /, String(withoutPath.results + 1)],
        [/Your name.*: /, 'Анна П.'],
        [/Correct: 1\.\nSaved to spring-Анна-П\.json[\s\S]*\[1\]: /, 'q'],
      ] as const) {
        await terminal.shown(question);
        terminal.press(`${line}\r`);
      }
      expect(await terminal.ended).toBe(0);
    });
  });

  test.each([
    ['take the quiz', false],
    ['watch it', true],
  ])('offers "%s" by default (questions answered: %s)', async (mode, isAnswered) => {
    await inFolder(async (cwd) => {
      const questions = courseLessons(bundledCourse())[0]?.questions.slice(isAnswered ? 0 : 1) ?? [];
      const answers = Object.fromEntries(questions.map(({ key }) => [key, 1]));
      writeFiles(cwd, { 'inbox-sim/progress.json': JSON.stringify({ version: 1, done: [], answers }) });
      const terminal = new SimulatedTerminal([], { cwd, env: { NO_COLOR: '1' } });
      await terminal.shown(/quit[\s\S]*↑ ↓/);
      await chooseFirstLesson(terminal);
      await terminal.shown(/How do you want to take it\?[\s\S]*↑ ↓/);
      expect(terminal.raw).toContain(`❯ ${mode}`);
      terminal.press('\u0004');
      await terminal.ended;
    });
  });

  test('Ctrl-C ends it at every prompt', async () => {
    await inFolder(async (cwd) => {
      for (const [entry, question] of [
        [entries.path, /Which lesson or challenge\?[\s\S]*↑ ↓/],
        [entries.search, /Search for/],
        [entries.explore, /Which lesson\?[\s\S]*↑ ↓/],
      ] as const) {
        const terminal = new SimulatedTerminal([], { cwd });
        await terminal.shown(/quit[\s\S]*↑ ↓/);
        terminal.choose(entry);
        await terminal.shown(question);
        terminal.press('\u0003');
        expect(await terminal.ended).toBe(130);
      }
    });
  });

  test('quiz input is passed to the lesson, and an unwritable progress file is not fatal', {
    tags: 'slow',
  }, async () => {
    await inFolder(async (cwd) => {
      // Not even the superuser can create a file below a file.
      writeFileSync(join(cwd, 'inbox-sim'), '');
      const terminal = new OnTerminal(['--plain'], { cwd });
      await terminal.shown(
        /\(0 of 11 lessons done, ~115 min left\)\n1 next lesson: Kafka from zero[\s\S]*A number from 1 to 10 \[1\]: /,
      );
      terminal.press('\r');
      for (const question of [/What happens to that record[\s\S]*\[1\]: /, /Both orders are paid[\s\S]*\[1\]: /]) {
        await terminal.shown(question);
        terminal.press('2\r');
      }
      await terminal.shown(/Correct answers: 1 of 2\.[\s\S]*1 next challenge[\s\S]*\[1\]: /);
      terminal.press('2\r');
      await terminal.shown(/\(1 of 11 lessons done, ~111 min left\)[\s\S]*A number from 1 to 10 \[1\]: /);
      terminal.press('10\r');
      expect(await terminal.ended).toBe(0);
    });
  });
});

test.each([
  ['broken', (file: string) => writeFileSync(file, '{"done": [1, "duplica')],
  ['of another kind', (file: string) => writeFileSync(file, '{"done": 5, "last": {}}')],
  ['a folder', (file: string) => mkdirSync(file)],
])('a progress file that is %s counts as empty, and new progress stays in memory', async (_, spoil) => {
  const stderr = vi.spyOn(process.stderr, 'write').mockReturnValue(true);
  onTestFinished(() => stderr.mockRestore());
  await inFolder(async (folder) => {
    mkdirSync(join(folder, 'inbox-sim'));
    spoil(join(folder, 'inbox-sim/progress.json'));
    const progress = openProgressFile({ XDG_STATE_HOME: folder });
    expect(progress.read()).toEqual({ done: [], last: null });
    const next = { done: ['duplicate-900'], last: 'duplicate-900' };
    progress.write(next);
    expect(progress.read()).toEqual(next);
  });
});
