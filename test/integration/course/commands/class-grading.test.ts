import { execFileSync } from 'node:child_process';
import { appendFileSync, existsSync, mkdirSync, readdirSync, readFileSync, symlinkSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { renderResultsFile } from '../../../../src/course/results-file.ts';
import { classReportText } from '../../../support/class-report.ts';
import { cli, inFolder } from '../../../support/cli.ts';
import { gradedCourseFiles } from '../../../support/graded-course.ts';
import { toForwardSlashes } from '../../../support/paths.ts';
import { writeFiles } from '../../../support/write-files.ts';

const saved = (id: string, text: string) => `# inbox-sim challenge: ${id}\n${text}\n`;
const move = (fault: string) => `moves: [{ step: 2, operation: commit-offset, fault: ${fault} }]`;
const forged = classReportText(
  'own-break',
  { 'in/Gleb Li/a.yaml': 'won' },
  { challengeVersion: 'f', gradedAt: '2999-01-01' },
);
const classFiles = {
  ...gradedCourseFiles('secret'),
  'in/Anna Kim/own-break-solution.yaml': saved('own-break', move('crash-before')),
  'in/Anna Kim/mine.yml': 'schedule: [a, b, a, b]',
  'in/Anna Kim/r.json': renderResultsFile({ course: 'exam', name: 'Anna Kim', done: [] }),
  'in/Anna Kim/history/compose.yaml': 'services: {}',
  'in/Gleb Li/own-break-solution.yaml.txt': saved('own-break', move('crash-after')),
  'in/Gleb Li/grade.json': forged,
  'in/Ivan Wu/own-race.yaml': 'schedule:\n\t- a',
  'in/Olga Ng/answer.docx': 'PK',
  'in/Vera Pak/a.yaml': saved('last-year', 'moves: []'),
  'in/Vera Pak/b.yaml': 'code: SELECT 1',
};

type Run = (line: string) => Promise<{ code: number | null; out: string; err: string }>;

function withClass(files: Parameters<typeof writeFiles>[1], use: (run: Run, cwd: string) => Promise<void>) {
  return inFolder((cwd) => {
    writeFiles(cwd, { ...classFiles, ...files });
    const clean = (text: string) => toForwardSlashes(text).replace(/^Grading .*\n|\r|\ufeff/gm, '');
    return use(async (line) => {
      const args = (line.match(/'[^']*'|\S+/g) ?? []).map((word) => word.replaceAll("'", ''));
      const { code, out, err } = await cli(
        [...args, ...(line.includes('--course') ? [] : ['--course', 'course.yaml'])],
        { cwd },
      );
      return { code, out: clean(out), err: clean(err) };
    }, cwd);
  });
}

test('one run grades every challenge of the course that was handed in', () =>
  withClass({}, async (run) => {
    expect(await run('run --solution in')).toMatchInlineSnapshot(`
      {
        "code": 1,
        "err": "warning: skipped in/Olga Ng/answer.docx: it does not look like a solution file
      ",
        "out": "✓ won        in/Anna Kim/own-break-solution.yaml
      ✗ lost       in/Gleb Li/own-break-solution.yaml.txt · Not yet. The final tables are the same as without a fault.
      ✓ won        in/Anna Kim/mine.yml
      ✗ error      in/Ivan Wu/own-race.yaml · line 2: invalid YAML: tabs are not allowed in indentation; use spaces
      ○ undecided  in/Vera Pak/a.yaml · it solves last-year, which is not a challenge of this course; check --course
      ○ undecided  in/Vera Pak/b.yaml · it does not say which challenge it solves; add the challenge's id to its name

      Solutions: 6 (won: 2, lost: 1, error: 1, undecided: 2)
      For a full report, grade one file:
      $ inbox-sim run own-break --solution 'in/Gleb Li/own-break-solution.yaml.txt' --course course.yaml
      ",
      }
    `);
    expect((await run('run --solution in --format csv')).out).toMatchInlineSnapshot(`
      ""challenge","file","result","score","message","details"
      "own-break","in/Anna Kim/own-break-solution.yaml","won",1,"Goal reached in 1 move; the fewest possible is 1.",
      "own-break","in/Gleb Li/own-break-solution.yaml.txt","lost",0,"Not yet. The final tables are the same as without a fault.",
      "own-race","in/Anna Kim/mine.yml","won",1,"Goal reached without a single fault.",
      "own-race","in/Ivan Wu/own-race.yaml","error",0,"line 2: invalid YAML: tabs are not allowed in indentation; use spaces",
      ,"in/Vera Pak/a.yaml","undecided",,"it solves last-year, which is not a challenge of this course; check --course",
      ,"in/Vera Pak/b.yaml","undecided",,"it does not say which challenge it solves; add the challenge's id to its name",
      "
    `);
  }));

test('results suggests a command that works, and then has a row and feedback for every folder', () =>
  withClass({}, async (run, cwd) => {
    mkdirSync(join(cwd, 'in/Zoe Orlova'));
    const before = await run('results in');
    const command = /^ {2}inbox-sim (.*)$/m.exec(before.err)?.[1] ?? '';
    expect(command).toBe('run --solution in --out reports/grades.json --course course.yaml');
    expect((await run(command)).code).toBe(1);
    expect(await run('results in reports --summary --feedback feedback')).toMatchInlineSnapshot(`
      {
        "code": 0,
        "err": "warning: in/Gleb Li/grade.json is among students' files, so it is self-reported, and does not count. If you wrote it, move it to a separate folder named reports.
      warning: not graded: in/Vera Pak/a.yaml. This course has no challenge last-year; check --course, or grade them with that challenge's file.
      warning: not graded: in/Vera Pak/b.yaml. Add the challenge's id to the name of each, and grade them again.
      Wrote feedback for 6 students to feedback.
      ",
        "out": ""name","own-break (of 1)","own-race (of 1)","total (of 2)","status"
      "Anna Kim",1,1,2,"graded"
      "Gleb Li",0,"-",0,"graded"
      "Ivan Wu","-",0,0,"cannot run: own-race"
      "Olga Ng","-","-","-","not graded"
      "Vera Pak","-","-","-","not graded"
      "Zoe Orlova","-","-","-","nothing submitted"
      ",
      }
    `);
    expect((await run('results in reports')).out.split('\nSelf-reported, from results')[0]).toMatchInlineSnapshot(`
      "Exam
      6 students, 1 lesson, 1 question

      Graded, from reports
      name        own-break    own-race
      Anna Kim       passed      passed
      Gleb Li        failed           -
      Ivan Wu             -  cannot run
      Olga Ng             -           -
      Vera Pak            -           -
      Zoe Orlova          -           -

      Without a grade
      Olga Ng: not graded
      Vera Pak: in/Vera Pak/a.yaml, in/Vera Pak/b.yaml
      Zoe Orlova: nothing submitted

      Self-reported, from reports in the students' folders
      Gleb Li: own-break: passed
      "
    `);
    const feedback = readdirSync(join(cwd, 'feedback')).map(
      (name) => `> ${name}\n${readFileSync(join(cwd, 'feedback', name))}`,
    );
    expect(feedback.join('\n')).toMatchInlineSnapshot(`
      "> Anna Kim.txt
      Exam

      Anna Kim

      Pay once (own-break): passed
        File: own-break-solution.yaml
        Goal reached in 1 move; the fewest possible is 1.

      Two at once (own-race): passed
        File: mine.yml
        Goal reached without a single fault.

      Total: 2 of 2

      -- inbox-sim 2a847851fd3a

      > Gleb Li.txt
      Exam

      Gleb Li

      Pay once (own-break): failed
        File: own-break-solution.yaml.txt
        Not yet. The final tables are the same as without a fault.

      Two at once (own-race): no graded work

      Total: 0 of 2

      -- inbox-sim 706c4ab9027d

      > Ivan Wu.txt
      Exam

      Ivan Wu

      Pay once (own-break): no graded work

      Two at once (own-race): cannot run
        File: own-race.yaml
        The solution cannot run.
        line 2: invalid YAML: tabs are not allowed in indentation; use spaces

      Total: 0 of 2

      -- inbox-sim 27b99dbba409

      > Olga Ng.txt
      Exam

      Olga Ng

      Pay once (own-break): no graded work

      Two at once (own-race): no graded work

      -- inbox-sim 0817d6d10963

      > Vera Pak.txt
      Exam

      Vera Pak

      Pay once (own-break): no graded work

      Two at once (own-race): no graded work

      a.yaml: not graded yet

      b.yaml: not graded yet

      -- inbox-sim 7b2d93798227

      > Zoe Orlova.txt
      Exam

      Zoe Orlova

      Pay once (own-break): no graded work

      Two at once (own-race): no graded work

      -- inbox-sim 8bb543622b04
      "
    `);
  }));

test('feedback is in the language of the course, and an edited file is kept', () => {
  const course = classFiles['course.yaml'].replace('Exam', 'Экзамен');
  return withClass({ 'course.yaml': course }, async (run, cwd) => {
    const path = join(cwd, 'feedback/Ivan Wu.txt');
    await run('run --solution in --out reports/grades.json');
    await run('results in reports --feedback feedback');
    const text = readFileSync(path, 'utf8');
    expect(text).toMatch(/: не запускается\n.*\n {2}Решение не удалось запустить\.\n {2}строка 2: /);
    appendFileSync(path, 'Come and see me.');
    const { err } = await run('results in reports --feedback feedback --lang en');
    expect(err.split('\n').slice(-4)).toMatchInlineSnapshot(`
      [
        "warning: the explanations in reports/grades.json are in another language than the feedback; grade again with --lang en",
        "warning: kept feedback/Ivan Wu.txt, because it was edited, so it may have older grades; --force replaces it",
        "Wrote feedback for 4 students to feedback.",
        "",
      ]
    `);
    expect(readFileSync(path, 'utf8')).toBe(`${text}Come and see me.`);
    await run('results in reports --feedback feedback --force');
    expect(readFileSync(path, 'utf8')).toBe(text);
  });
});

test("a student's name cannot choose the path of a feedback file", () => {
  const names = ['../../up', 'CON', '-rf', 'a/b', 'A:b', 'Я'.repeat(100)];
  const files = names.map((name, at) => [`quiz/${at}.json`, renderResultsFile({ course: 'exam', name, done: [] })]);
  const report = classReportText('own-break', { 'x/a.yaml': 'won' });
  return withClass({ ...Object.fromEntries(files), 'reports/a.json': report }, async (run, cwd) => {
    await run('results quiz reports --feedback feedback');
    expect(readdirSync(join(cwd, 'feedback')).sort()).toEqual(
      ['_.._.._up', '_CON', '_-rf', 'A_b (2)', 'a_b', 'a', 'Я'.repeat(58)].map((stem) => `${stem}.txt`).sort(),
    );
  });
});

test("a pattern's matches never replace the teacher's report or challenge", { tags: 'posix' }, () =>
  withClass({ 'in/Vera Pak/z.yaml': classFiles['break.yaml'] }, async (run, cwd) => {
    const [anna, vera] = ["'in/Anna Kim/own-break-solution.yaml'", "'in/Vera Pak/z.yaml'"];
    await run(`run --solution ${anna} ${vera} --out reports/grades.json`);
    expect(JSON.parse(readFileSync(join(cwd, 'reports/grades.json'), 'utf8')).format).toBe('inbox-sim/grades');
    symlinkSync('../../reports/grades.json', join(cwd, 'in/Gleb Li/link.json'));
    const { out } = await run(`results 'in/Gleb Li/grade.json' 'in/Gleb Li/link.json' reports --summary`);
    expect(out).toMatchInlineSnapshot(`
      ""name","own-break (of 1)","total (of 1)","status"
      "Anna Kim",1,1,"graded"
      "Gleb Li","-","-","not graded"
      "z","-","-","not graded"
      "
    `);
  }),
);

test('results warns about the files of students that Git would add, or already tracks', () =>
  withClass({ 'reports/a.json': classReportText('own-break', { 'in/Anna Kim/a.yaml': 'won' }) }, async (run, cwd) => {
    const git = (...args: string[]) => execFileSync('git', args, { cwd, stdio: 'ignore', timeout: 10_000 });
    const readWarnings = async () =>
      (await run('results in reports --out class.csv --feedback feedback')).err.match(/.*git.*/gi) ?? [];
    expect(await readWarnings()).toEqual([]);
    git('init');
    expect(await readWarnings()).toMatchInlineSnapshot(`
      [
        "warning: "git add" would add students' names or work to your repository. List these in .gitignore: class.csv, feedback, in, reports",
      ]
    `);
    git('add', 'reports');
    writeFiles(cwd, { '.gitignore': 'in\nreports\nfeedback\n*.csv\n' });
    expect(await readWarnings()).toMatchInlineSnapshot(`
      [
        "warning: Git already tracks students' names or work in reports. Remove those files with "git rm --cached", and list them in .gitignore. Earlier commits still have them.",
      ]
    `);
    git('rm', '-r', '--cached', 'reports');
    expect(await readWarnings()).toEqual([]);
  }));

test.each([
  ['run --solution in --hint 1', '--hint works only with the report of a single solution'],
  ["run --solution 'in/Vera Pak/a.yaml'", 'it solves last-year, which is not a challenge of this course'],
  ["run --solution 'in/Olga Ng'", 'found no solutions'],
  ["run --solution in --out 'in/Anna Kim/mine.yml' --force", 'cannot write .yml'],
  ['run --solution in --out reports/a.xlsx', 'use --out reports/a.csv'],
  ['run --solution typo --out reports/grades.json', 'no file matches typo'],
  ['results in --feedback course.yaml', '--feedback needs the name of a folder'],
  ['results in --feedback feedback', 'there are no grades'],
  ['results --feedback feedback', '--feedback applies to a class table'],
])('%s is a usage error, and writes nothing', (line, message) =>
  withClass({}, async (run, cwd) => {
    expect(await run(line)).toEqual({ code: 2, out: '', err: expect.stringContaining(message) });
    expect(['feedback', 'reports'].filter((name) => existsSync(join(cwd, name)))).toEqual([]);
  }),
);
