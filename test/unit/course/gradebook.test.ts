import { readFileSync } from 'node:fs';
import { describe, expect, test } from 'vitest';
import { renderResultsCsv } from '../../../src/course/gradebook/csv.ts';
import { type GradeReport, parseGradeReports } from '../../../src/course/gradebook/grade-reports.ts';
import { renderClassTable } from '../../../src/course/gradebook/tables.ts';
import { courseChallenges } from '../../../src/simulator/catalog/course.ts';
import { bundledCourse } from '../../../src/simulator/catalog/current-course.ts';
import {
  checkReport,
  checkReportText as checkText,
  classReport,
  gradebookOf,
  resultsFiles,
} from '../../support/class-report.ts';

const course = bundledCourse();

describe('a report', () => {
  test.each([
    [checkText({ a: 'passed', b: 'passed' }), 'won', 2],
    [checkText({ a: 'passed', b: 'failed' }), 'lost', 1],
    [checkText({ a: 'passed', b: 'inconclusive' }), 'undecided', 1],
    [checkText({ a: 'passed', b: 'bug' }), 'undecided', 1],
    [checkText({ a: 'passed' }, 'interrupted', ['b']), 'undecided', null],
    [checkText({ a: 'failed' }, 'bail', ['b']), 'lost', null],
    [checkText({ a: 'invalid' }, 'no-start', ['b']), 'error', 0],
    [checkText({ a: 'failed' }, 'not-written', ['b']), 'lost', 0],
  ])('of check %# has a result and a score', (text, result, score) => {
    const explanation = result === 'won' ? {} : { explanation: expect.any(Array) };
    expect(parseGradeReports(text, 'a.json')).toEqual([
      {
        file: 'a.json',
        assignment: { kind: 'check', cases: ['a', 'b'] },
        grades: [{ file: 'a.json', result, score, ...(text.includes('interrupted') ? {} : explanation) }],
        otherSolutions: [],
      },
    ]);
  });

  const stored = (path: string) => readFileSync(new URL(`../../compat/${path}`, import.meta.url), 'utf8');

  test('of check from an early release is read', () => {
    expect(parseGradeReports(stored('v0.2.0/check.json'), 'a.json')).toMatchObject([
      {
        grades: [
          { result: 'lost', explanation: [expect.stringMatching(/^duplicate-900: "applied" without a row\. .*it\.$/)] },
        ],
      },
    ]);
  });

  test.each([
    ['verify', stored('v0.4.0/service/report.json'), 'not-check'],
    ['test', checkText({ a: 'passed' }).replace('"snapshot":null', '"snapshot":"matched"'), 'not-check'],
    ['a cut file', checkText({ a: 'passed' }).slice(0, 60), 'damaged-report'],
    ['no cases', checkText({}), 'damaged-report'],
    ['no status', checkText({ a: 'passed' }).replace('status', 'state'), 'damaged-report'],
    ['no solutions', '{"format": "inbox-sim/solutions", "version": 1, "challenge": "a"}', 'damaged-report'],
    ['a later release', '{"format": "inbox-sim/solution", "version": 2}', 'newer'],
    ['another program', '{"name": "history"}', null],
  ])('gives no grade: %s', (_, text, problem) => {
    expect(parseGradeReports(text, 'a.json')).toBe(problem);
  });
});

describe('the owner of a file', () => {
  const results = resultsFiles({
    'in/orlova/inbox-sim-Алёна-Орлова.json': 'Алёна Орлова',
    'in/group-1/bi17.json': 'Boris Ivanov',
    'in/group-1/anna.json': 'Anna Petrova',
    'in/group-1/anna (1).json': 'Anna Check',
  });
  const describeOwners = (files: readonly string[]) => {
    const report = classReport('save-boris', Object.fromEntries(files.map((file) => [file, 'won'])));
    return gradebookOf({ results, reports: [report] }).grades.map(({ owner }) => {
      if (owner.kind === 'student')
        return `${owner.student.results.length > 0 ? 'student' : 'path'}: ${owner.student.name}`;
      return [owner.kind, ...(owner.kind === 'ambiguous' ? owner.names : [])].join(': ');
    });
  };

  test.each([
    ['a/орлова_алена.yaml', 'student: Алёна Орлова'],
    [`a/${'Алёна Орлова'.normalize('NFD')}/task/fix.yml`, 'student: Алёна Орлова'],
    ['a\\Boris Ivanov_2041_assignsubmission_file_\\save-boris-solution.yaml', 'student: Boris Ivanov'],
    ['a/save-boris-solution Ivanov, Boris (2).yaml', 'student: Boris Ivanov'],
    ['a/group-1/BI17-check.json', 'student: Boris Ivanov'],
    ['a/orlova/anything.yaml', 'student: Алёна Орлова'],
    ['a/Anna Check.json', 'student: Anna Check'],
    ['a/Vera Kim/fix.yaml', 'path: Vera Kim'],
    ['a/group-1/vera-solution.yaml', 'path: vera'],
    ['a/Boris.yaml', 'path: Boris'],
    ['a/Anna Petrova-Smith.yaml', 'path: Anna Petrova-Smith'],
    ['a/anna.yaml', 'ambiguous: Anna Petrova: Anna Check'],
    ['a/orlova/Boris Ivanov.yaml', 'student: Алёна Орлова'],
    ['a/save-boris-solution (1).yaml', 'nameless'],
  ])('%s is %s', (file, owner) => {
    expect(describeOwners([file, 'a/Zoe.yaml'])).toEqual([owner, 'path: Zoe']);
  });

  test.each([
    [['/home/bi17/Vera/save-boris-solution.yaml'], ['path: Vera']],
    [['a/Boris Ivanov/fix.yaml'], ['student: Boris Ivanov']],
    [['in/orlova/fix.yaml'], ['student: Алёна Орлова']],
    [
      ['a/late/Boris Ivanov.yaml', 'a/late/Vera.yaml', 'a/Zoe.yaml'],
      ['student: Boris Ivanov', 'path: Vera', 'path: Zoe'],
    ],
  ])('%j are %j', (files, expected) => {
    expect(describeOwners(files)).toEqual(expected);
  });
});

describe('the gradebook', () => {
  const submissions = resultsFiles({ 'in/ap/r.json': 'Anna Petrova', 'in/bi/r.json': 'Boris Ivanov' });
  const gradesOf = (reports: readonly GradeReport[]) =>
    Object.fromEntries(
      gradebookOf({ results: submissions, reports }).students.map(({ name, grades }) => [name, grades]),
    );
  const grade = { assignment: 'save-boris', otherFiles: [] };

  test('counts the best grade in any order, and a file that was graded twice once', () => {
    const reports = [
      classReport('save-boris', { 'in/ap/1.yaml': 'lost', 'in/ap/2.yaml': 'won', 'in/bi/1.yaml': 'undecided' }),
      classReport('save-boris', { 'in/ap/2.yaml': 'won', 'in/bi/2.yaml': 'error' }),
    ];
    for (const order of [reports, reports.toReversed()])
      expect(gradesOf(order)).toEqual({
        'Anna Petrova': [{ ...grade, file: 'in/ap/2.yaml', result: 'won', score: 1, otherFiles: ['in/ap/1.yaml'] }],
        'Boris Ivanov': [
          { ...grade, file: 'in/bi/1.yaml', result: 'undecided', score: null, otherFiles: ['in/bi/2.yaml'] },
        ],
      });
  });

  test("marks a report in a student's folder, which grades nobody else and never replaces the teacher's", () => {
    const own = classReport('save-boris', { 'Boris Ivanov.yaml': 'won' }, 'in/ap/history/grade.json');
    const claim = { assignment: 'save-boris', file: own.file, result: 'won', score: 1, outOf: 1 };
    const rowsOf = (reports: GradeReport[]) =>
      gradebookOf({ results: submissions, reports }).students.map(({ name, grades, reportedGrades }) => [
        name,
        grades,
        reportedGrades,
      ]);
    expect(rowsOf([own])).toEqual([
      ['Anna Petrova', [], [claim]],
      ['Boris Ivanov', [], []],
    ]);
    const reports = [own, classReport('save-boris', { 'in/ap/a.yaml': 'lost' })];
    expect(rowsOf(reports)).toEqual([
      ['Anna Petrova', [{ ...grade, file: 'in/ap/a.yaml', result: 'lost', score: 0 }], [claim]],
      ['Boris Ivanov', [], []],
    ]);
    expect(renderResultsCsv(course, gradebookOf({ results: submissions, reports }), 'en', 'comma')).toMatch(
      /"reports \[self-reported\]"\r\n"Anna Petrova",0,"failed","in\/ap\/a.yaml",.*,"save-boris: passed"\r\n/,
    );
  });

  test('does not count a handwritten solution of one challenge as an error in another', () => {
    const reports = [
      classReport('save-boris', { 'in/ap/a.yaml': 'error', 'in/bi/a.yaml': 'error' }),
      classReport('lose-an-order', { 'in/ap/a.yaml': 'won' }),
    ];
    expect(gradesOf(reports)).toEqual({
      'Anna Petrova': [{ ...grade, assignment: 'lose-an-order', file: 'in/ap/a.yaml', result: 'won', score: 1 }],
      'Boris Ivanov': [{ ...grade, file: 'in/bi/a.yaml', result: 'error', score: 0 }],
    });
  });

  test('keeps checks of different lessons apart, and needs no results files', () => {
    const gradebook = gradebookOf({
      reports: [
        checkReport('r/short/=Vera.json', { a: 'passed' }),
        checkReport('r/=vera.json', { b: 'failed', a: 'passed' }),
        checkReport('r/007.json', { a: 'passed', b: 'inconclusive' }),
      ],
    });
    expect(renderResultsCsv(course, gradebook, 'en', 'comma').split('\r\n')).toEqual([
      '\ufeff"name","check 1: score (of 2)","check 1: result","check 1: file","check 2: score (of 1)","check 2: result","check 2: file"',
      `"'007",1,"undecided","r/007.json",,,`,
      `"'=vera",1,"failed","r/=vera.json",1,"passed","r/short/=Vera.json"`,
      '',
    ]);
  });

  test('has a column for each challenge in course order, within 80 columns', () => {
    const ids = courseChallenges(course).map(({ id }) => id);
    const reports = ids.toReversed().map((id) => classReport(id, { 'in/ap/a.yaml': 'error', 'in/bi/a.yaml': 'won' }));
    const gradebook = gradebookOf({ results: submissions, reports });
    const lines = renderClassTable(course, gradebook, [], 'ru', { columns: 80, color: 0 }).split('\n');
    const headings = lines.filter((line) => line.startsWith('имя')).slice(0, -1);
    expect(headings.flatMap((line) => line.split(/ +/).slice(1))).toEqual(ids);
    expect(lines.filter((line) => line.length > 80)).toEqual([]);
  });
});

describe('different students never share a row', () => {
  const at = (download: string, id: number, file = 'a.yaml', name = 'Ivan Ivanov') =>
    `${download}/${name}_${id}_assignsubmission_file/${file}`;
  const anna = (download: string, id: number, file = 'a.yaml') => at(download, id, file, 'Anna Kim');
  const first = classReport('a1', { [at('hw1', 1)]: 'won', [at('hw1', 2)]: 'lost' });

  /** Each row's name, number of results files and grades, and then the files that were not counted. */
  function rowsOf(reports: readonly GradeReport[], names: Record<string, string> = {}): string[] {
    const { students, grades: all, unmatchedResults } = gradebookOf({ results: resultsFiles(names), reports });
    const unmatched = all.flatMap(({ work, owner }) => (owner.kind === 'student' ? [] : work));
    return [
      ...students.map(({ name, files, grades }) =>
        [name, files.length, ...grades.map(({ assignment, result }) => `${assignment} ${result}`)].join(', '),
      ),
      ...[...unmatched, ...unmatchedResults].map(({ file }) => file),
    ];
  }

  test('an id joins the work within one download, and a report of check that is named after it', () => {
    const second = classReport('a2', { [at('/home/hw1', 2, 'b.yaml')]: 'won' });
    const check = checkReport('reports/Ivan Ivanov_1_assignsubmission_file.json', { a: 'failed' });
    const names = { [at('hw1', 1, 'r.json')]: 'Vanya', [at('hw1', 2, 'r.json')]: 'vanya' };
    expect(rowsOf([first, second, check], names)).toEqual([
      'Ivan Ivanov (1), 1, a1 won, check lost',
      'Ivan Ivanov (2), 1, a1 lost, a2 won',
    ]);
  });

  test('across assignments, only a unique name matches', () => {
    const second = classReport('a2', { [at('hw2', 1)]: 'won', [anna('hw2', 2)]: 'won', 'ivanov_ivan.yaml': 'won' });
    expect(rowsOf([first, second], { [anna('hw1', 3, 'r.json')]: 'Anna Kim', 'r.json': 'Ivan Ivanov' })).toEqual([
      'Anna Kim, 1, a2 won',
      'Ivan Ivanov (1), 0, a1 won',
      'Ivan Ivanov (2), 0, a1 lost',
      at('hw2', 1),
      'ivanov_ivan.yaml',
      'r.json',
    ]);
  });

  test('a namesake who typed another name keeps his row, and gets only his own grade', () => {
    expect(rowsOf([first], { [at('hw1', 2, 'r.json')]: 'Vanya', [at('hw2', 7, 'r.json')]: 'Vanya' })).toEqual([
      'Ivan Ivanov (1), 0, a1 won',
      'Ivan Ivanov (2), 1, a1 lost',
      at('hw2', 7, 'r.json'),
    ]);
  });

  test("a report in a namesake's folder never replaces the teacher's", () => {
    const own = classReport('a1', { 'a.yaml': 'won' }, at('hw1', 2, 'grade.json'));
    const names = { [at('hw1', 1, 'r.json')]: 'Vanya', [at('hw1', 2, 'r.json')]: 'Vano' };
    expect(rowsOf([first, own], names)).toEqual(['Ivan Ivanov (1), 1, a1 won', 'Ivan Ivanov (2), 1, a1 lost']);
  });

  test("Moodle's name outranks a classmate's name on or in a file", () => {
    const report = classReport('a1', { [at('hw', 1, 'Anna Kim.yaml')]: 'won', [anna('hw', 2)]: 'lost' });
    expect(rowsOf([report], { [at('hw', 1, 'r.json')]: 'Anna Kim' })).toEqual([
      'Anna Kim, 0, a1 lost',
      'Ivan Ivanov, 1, a1 won',
    ]);
  });

  test.each([
    ['one assignment', 3, ['Ivan Ivanov (1), 0, a1 won', 'Ivan Ivanov (2), 0, a2 lost']],
    ['two assignments', 4, ['Ivan Ivanov, 0, a1 won, a2 lost']],
  ])('the ids of the class show that a folder holds %s', (_, id, rows) => {
    const reports = [
      classReport('a1', { [at('in', 1)]: 'won', [anna('in', 3)]: 'won' }),
      classReport('a2', { [at('in', 2)]: 'lost', [anna('in', id)]: 'won' }),
    ];
    expect(rowsOf(reports)).toEqual(['Anna Kim, 0, a1 won, a2 won', ...rows]);
  });

  test("a group's folder is not a student", () => {
    const files = {
      'g1/Anna Kim/a.yaml': 'won',
      'g1/Vera Li.yaml': 'lost',
      [at('g2', 1)]: 'won',
      [at('g3', 2)]: 'lost',
    };
    expect(rowsOf([classReport('a1', files)])).toEqual([
      'Anna Kim, 0, a1 won',
      'Ivan Ivanov (1), 0, a1 won',
      'Ivan Ivanov (2), 0, a1 lost',
      'Vera Li, 0, a1 lost',
    ]);
  });

  test('a broken file counts only for the challenge in its path', () => {
    const files = { 'in/Anna/save-boris-solution.yaml': 'error', 'in/Vera/save-boris-2/a.yaml': 'error' };
    expect(rowsOf([classReport('save-boris', files), classReport('save-boris-2', files)])).toEqual([
      'Anna, 0, save-boris error',
      'Vera, 0, save-boris-2 error',
    ]);
  });
});
