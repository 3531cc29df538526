import { expect, test } from 'vitest';
import { type GradeReport, parseGradeReports } from '../../../src/course/gradebook/grade-reports.ts';
import {
  classReport,
  classReportText,
  type ReportEntries,
  resultsFiles,
  summaryRows,
} from '../../support/class-report.ts';

const anna = 'in/Anna Kim/a.yaml';
const ivan = 'in/Ivan Li/a.yaml';
const notReached = { result: 'undecided', interrupted: true };
const roster = {
  idHeadings: [],
  students: ['Anna Kim', 'Ivan Li'].map((name) => ({ name, shortName: name, ids: [] })),
};

const graded = (challengeVersion: string, day: number, entries: ReportEntries, file = `reports/${day}.json`) =>
  classReport('a1', entries, file, { challengeVersion, gradedAt: `2026-03-0${day}T10:00:00.000Z` });
const unversioned = (entries: ReportEntries) => classReport('a1', entries);
const bothWon = { [anna]: 'won', [ivan]: 'won' };
const bothLost = { [anna]: 'lost', [ivan]: 'lost' };

test.each<[string, GradeReport[], string, string]>([
  ['a regrade replaces a win', [graded('v1', 1, bothWon), graded('v2', 2, bothLost)], '0 graded', '0 graded'],
  [
    'a solution that no longer runs loses its win',
    [graded('v1', 1, bothWon), graded('v2', 2, { [anna]: 'error', [ivan]: 'won' })],
    '0 cannot run: a1',
    '1 graded',
  ],
  [
    'a grade for an older version needs review',
    [graded('v1', 1, bothWon), graded('v2', 2, { [anna]: 'lost' })],
    '0 graded',
    'null needs review',
  ],
  [
    'a reverted challenge has its earlier grades again',
    [graded('v1', 1, bothWon), graded('v2', 2, bothLost), graded('v1', 3, { [anna]: 'won' })],
    '1 graded',
    '1 graded',
  ],
  [
    'regrading one student keeps the other grades',
    [graded('v1', 1, bothWon), graded('v1', 2, { [`./${anna}`]: 'lost' })],
    '0 graded',
    '1 graded',
  ],
  [
    'a verdict replaces an earlier timeout',
    [graded('v1', 1, { [anna]: 'undecided', [ivan]: 'won' }), graded('v1', 2, { [anna]: 'lost' })],
    '0 graded',
    '1 graded',
  ],
  [
    'the best of several files counts, but not one of an older version',
    [
      graded('v1', 1, { 'in/Anna Kim/b.yaml': 'won' }),
      graded('v2', 2, { 'in/Ivan Li/b.yaml': 'won' }),
      graded('v2', 3, bothLost),
    ],
    '0 graded',
    '1 graded',
  ],
  [
    'a report without a version yields',
    [unversioned(bothWon), graded('v1', 1, { [anna]: 'lost' })],
    '0 graded',
    'null needs review',
  ],
  [
    'without any version, the best grade counts',
    [unversioned({ [anna]: 'won' }), unversioned(bothLost)],
    '1 graded',
    '0 graded',
  ],
  [
    'an interrupted run takes no grade away',
    [graded('v1', 1, bothLost), graded('v1', 2, { [anna]: 'won', [ivan]: notReached })],
    '1 graded',
    '0 graded',
  ],
  [
    'an interrupted run of a new version leaves the rest for review',
    [graded('v1', 1, bothWon), graded('v2', 2, { [anna]: 'lost', [ivan]: notReached })],
    '0 graded',
    'null needs review',
  ],
  [
    "an interrupted run's file may turn out to be for another challenge",
    [
      graded('v1', 1, { [anna]: 'lost', 'in/Ivan Li/b.yaml': notReached }),
      graded('v1', 2, { ...bothLost, 'in/Ivan Li/b.yaml': { result: 'error', savedFor: 'a2' } }),
    ],
    '0 graded',
    '0 not graded: a2',
  ],
  [
    "a report in a student's folder does not choose the version",
    [graded('v1', 1, bothLost), graded('v2', 2, bothWon, 'in/Anna Kim/grade.json')],
    '0 graded',
    '0 graded',
  ],
  [
    'reports with the same time have a fixed order',
    [graded('v1', 1, bothWon), graded('v2', 1, bothLost, 'reports/other.json')],
    '0 graded',
    '0 graded',
  ],
])('%s', (_, reports, ...expected) => {
  const results = resultsFiles({ 'in/Anna Kim/r.json': 'Anna Kim' });
  for (const order of [reports, reports.toReversed()]) {
    const files = { results, reports: order };
    for (const rows of [summaryRows(files), summaryRows(files, roster)])
      expect(rows.map(({ grades, status }) => `${grades.map(({ score }) => String(score))} ${status}`)).toEqual(
        expected,
      );
  }
});

test.each([
  { challengeVersion: 'v1' },
  { challengeVersion: 'v1', gradedAt: 'yesterday' },
  { challengeVersion: 1, gradedAt: '2026-03-01T10:00:00.000Z' },
])('a report with %j is damaged', (keys) => {
  expect(parseGradeReports(classReportText('a1', bothWon, keys), 'r.json')).toBe('damaged-report');
});
