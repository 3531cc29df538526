import { type GradeReport, parseGradeReport } from '../../src/course/gradebook/grade-reports.ts';

/** Each value is a result, or the keys of the file's entry. */
export type ReportEntries = Record<string, string | object>;

export function classReportText(challenge: string, entries: ReportEntries, keys: object = {}): string {
  const solutions = Object.entries(entries).map(([solution, entry]) =>
    typeof entry === 'string' ? { solution, result: entry } : { solution, ...entry },
  );
  return JSON.stringify({ format: 'inbox-sim/solutions', version: 1, challenge, ...keys, solutions });
}

export function classReport(challenge: string, entries: ReportEntries, file = 'reports/r.json', keys: object = {}) {
  return parseGradeReport(classReportText(challenge, entries, keys), file) as GradeReport;
}
