import type { ClassFiles } from '../../src/course/gradebook/class-files.ts';
import { type GradeReport, parseGradeReports } from '../../src/course/gradebook/grade-reports.ts';
import { listRosterNames, summarizeForRoster, summarizeGrades } from '../../src/course/gradebook/grade-summary.ts';
import { buildGradebook } from '../../src/course/gradebook/gradebook.ts';
import type { Roster } from '../../src/course/gradebook/roster.ts';
import { describeStatus } from '../../src/course/gradebook/status.ts';
import { bundledCourse } from '../../src/simulator/catalog/current-course.ts';

/** Each value is a result, or the keys of the file's entry. */
export type ReportEntries = Record<string, string | object>;

export function classReportText(challenge: string, entries: ReportEntries, keys: object = {}): string {
  const solutions = Object.entries(entries).map(([solution, entry]) =>
    typeof entry === 'string' ? { solution, result: entry } : { solution, ...entry },
  );
  return JSON.stringify({ format: 'inbox-sim/solutions', version: 1, challenge, ...keys, solutions });
}

export function classReport(challenge: string, entries: ReportEntries, file = 'reports/r.json', keys: object = {}) {
  return parseReport(classReportText(challenge, entries, keys), file);
}

function parseReport(text: string, file: string): GradeReport {
  const [report] = parseGradeReports(text, file) as GradeReport[];
  return report!;
}

export function checkReportText(
  statuses: Record<string, string>,
  endedBy: string | null = null,
  notRun: string[] = [],
) {
  const cases = Object.entries(statuses).map(([name, status]) => ({ name, file: name, status, snapshot: null }));
  const skipped = notRun.map((name) => ({ name, file: name }));
  return JSON.stringify({ format: 'inbox-sim/test', version: 1, endedBy, cases, notRun: skipped });
}

export function checkReport(file: string, statuses: Record<string, string>): GradeReport {
  return parseReport(checkReportText(statuses), file);
}

/** Empty results files of the bundled course, from each file's typed name. */
export function resultsFiles(names: Record<string, string>): ClassFiles['results'] {
  return Object.entries(names).map(([file, name]) => ({ file, results: { course: 'inbox-sim', name, done: [] } }));
}

/** The gradebook of the bundled course. */
export function gradebookOf(files: Partial<ClassFiles>, roster?: Roster) {
  const allFiles = { results: [], reports: [], solutions: [], otherPaths: [], ...files };
  return buildGradebook(bundledCourse(), allFiles, roster ? listRosterNames(roster) : []);
}

/** The rows of `--summary`, or of `--roster`. */
export function summaryRows(files: Partial<ClassFiles>, roster?: Roster) {
  const gradebook = gradebookOf(files, roster);
  const { rows } = roster ? summarizeForRoster(gradebook, roster) : summarizeGrades(gradebook);
  return rows.map((row) => ({ ...row, status: describeStatus(row, 'en') }));
}
