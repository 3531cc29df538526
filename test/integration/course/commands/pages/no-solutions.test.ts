import { readdirSync, readFileSync, statSync } from 'node:fs';
import { join, sep } from 'node:path';
import { gunzipSync } from 'node:zlib';
import { expect, onTestFinished, test } from 'vitest';
import { describeVocabulary } from '../../../../../src/course/challenge/fields.ts';
import { withoutSolutions } from '../../../../../src/course/challenge/public-source.ts';
import { createSolutionFinder, hasHint, toWords } from '../../../../../src/course/challenge/solution-leaks.ts';
import { describeWithheld } from '../../../../../src/course/commands/pages/withheld-report.ts';
import { loadCourseOrFail } from '../../../../../src/course/course-file/load-course.ts';
import { setCustomCourse } from '../../../../../src/simulator/catalog/current-course.ts';
import { toForwardSlashes } from '../../../../support/paths.ts';
import '../../../../support/built.ts';
import { catalog } from '../../../../../src/simulator/catalog/catalog.ts';
import { loadFile } from '../../../../../src/simulator/load/load.ts';
import { readScenario } from '../../../../../src/simulator/load/scenario-files.ts';
import { cli, inFolder } from '../../../../support/cli.ts';
import { gradedCourseFiles } from '../../../../support/graded-course.ts';
import { Student } from '../../../../support/student.ts';
import { writeFiles } from '../../../../support/write-files.ts';

const secret = 'zq7secret';
const load = (text: string) => loadFile({ target: 'a.yaml', path: '', name: 'a.yaml', text }, 'en').scenario;
const publish = (text: string) => withoutSolutions(text, load(text).challenge!);

/** Every file of a site, unpacked if it is compressed. */
function readSite(folder: string): Map<string, Buffer> {
  const paths = readdirSync(folder, { recursive: true, encoding: 'utf8' }).sort();
  return new Map(
    paths.flatMap((path) => {
      if (!statSync(join(folder, path)).isFile()) return [];
      const bytes = readFileSync(join(folder, path));
      return [[path, /\.t?gz$/.test(path) ? gunzipSync(bytes) : bytes] as const];
    }),
  );
}

test('no file of the site depends on the solutions or the hints', { tags: 'slow' }, () =>
  inFolder(async (cwd) => {
    const build = async (folder: string, ...flags: string[]) => {
      const { code, err } = await cli(['site', folder, '--course', 'course.yaml', ...flags], { cwd });
      return { code, notes: err.replace(/^ *\d+\/.*\n/gm, ''), files: readSite(join(cwd, folder)) };
    };
    const findLeaks = (files: Map<string, Buffer>) =>
      [...files.keys()].filter((path) => files.get(path)!.includes(secret));
    writeFiles(cwd, gradedCourseFiles(secret));
    expect(findLeaks((await build('public', '--solutions')).files)).toEqual([
      'own-break.html',
      'own-fix.html',
      'own-race.html',
    ]);
    const { code, notes, files } = await build('public');
    expect([code, findLeaks(files)]).toEqual([0, []]);
    expect(notes).toMatchInlineSnapshot(`
      "Testing the solution of own-fix, so that the page can grade without it...
      Left out the solutions and hints of: own-fix, own-break, own-race. To publish them, add --solutions.
      The solutions and hints of the bundled challenges remain public: they are part of inbox-sim.
      "
    `);
    // Equal bytes rule out a leak in any encoding, and one of moves or turns, which no search for text would find.
    const twoMoves = '{ step: 2, operation: commit-offset, fault: lost-request }, '.repeat(2);
    writeFiles(cwd, gradedCourseFiles('other', twoMoves, 'b, a, a'));
    const other = (await build('other', '--no-solutions')).files;
    expect([...other.keys()]).toEqual([...files.keys()]);
    expect([...files.keys()].filter((path) => !files.get(path)!.equals(other.get(path)!))).toEqual([]);
  }),
);

test('a bundled challenge without its solutions keeps its rules, its editable parts and its syntax help', () => {
  for (const { id } of catalog().filter(({ challenge }) => challenge)) {
    const file = readScenario(id);
    const { scenario } = loadFile(file, 'en');
    const challenge = scenario.challenge!;
    const text = withoutSolutions(file.text, challenge);
    const published = loadFile({ ...file, text }, 'en').scenario;
    expect(published.challenge, id).toEqual({
      ...challenge,
      isWithheld: true,
      hints: [],
      testSolutions: [],
      parts: challenge.parts.map((part) => ({ ...part, solution: part.solution === null ? null : part.start })),
      ...(challenge.kind !== 'fix' && { solution: [] }),
    });
    for (const { of: process } of challenge.parts.filter(({ kind }) => kind === 'code'))
      expect(describeVocabulary(process, published).commands, id).toEqual(
        expect.arrayContaining([...describeVocabulary(process, scenario).commands]),
      );
    const hasSolution = createSolutionFinder(challenge);
    expect([hasSolution(toWords(text)), hasHint(challenge, toWords(text))], id).toEqual([false, false]);
    expect(hasSolution(toWords(file.text)), id).toBe(challenge.kind === 'fix');
  }
});

test.each([
  ['the starter code', 'INSERT INTO payments VALUES (:event_id)\ncommit offset', false],
  ['a hint', `# ${secret} вторая`, true],
  [
    'the solution',
    `INSERT INTO payments AS ${secret}\n VALUES (:event_id) ON CONFLICT DO NOTHING\ncommit offset`,
    true,
  ],
  [
    'it in one string, without the commit',
    `"insert into payments as ${secret}\\nvalues(:event_id) on conflict do nothing"`,
    true,
  ],
])('a published text with %s', (_, text, isLeak) => {
  const challenge = load(gradedCourseFiles(secret)['fix.yaml']).challenge!;
  expect(createSolutionFinder(challenge)(toWords(text)) || hasHint(challenge, toWords(text))).toBe(isLeak);
});

test('site names each lesson, included file and file of the package that still has a solution', () =>
  inFolder(async (cwd) => {
    const files = gradedCourseFiles(secret);
    const lesson = (id: string, rest: string) => `id: ${id}\ntitle: A\n${rest}\nsteps: [{ advance: 1s }]\n`;
    const code = `INSERT INTO payments AS ${secret} VALUES (:event_id) ON CONFLICT DO NOTHING`;
    writeFiles(cwd, {
      'course.yaml': 'title: A\nchapters: [{ title: A, lessons: [a.yaml, b.yaml], challenge: [fix.yaml, copy.yaml] }]',
      'fix.yaml': files['fix.yaml'],
      'copy.yaml': readScenario('save-boris').text.replace('id: save-boris', 'id: copy'),
      'a.yaml': lesson('a', `intro: ${code}`),
      'b.yaml': lesson('b', `databases: { shop: { schema: ./sql/b.sql } }\n# ${secret} first`),
      'sql/b.sql': `CREATE TABLE a (a text); -- ${code}`,
    });
    setCustomCourse(loadCourseOrFail(join(cwd, 'course.yaml'), { columns: 80, wraps: false }));
    onTestFinished(() => setCustomCourse(null));
    expect(
      toForwardSlashes(
        describeWithheld()
          .join('\n')
          .replaceAll(cwd + sep, ''),
      ).replace(/tgz: .*, (\S+save-boris.yaml), .*/, 'tgz: ..., $1, ...'),
    ).toMatchInlineSnapshot(`
      "Left out the solutions and hints of: own-fix, copy. To publish them, add --solutions.
      The solutions and hints of the bundled challenges remain public: they are part of inbox-sim.
      warning: the solution of own-fix is still on the site, in a.yaml, sql/b.sql
      warning: a hint of own-fix is still on the site, in b.yaml
      warning: the solution of copy is still on the site, because inbox-sim itself has the same code. It is in inbox-sim.tgz: ..., scenarios/challenges/save-boris.yaml, ..."
    `);
  }));

test('a published copy grades moves without naming the minimum, and cannot be tested or given a solution', () =>
  inFolder(async (cwd) => {
    const move = '{ step: 2, operation: commit-offset, fault: crash-before }';
    const published = publish(gradedCourseFiles(secret)['break.yaml']);
    writeFiles(cwd, { 'a.yaml': published, 'answer.yaml': `moves: [${move}]` });
    const graded = await cli(['run', 'a.yaml', '--solution', 'answer.yaml', '--format', 'json'], { cwd });
    expect(JSON.parse(graded.out)).toMatchObject({
      result: 'won',
      message: 'Goal reached in 1 move.',
      fewestMoves: null,
    });
    expect(await cli(['test', 'a.yaml', '--no-snapshots'], { cwd })).toMatchObject({
      code: 1,
      out: expect.stringContaining('This copy has no solution to test.'),
    });
    expect(() => load(published.replace('moves: []', `moves: [${move}]`))).toThrow('the solution must be');
  }));

test('the terminal menu of a published copy offers no hint or solution', () =>
  inFolder(async (cwd) => {
    const complete = gradedCourseFiles(secret)['break.yaml'];
    const offersHelp = async (text: string) => {
      writeFiles(cwd, { 'a.yaml': text });
      const student = new Student(['a.yaml'], cwd);
      const screen = await student.read();
      student.terminal.press('\u0003');
      await student.terminal.ended;
      return /hint|Show the solution/i.test(screen);
    };
    expect([await offersHelp(complete), await offersHelp(publish(complete))]).toEqual([true, false]);
  }));
