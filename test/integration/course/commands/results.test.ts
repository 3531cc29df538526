import { copyFileSync, readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { renderResultsFile } from '../../../../src/course/results-file.ts';
import { courseQuestions } from '../../../../src/simulator/catalog/questions.ts';
import { cli, inFolder } from '../../../support/cli.ts';
import { ownCourseFiles, ownLesson } from '../../../support/course.ts';
import { toForwardSlashes } from '../../../support/paths.ts';
import { writeFiles } from '../../../support/write-files.ts';

const both = (text: string) => ({ en: text, ru: text });
const question = { text: both('How many rows?'), answers: ['None', 'One'].map(both), right: 2, because: null };
const [first = '', last = ''] = ['first', 'last'].map((id) => courseQuestions(id, [question])[0]?.key);
const fileOf = (name: string, answers = { [first]: 2 }, course = 'spring') =>
  renderResultsFile({ course, name, done: ['first'], answers });

type Run = (line: string, input?: string) => ReturnType<typeof cli>;

function withFiles(files: Parameters<typeof writeFiles>[1], use: (run: Run, cwd: string) => Promise<void>) {
  const course = 'id: spring\ntitle: Spring\nchapters: [{title: C, lessons: [lessons/first.yaml, lessons/last.yaml]}]';
  return inFolder((cwd) => {
    writeFiles(cwd, { ...ownCourseFiles, 'course.yaml': course, ...files });
    const env = { XDG_STATE_HOME: cwd };
    return use((line, input = '') => cli([...line.split(' '), '--course', 'course.yaml'], { cwd, env, input }), cwd);
  });
}

const jsonAt = (cwd: string, name: string): unknown => JSON.parse(readFileSync(join(cwd, name), 'utf8'));

test('the first answer given in the terminal is saved, and an old progress file loses no data', () =>
  withFiles({ 'inbox-sim/progress.json': '' }, async (run, cwd) => {
    const old = new URL('../../../compat/v0.1.0/progress.json', import.meta.url);
    copyFileSync(old, join(cwd, 'inbox-sim/progress.json'));
    expect((await run('results --save a.json --name Anna')).code).toBe(2);
    await run('run first --predict', '1\n');
    await run('run first --predict', '2\n');
    await run('run last --predict --no-progress', '2\n');
    await run('run lessons/last.yaml --predict', '2\n');
    await run('run last');
    const own = { done: ['first'], answers: { [first]: 1 } };
    expect(jsonAt(cwd, 'inbox-sim/progress.json')).toEqual({
      ...JSON.parse(readFileSync(old, 'utf8')),
      courses: { spring: { ...own, last: null } },
    });
    expect((await run('results')).out).toContain('results --save YOUR-NAME.json --name "YOUR NAME" --course');
    expect((await run('results --save a.json')).err).toContain('add --name');
    expect((await run('results --save a.json --name Анна')).out).toMatchInlineSnapshot(`
      "Spring

      lesson  read  answered  right
      first      ✓       1/1      0

      Lessons read: 1 of 2. Questions answered: 1 of 2. Correct: 0.
      Saved to a.json. Send this file to your teacher.
      "
    `);
    expect(jsonAt(cwd, 'a.json')).toEqual({
      format: 'inbox-sim/results',
      version: 1,
      course: 'spring',
      name: 'Анна',
      ...own,
    });
  }));

test('--save overwrites a results file only if no data would be lost', () => {
  const kept = {
    'boris.json': fileOf('Boris'),
    'autumn.json': fileOf('Anna', undefined, 'autumn'),
    'page.json': fileOf('Anna', { [first]: 2, [last]: 2 }),
    'damaged.json': fileOf('Anna').replace(',', ',,'),
    'newer.json': fileOf('Anna').replace('"version": 1', '"version": 2'),
  };
  return withFiles({ ...kept, 'earlier.json': fileOf('anna', {}) }, async (run, cwd) => {
    await run('run first --predict', '2\n');
    for (const [name, text] of Object.entries(kept))
      for (const line of [`results --name Anna --save ${name}`, `run first --out ${name}`]) {
        const { code, err } = await run(line);
        const message = expect.stringContaining(`${name} holds a student's results`);
        expect([code, err, readFileSync(join(cwd, name), 'utf8')]).toEqual([2, message, text]);
      }
    await run('results --name Anna --save earlier.json');
    await run('results --name Anna --save boris.json --force');
    for (const name of ['earlier.json', 'boris.json'])
      expect(readFileSync(join(cwd, name), 'utf8')).toBe(fileOf('Anna'));
  });
});

test('class results handle two files from one student, unrelated files and an edited question', () =>
  withFiles(
    {
      'r/anna.json': fileOf('Алёна Орлова'),
      'r/anna (1).json.txt': Buffer.from(`\ufeff${fileOf(' алена  орлова', { [first]: 2, [last]: 2 })}`, 'utf16le'),
      'r/boris/a.json': `\ufeff${fileOf('Boris')}`,
      'r/boris/b.json': fileOf('\u202aBoris \u202c', { [first]: 1 }),
      'r/carl.json': fileOf('Carl', { 'first/00000000': 2, [last]: 1 }),
      'r/other.json': fileOf('Dora', undefined, 'autumn'),
      'r/cut.json': fileOf('Eve').slice(0, 60),
      'r/nameless.json': fileOf('\u200b'),
      'r/newer.json': fileOf('Fay').replace('"version": 1', '"version": 2'),
      'r/quiz.json': '{"format": "inbox-sim/answers"}',
      'r/more.zip': 'PK',
      'r/photo.png': new Uint8Array([0x89, 0xff]),
    },
    async (run) => {
      const { code, out, err } = await run('results r r/carl.json');
      expect(code).toBe(0);
      expect(out).toMatchInlineSnapshot(`
        "Spring
        3 students, 2 lessons, 2 questions

        Self-reported, from results files
        name          read  answered  right  right, %  check
        Boris            1         1      0         0      -
        Carl             1         1      0         0      -
        алена орлова     1         2      2       100      -

        lesson  read by  answered  right
        first         3         2      1
        last          0         2      1
          Most common wrong answer (1 student): "None", to "How many rows?"
        "
      `);
      expect(toForwardSlashes(err)).toMatchInlineSnapshot(`
        "warning: skipped r/cut.json: it is not a results file, or it is damaged
        warning: skipped r/more.zip: it is an archive; unpack it
        warning: skipped r/nameless.json: it has no student name
        warning: skipped r/newer.json: it was saved by a newer inbox-sim; upgrade to read it
        warning: skipped r/other.json: it belongs to the course "autumn", not to "spring"; pass that course's file with --course
        warning: skipped r/quiz.json: it was written by --answers; ask for a file from "results --save" or from the page
        warning: the files of Boris differ in 1 answer, counted as wrong: r/boris/a.json, r/boris/b.json. If these are two students, change "name" in one file.
        warning: not counted: 1 answer from 1 student to questions that were later changed or removed, in: first
        "
      `);
      expect((await run('results r/other.json')).code).toBe(2);
    },
  ));

test('a lesson that nobody has read has a row, and the warning names a removed lesson', () =>
  withFiles({ 'r/a.json': fileOf('A', { 'gone/1': 1, 'first/0': 1, 'first/1': 1 }) }, async (run) => {
    const { out, err } = await run('results r --lang ru');
    expect(out).toMatch(/\nfirst +1 +0 +0\nlast +0 +0 +0\n$/);
    expect(err).toContain('(ответов: 3, студентов: 1); уроки: first, gone\n');
  }));

test('--out rejects a file extension of another format, and writes nothing', () =>
  withFiles({ 'r/a.json': fileOf('A') }, async (run, cwd) => {
    const before = readdirSync(cwd);
    for (const [flags, message] of [
      ['class.xlsx', 'results cannot write .xlsx files; use --out class.csv'],
      ['class.ODS --format csv --force --lang ru', 'не записывает файлы .ods; укажите --out class.csv'],
      ['class.csv --format json', 'the extension of class.csv does not match --format json'],
    ] as const)
      expect(await run(`results r --out ${flags}`)).toMatchObject({ code: 2, err: expect.stringContaining(message) });
    expect(readdirSync(cwd)).toEqual(before);
    expect((await run('results r --out class.txt --format csv')).code).toBe(0);
  }));

test('fixing the answer key regrades the results, and other lesson edits do not', () =>
  withFiles(
    {
      'r/a.json': fileOf('A', { [first]: 1, [last]: 2 }),
      'lessons/first.yaml': ownLesson('first').replace('right: 2', 'right: 1'),
      'lessons/last.yaml': ownLesson('last').replace('(1)', '(7)').replace('It inserts', 'Just'),
    },
    async (run) => {
      const { out, err } = await run('results r --format json');
      expect([JSON.parse(out).students[0], err]).toMatchObject([{ answered: 2, right: 2, outdated: 0 }, '']);
    },
  ));

test('the CSV has a BOM and a locale-specific separator, and no name is parsed as a formula or date', () => {
  const names = ['=1+1', '+7', '-x', '@SUM(A1)', '\t=cmd', '＝A1', 'a;=1,"@b', '007', '12-05', '2024', 'x\u001b[2J\ny'];
  return withFiles(Object.fromEntries(names.map((name, at) => [`r/${at}.json`, fileOf(name)])), async (run, cwd) => {
    const read = async (flags: string) => {
      await run(`results r --out class.csv ${flags}`);
      return readFileSync(join(cwd, 'class.csv'), 'utf8').split('\r\n');
    };
    const [heading, ...rows] = await read('--lang ru');
    expect(heading).toMatch(/^\ufeff"имя";"прочитано \(из 2\)";/);
    expect(rows.map((row) => row.replace(';1;1;1;50;0;1;;;1;1;0;', ''))).toEqual([
      `"'+7"`,
      `"'-x"`,
      `"'007"`,
      `"'12-05"`,
      '"2024"',
      `"'=1+1"`,
      `"'＝A1"`,
      `"'=cmd"`,
      `"'@SUM(A1)"`,
      `"a;'=1,'""@b"`,
      '"x\\u{1b}[2J y"',
      '',
    ]);
    expect((await read('--lang en'))[1]).toBe(`"'+7",1,1,1,50,0,1,,,1,1,0,`);
    expect((await read('--lang en --separator semicolon'))[1]).toBe(rows[0]);
    expect((await run('results r')).out).not.toContain('\u001b');
    expect((await run('results r --out r/0.json --force')).code).toBe(2);
  });
});

test('a class of 300 with long names has a row for each, within 80 columns', () => {
  const files = Array.from({ length: 300 }, (_, at) => [`r/${at}.json`, fileOf(`№${at} ${'Имя '.repeat(at)}`)]);
  return withFiles(Object.fromEntries(files), async (run) => {
    const lines = (await run('results r --lang ru')).out.split('\n');
    expect([lines.filter((line) => line.startsWith('№')).length, lines.filter((line) => line.length > 80)]).toEqual([
      300,
      [],
    ]);
  });
});

test('warns about names that differ only in word order', () =>
  withFiles(
    { 'r/a.json': fileOf('Анна Петрова'), 'r/b.json': fileOf('петрова Анна'), 'r/c.json': fileOf('Анна') },
    async (run) => {
      expect((await run('results r')).err).toMatch(
        /^warning: "Анна Петрова" and "петрова Анна" have separate rows.*\n$/,
      );
    },
  ));

test('a file in another encoding is skipped, with a warning that says how to save it', () => {
  const ansi = Buffer.from(fileOf('José'), 'latin1');
  const files = {
    'r/a.json': ansi,
    'r/b.txt': ansi,
    'r/c.json': fileOf('Anna'),
    'r/photo.png': Buffer.from([0x89, 0]),
  };
  return withFiles(files, async (run) => {
    const { err, out } = await run('results r --format json');
    const reason = 'it is not UTF-8 text; save it as UTF-8, or ask for the original file';
    expect([toForwardSlashes(err), JSON.parse(out).students.map(({ name }: { name: string }) => name)]).toEqual([
      `warning: skipped r/a.json: ${reason}\nwarning: skipped r/b.txt: ${reason}\n`,
      ['Anna'],
    ]);
  });
});

test('a lesson shows the wrong answer that most students chose, each student once', () => {
  const answers = ['None', 'One', 'Two'];
  const key = courseQuestions('first', [{ ...question, answers: answers.map(both) }])[0]?.key ?? '';
  const given = Object.entries({ A: 1, a: 1, ' A': 1, B: 3, C: 3, D: 2, E: 2, F: 2, G: 9, H: 9, I: 9 });
  const files = given.map(([name, answer], at) => [`r/${at}.json`, fileOf(name, { [key]: answer })]);
  const lesson = ownLesson('first').replace('None, One', answers.join(', '));
  return withFiles({ ...Object.fromEntries(files), 'lessons/first.yaml': lesson }, async (run) => {
    expect((await run('results r')).out).toMatch(
      /\nfirst .*\n {2}Most common wrong answer \(2 students\): "Two", to "How many rows\?"\nlast .*\n$/,
    );
    expect(JSON.parse((await run('results r --format json')).out).wrongAnswers).toEqual([
      { lesson: 'first', question: question.text, answer: both('Two'), chosenBy: 2 },
    ]);
  });
});

test('the reports of a challenge and of check join the results files in one table', () => {
  const moves = '# inbox-sim challenge: make-boris-pay-twice\nmoves: ';
  const files = {
    'in/ap/r.json': fileOf('Анна Петрова'),
    'in/ap/make-boris-pay-twice-solution.yaml': `${moves}[{ step: 4, operation: commit-offset, fault: crash-before }]`,
    'in/bi/r.json': fileOf('Борис Иванов', { [first]: 1 }),
    'in/bi/save-boris-solution.yaml': '# inbox-sim challenge: save-boris\n',
    'in/=Вера/mine.yaml': `${moves}[]`,
    'in/make-boris-pay-twice-solution.yaml': `${moves}[]`,
    'out/killed.json': '',
    'out/old.csv': '\ufeff"файл";"результат";"балл";"сообщение";"подробности"\r\n',
  };
  return withFiles(files, async (run, cwd) => {
    await run('run make-boris-pay-twice --solution in --out out/make-boris-pay-twice.json');
    const check = await run('check ./missing duplicate-900 --reporter json');
    writeFiles(cwd, { 'out/иванов борис.json': Buffer.from(`\ufeff${check.out}`, 'utf16le') });
    const { code, out, err } = await run('results in out');
    expect(code).toBe(0);
    expect(out).toMatchInlineSnapshot(`
      "Spring
      3 students, 2 lessons, 2 questions

      Graded, from reports
      name          make-boris-pay-twice   check
      =Вера                       failed       -
      Анна Петрова                passed       -
      Борис Иванов                     -  failed

      Without a grade
      Борис Иванов: in/bi/save-boris-solution.yaml

      Self-reported, from results files
      name          read  answered  right  right, %  check
      Анна Петрова     1         1      1        50      -
      Борис Иванов     1         1      0         0      -

      lesson  read by  answered  right
      first         2         2      1
        Most common wrong answer (1 student): "None", to "How many rows?"
      last          0         0      0
      "
    `);
    expect(toForwardSlashes(err)).toMatchInlineSnapshot(`
      "warning: skipped out/killed.json: it is empty; if it should be a report, grade the work again
      warning: skipped out/old.csv: a CSV report does not name its challenge; grade again with --out FILE.json
      warning: not graded: in/bi/save-boris-solution.yaml. This course has no challenge save-boris; check --course, or grade them with that challenge's file.
      warning: not counted: in/make-boris-pay-twice-solution.yaml (make-boris-pay-twice) has no student's name in its path. Rename it, and grade it again.
      "
    `);
    await run('results in out --out class.csv --lang ru');
    expect(toForwardSlashes(readFileSync(join(cwd, 'class.csv'), 'utf8')).split('\r\n')).toMatchInlineSnapshot(`
      [
        "﻿"имя";"make-boris-pay-twice: балл (из 1)";"make-boris-pay-twice: результат";"make-boris-pay-twice: файл";"check: балл (из 1)";"check: результат";"check: файл";"прочитано (из 2) [со слов студента]";"ответов (из 2) [со слов студента]";"верных (из 2) [со слов студента]";"верных, % [со слов студента]";"устаревших ответов [со слов студента]";"файлов [со слов студента]";"check: пройдено [со слов студента]";"check: всего [со слов студента]";"first: прочитано [со слов студента]";"first: верных (из 1) [со слов студента]";"last: прочитано [со слов студента]";"last: верных (из 1) [со слов студента]";"не проверено"",
        ""'=Вера";0;"неверно";"in/=Вера/mine.yaml";;;;;;;;;;;;;;;;",
        ""Анна Петрова";1;"верно";"in/ap/make-boris-pay-twice-solution.yaml";;;;1;1;1;50;0;1;;;1;1;0;;",
        ""Борис Иванов";;;;0;"неверно";"out/иванов борис.json";1;1;0;0;0;1;;;1;0;0;;"in/bi/save-boris-solution.yaml"",
        "",
      ]
    `);
    expect((await run('results in out --out out/make-boris-pay-twice.json --force')).code).toBe(2);
  });
});
