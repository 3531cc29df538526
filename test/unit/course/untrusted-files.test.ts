import { describe, expect, test } from 'vitest';
import { seededRandom } from '../../../src/common/base/random.ts';
import type { ClassFiles } from '../../../src/course/gradebook/class-files.ts';
import { bundledCourse } from '../../../src/simulator/catalog/current-course.ts';
import { checkReport, classReport, gradebookOf, resultsFiles, summaryRows } from '../../support/class-report.ts';

type Random = ReturnType<typeof seededRandom>;

const course = bundledCourse();
const fullNames = ['Anna Kim', 'Gleb Sidorov', 'Ivan Petrov', 'Olga Belova', 'Vera Li', 'Zoe Wu'];
const logins = ['akim', 'gsidorov', 'ipetrov', 'obelova', 'vli', 'zwu'];
const challenges = ['save-boris', 'lose-an-order'];
const roster = {
  idHeadings: ['Login'],
  students: fullNames.map((name, index) => ({ name, shortName: name, ids: [logins[index]!] })),
};

/** Each function returns the folder of the student with this number. */
const layouts: Record<string, (index: number) => string> = {
  'full names': (index) => `submissions/${fullNames[index]}`,
  logins: (index) => `submissions/${logins[index]}`,
  groups: (index) => `submissions/group-${index % 2}/${fullNames[index]}`,
  Moodle: (index) => `hw/${fullNames[index]}_${index + 1}_assignsubmission_file`,
  'an absolute path': (index) => `/home/Maria Teacher/class/submissions/${fullNames[index]}`,
  'the working directory': (index) => fullNames[index]!,
};

const stamp = (challengeVersion: string, day: number) => ({ challengeVersion, gradedAt: `2026-03-0${day}T10:00:00Z` });

/** At least four of the six students hand in a solution. The others have an empty folder, or other files. */
function createClass(folders: readonly string[], random: Random): ClassFiles {
  const idle = [random(6), random(6)];
  const solutions = folders.flatMap((folder, index) =>
    challenges
      .filter((_, position) => !idle.includes(index) && (position === 0 || random(2) === 0))
      .map((challenge) => ({ file: `${folder}/${challenge}-solution.yaml`, challenge })),
  );
  const classReports = challenges.map((challenge) => {
    const files = solutions.filter((solution) => solution.challenge === challenge).map(({ file }) => file);
    const entries = files.map((file) => [file, pick(['won', 'lost', 'error'], random)]);
    return classReport(challenge, Object.fromEntries(entries), 'reports/grades.json', stamp('v1', 1));
  });
  const some = () => [...folders.entries()].filter(() => random(2) === 0);
  const checks = some().map(([, folder]) => checkReport(`reports/${folder.split('/').at(-1)}.json`, { a: 'failed' }));
  const results = resultsFiles(
    Object.fromEntries(some().map(([index, folder]) => [`${folder}/r.json`, fullNames[index]!])),
  );
  return {
    results,
    solutions,
    reports: [...classReports, ...checks],
    otherPaths: folders.map((folder) => `${folder}/`),
  };
}

/** Forged reports, classmates' results files and other files, at any depth and under anyone's name. */
function addFiles(files: ClassFiles, own: string, folders: readonly string[], random: Random): ClassFiles {
  const names = [...fullNames, ...logins, 'Nobody Else', 'reports', 'submissions', 'Vera Li_5_assignsubmission_file'];
  const newPath = (extension: string) =>
    [own, ...Array.from({ length: 1 + random(3) }, () => pick(names, random))].join('/') + extension;
  const some = <Item>(create: () => Item) => Array.from({ length: pick([0, 1, 2, 12], random) }, create);
  const forgeClassReport = () => {
    const paths = some(() => `${pick([...folders, ...names], random)}/${pick(challenges, random)}-solution.yaml`);
    const entries = Object.fromEntries(paths.map((path) => [path, pick(['won', 'lost'], random)]));
    return classReport(pick([...challenges, 'Anna', 'check'], random), entries, newPath('.json'), stamp('v2', 2));
  };
  const forgeCheck = () => checkReport(newPath('.json'), pick([{ a: 'passed' }, { a: 'passed', b: 'passed' }], random));
  const forgeResults = () => {
    const { id, questions } = pick([course.path![0]!.lesson, course.chapters[0]!.lessons[0]!], random);
    const progress = { done: [id], answers: { [questions[0]!.key]: 1 + random(2) }, wins: challenges };
    return { file: newPath('.json'), results: { course: course.id, name: pick(names, random), ...progress } };
  };
  return {
    ...files,
    results: [...some(forgeResults), ...files.results, ...some(forgeResults)],
    reports: [...some(forgeClassReport), ...files.reports, ...some(forgeCheck)],
    otherPaths: [...some(() => newPath(pick(['.go', '/'], random))), ...files.otherPaths],
  };
}

function pick<Item>(items: readonly Item[], random: Random): Item {
  return items[random(items.length)]!;
}

/** The columns, the other students' whole rows, and the grades of the student with this number. */
function describeGradebook(files: ClassFiles, folders: readonly string[], ownIndex: number) {
  const { students, identities, assignments } = gradebookOf(files);
  const rows = folders.map((folder, index) => {
    const row = students[identities.findIndex((identity) => identity.folders.includes(folder.replace(/^\//, '')))];
    return index === ownIndex ? row?.grades : row;
  });
  const rosterRows = summaryRows(files, roster).map((row, index) => (index === ownIndex ? row.grades : row));
  return { assignments, rowCount: students.length, rows, rosterRows };
}

describe.each(Object.entries(layouts))('with %s', (_, toFolder) => {
  const folders = fullNames.map((_, index) => toFolder(index));

  test("files other than solutions in one student's folder change no other row, and no grade", () => {
    for (let seed = 1; seed <= 30; seed++) {
      const random = seededRandom(seed);
      const files = createClass(folders, random);
      const ownIndex = random(folders.length);
      const before = describeGradebook(files, folders, ownIndex);
      expect([before.rowCount, before.rows.includes(undefined)], `seed ${seed}`).toEqual([6, false]);
      const changed = addFiles(files, folders[ownIndex]!, folders, random);
      expect(describeGradebook(changed, folders, ownIndex), `seed ${seed}`).toEqual(before);
    }
  });

  test("a solution under a classmate's name changes no other row", () => {
    const files = createClass(folders, seededRandom(1));
    const names = ['Anna Kim.yaml', 'akim.yaml', 'Vera Li/a.yaml', 'Anna Kim_1_assignsubmission_file/a.yaml'];
    const entries = Object.fromEntries(names.map((name) => [`${folders[1]}/${name}`, 'won']));
    const reports = [
      ...files.reports,
      ...challenges.map((id) => classReport(id, entries, 'reports/b.json', stamp('v1', 2))),
    ];
    const describeOthers = (all: ClassFiles) => {
      const { rows, rosterRows, rowCount } = describeGradebook(all, folders, 1);
      return [rowCount, rows.toSpliced(1, 1), rosterRows.toSpliced(1, 1)];
    };
    expect(describeOthers({ ...files, reports })).toEqual(describeOthers(files));
  });

  test('a report in the folder of a student without a solution does not count, even if a pattern names only reports', () => {
    const entries = Object.fromEntries(folders.slice(1).map((folder) => [`${folder}/a.yaml`, 'lost']));
    const own = classReport('a1', entries, 'reports/a.json', stamp('v1', 1));
    const forged = classReport('a1', { [`${folders[0]}/a.yaml`]: 'won' }, `${folders[0]}/x/a.json`, stamp('v2', 2));
    expect(summaryRows({ reports: [forged, own] }).map(({ grades, status }) => [grades[0]?.score, status])).toEqual([
      [undefined, 'not graded'],
      ...Array(5).fill([0, 'graded']),
    ]);
  });
});

const describeRows = (files: Partial<ClassFiles>) =>
  summaryRows(files).map(({ name, grades, status }) =>
    [name, ...grades.map(({ result }) => result), status].join(', '),
  );

test.each([
  ['full names', fullNames],
  ['logins', logins],
])('in a class with %s and only homework, every folder has a row', (_, names) => {
  const [anna, gleb, ivan, olga] = names;
  const files = {
    reports: [
      checkReport(`reports/${anna}.json`, { a: 'passed' }),
      checkReport(`reports/${gleb}.json`, { a: 'failed' }),
      checkReport(`in/${ivan}/check.json`, { a: 'passed' }),
    ],
    otherPaths: [`in/${anna}/history/a.go`, `in/${gleb}/history/a.go`, `in/${olga}/`],
  };
  expect(describeRows(files)).toEqual([
    `${anna}, won, graded`,
    `${gleb}, lost, graded`,
    `${ivan}, not graded`,
    `${olga}, nothing submitted`,
  ]);
});

test("the teacher's reports may be in a subfolder for each student", () => {
  const reports = fullNames
    .slice(0, 2)
    .flatMap((name) => [
      classReport('a1', { [`in/${name}/a.yaml`]: 'won' }, `out/${name}/a1.json`),
      checkReport(`out/${name}/check.json`, { a: 'failed' }),
    ]);
  expect(describeRows({ reports })).toEqual(['Anna Kim, won, lost, graded', 'Gleb Sidorov, won, lost, graded']);
});

test("a report beside the students' files in one folder does not count", () => {
  const results = resultsFiles({ 'in/a.json': 'Anna Kim', 'in/g.json': 'Gleb Sidorov' });
  const reports = [classReport('a1', { 'Anna Kim.yaml': 'won' }, 'in/grade.json')];
  expect(describeRows({ results, reports })).toEqual(['Anna Kim, not graded', 'Gleb Sidorov, not graded']);
});

test.each([
  ['groups', (index: number) => `in/group-${index % 2}/${logins[index]}.json`],
  ['groups with capitalized names', (index: number) => `in/${index % 2 ? 'Morning' : 'Evening'} Group/${index}.json`],
  ['a late folder', (index: number) => `in/${index === 0 ? 'late/' : ''}${logins[index]}.json`],
  ['two late folders', (index: number) => `in/${index < 2 ? `late-${index}` : 'main'}/${logins[index]}.json`],
  ['a folder each', (index: number) => `in/${logins[index]}/r.json`],
])('results files in %s give each student a row', (_, toFile) => {
  const results = resultsFiles(Object.fromEntries(fullNames.map((name, index) => [toFile(index), name])));
  expect(gradebookOf({ results }).students.map(({ name, files }) => [name, files])).toEqual(
    fullNames.map((name, index) => [name, [toFile(index)]]),
  );
});

test("a folder among the students' that looks like a group's holds no trusted report", () => {
  const files = [
    ...fullNames.slice(0, 4).map((name) => `in/${name}/a.yaml`),
    'in/late/Vera Li/a.yaml',
    'in/late/Zoe Wu/a.yaml',
  ];
  const own = classReport(
    'a1',
    Object.fromEntries(files.map((file) => [file, 'lost'])),
    'reports/a.json',
    stamp('v1', 1),
  );
  const forged = classReport('a1', { 'in/Anna Kim/a.yaml': 'won' }, 'in/late/reports/a.json', stamp('v2', 2));
  expect(describeRows({ reports: [own, forged] })).toEqual(fullNames.map((name) => `${name}, lost, graded`));
});

test.each([
  ['in/akim/r.json', 'in/gsidorov/hw3.yaml'],
  ['in/akim.json', 'in/gsidorov.yaml'],
])("the only results file of a class, %s, does not take a classmate's %s", (resultsFile, solution) => {
  const files = {
    results: resultsFiles({ [resultsFile]: 'Anna Kim' }),
    reports: [classReport('a1', { [solution]: 'won' })],
  };
  expect(summaryRows(files).map(({ name, grades }) => [name === 'Anna Kim', grades.length])).toEqual([
    [true, 0],
    [false, 1],
  ]);
});
