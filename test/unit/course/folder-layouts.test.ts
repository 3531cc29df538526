import { describe, expect, test } from 'vitest';
import type { GradeReport } from '../../../src/course/gradebook/grade-reports.ts';
import { classReport, summaryRows } from '../../support/class-report.ts';

const fullNames = ['Anna Kim', 'Ivan Petrov', 'Olga Belova', 'Vera Li', 'Zoe Wu'];
const logins = ['akim', 'ipetrov', 'obelova', 'vli', 'zwu'];

/** Each function returns the files of the student with this number. */
const layouts: Record<string, (name: string, index: number) => string[]> = {
  'a folder each': (name) => [`sub/${name}/answer.yaml`],
  'a folder each, with a prescribed file name': (name) => [`sub/${name}/hw3.yaml`],
  'a folder each, with any file name': (name, index) => [`sub/${name}/mine${index}.yaml`],
  'folders in the working directory': (name) => [`${name}/hw3.yaml`],
  'a file each': (name) => [`sub/${name}.yaml`],
  'a subfolder each': (name) => [`sub/${name}/week3/hw.yaml`],
  'two attempts each': (name) => [`sub/${name}/first.yaml`, `sub/${name}/second.yaml`],
  'one student with several attempts': (name, index) =>
    ['hw', ...(index === 0 ? ['a', 'b', 'c'] : [])].map((stem) => `sub/${name}/${stem}.yaml`),
  'groups of folders': (name, index) => [`sub/g${index % 2}/${name}/hw3.yaml`],
  'a late file': (name, index) => [`${index === 0 ? 'late' : 'sub'}/${name}.yaml`],
  'a late folder': (name, index) => [`${index === 0 ? 'late' : 'sub'}/${name}/hw3.yaml`],
  'a late folder, with any file name': (name, index) => [`${index === 0 ? 'late' : 'sub'}/${name}/mine${index}.yaml`],
  'a resubmission': (name, index) => [`sub/${name}.yaml`, ...(index === 0 ? [`late/${name}.yaml`] : [])],
  'absolute and relative paths': (name, index) => [`${index === 0 ? '/home/me/' : ''}sub/${name}/hw3.yaml`],
  Moodle: (name, index) => [`hw/${name}_${index + 1}_assignsubmission_file/hw3.yaml`],
};

const roster = {
  idHeadings: ['Login'],
  students: fullNames.map((name, index) => ({ name, shortName: name, ids: [logins[index] ?? ''] })),
};

function summarize(reports: readonly GradeReport[], hasRoster: boolean): string[] {
  const rows = summaryRows({ reports }, hasRoster ? roster : undefined);
  return rows.map(({ name, grades, status }) => [name, ...grades.map(({ result }) => result), status].join(', '));
}

const resultOf = (index: number) => (index % 2 === 0 ? 'won' : 'lost');
const toReport = (entries: string[][]) => classReport('a1', Object.fromEntries(entries));

describe.each([
  ['full names', fullNames, false],
  ['full names and a roster', fullNames, true],
  ['logins', logins, false],
  ['logins and a roster', logins, true],
])('with %s', (_, names, hasRoster) => {
  const rowNames = hasRoster ? fullNames : names;

  test.each(Object.entries(layouts))('each student has the same row however %s is graded', (_, listFiles) => {
    const students = names.map((name, index) => listFiles(name, index).map((file) => [file, resultOf(index)]));
    const gradings = {
      together: [toReport(students.flat())],
      byStudent: students.map(toReport),
      byFile: students.flat().map((entry) => toReport([entry])),
      inParts: [students.slice(1).flat(), students[0] ?? []].map(toReport),
      twice: [students.flat(), students[1] ?? []].map(toReport),
    };
    const rows = rowNames.map((name, index) => `${name}, ${resultOf(index)}, graded`);
    expect(Object.entries(gradings).map(([way, reports]) => [way, summarize(reports, hasRoster)])).toEqual(
      Object.keys(gradings).map((way) => [way, rows]),
    );
  });

  test.each(['hw4.yaml', 'week4/hw.yaml'])('the only solution of a challenge, %s, joins its row', (file) => {
    const first = toReport(names.map((name) => [`sub/${name}/hw3.yaml`, 'lost']));
    const second = classReport('a2', { [`sub/${names[0]}/${file}`]: 'won' });
    expect(summarize([first, second], hasRoster)).toEqual(
      rowNames.map((name, index) => `${name}, lost, ${index === 0 ? 'won, ' : ''}graded`),
    );
  });
});

test.each([
  ['sub/Ivan Petrov/hw3.yaml', ['Ivan Petrov, won, graded']],
  ['sub/Ivan Petrov/week3/hw.yaml', ['Ivan Petrov, won, graded']],
  ['Home Work/Ivan Petrov.yaml', ['Ivan Petrov, won, graded']],
  ['sub/ivan/answer.yaml', ['ivan, won, graded']],
  ['answer.yaml', []],
])('the only file of a class, %s, has the rows %j', (file, rows) => {
  expect(summarize([toReport([[file, 'won']])], false)).toEqual(rows);
});
