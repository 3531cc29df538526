// Reads the JSON reports of `run --solution` and `check`. They may have been edited or cut, so every key is validated.

import { isObject } from '../progress.ts';

/** The results of a submission, best first. An undecided submission may be correct, so it ranks above a lost one. */
export const GRADE_RESULTS = ['won', 'undecided', 'lost', 'error'] as const;
type GradeResult = (typeof GRADE_RESULTS)[number];

export interface Assignment {
  readonly kind: 'challenge' | 'check';
  /** The challenge's id, or the sorted ids of the lessons that `check` was asked to run. */
  readonly cases: readonly string[];
}

export interface GradedFile {
  /** The solution file, or the report of `check`. Only this path tells whose work it is. */
  readonly file: string;
  readonly result: GradeResult;
  /** The number of passed cases. Null if grading did not finish. */
  readonly score: number | null;
  /** Present if grading was interrupted before it reached this file. */
  readonly isInterrupted?: true;
}

export interface GradeReport {
  readonly file: string;
  readonly assignment: Assignment;
  /** The version of the challenge, and the time of grading in milliseconds. `check` and older reports have none. */
  readonly stamp?: { readonly version: string; readonly time: number };
  readonly grades: readonly GradedFile[];
  /** The solutions that the report left ungraded, because they were saved for another challenge. */
  readonly otherSolutions: readonly { readonly file: string; readonly challenge: string }[];
}

export type ReportProblem = 'damaged-report' | 'not-check' | 'newer';

type JsonObject = Readonly<Record<string, unknown>>;

/** Returns null if the text is no report at all. `file` is the report's path. */
export function parseGradeReport(text: string, file: string): GradeReport | ReportProblem | null {
  const format = /^\s*\{[^{]*?"format":\s*"inbox-sim\/(solutions?|test)"/.exec(text)?.[1];
  if (format === undefined) return null;
  let report: JsonObject;
  try {
    report = JSON.parse(text.trim());
  } catch {
    return 'damaged-report';
  }
  if (report.version !== 1) return Number(report.version) > 1 ? 'newer' : 'damaged-report';
  if (format === 'test') return parseCheckReport(report, file);
  return parseChallengeReport(report, file, format === 'solutions');
}

function parseChallengeReport(report: JsonObject, file: string, isClassReport: boolean): GradeReport | ReportProblem {
  const { challenge, challengeVersion: version, gradedAt } = report;
  const solutions = isClassReport ? report.solutions : [report];
  if (typeof challenge !== 'string' || !isObjectList(solutions)) return 'damaged-report';
  const time = typeof gradedAt === 'string' ? Date.parse(gradedAt) : Number.NaN;
  const stamp = typeof version === 'string' && time > 0 ? { version, time } : null;
  if (version !== undefined && !stamp) return 'damaged-report';
  const grades: GradedFile[] = [];
  const otherSolutions = [];
  for (const { solution, result: storedResult, savedFor, interrupted } of solutions) {
    const result = GRADE_RESULTS.find((known) => known === storedResult);
    if (typeof solution !== 'string' || result === undefined) return 'damaged-report';
    const score = result === 'undecided' ? null : Number(result === 'won');
    if (typeof savedFor === 'string') otherSolutions.push({ file: solution, challenge: savedFor });
    else grades.push({ file: solution, result, score, ...(interrupted === true && { isInterrupted: true }) });
  }
  const assignment = { kind: 'challenge', cases: [challenge] } as const;
  return { file, assignment, ...(stamp && { stamp }), grades, otherSolutions };
}

function parseCheckReport({ cases, notRun, endedBy }: JsonObject, file: string): GradeReport | ReportProblem {
  if (!isObjectList(cases) || !isObjectList(notRun)) return 'damaged-report';
  const planned = [...cases, ...notRun];
  // `test` and `verify` write the same format, but only `check` has no snapshots, and one case for each scenario's id.
  const hasCasePerFile = new Set(planned.map((plannedCase) => plannedCase.file)).size === planned.length;
  const hasOnlyIds = planned.every(({ name }) => /^[\w-]+$/.test(String(name)));
  if (!hasCasePerFile || !hasOnlyIds || endedBy === 'obstacle' || cases.some(({ snapshot }) => snapshot))
    return 'not-check';
  const names = planned.map(({ name }) => name).filter((name) => typeof name === 'string');
  const statuses = cases.map(({ status }) => status).filter((status) => typeof status === 'string');
  if (names.length === 0 || names.length < planned.length || statuses.length < cases.length) return 'damaged-report';
  const passed = statuses.filter((status) => status === 'passed').length;
  let result: GradeResult = 'undecided';
  if (passed === planned.length) result = 'won';
  else if (endedBy === 'no-start') result = 'error';
  else if (statuses.includes('failed')) result = 'lost';
  // A program that does not start, or is still the template's stub, would fail the remaining lessons too.
  const isCutShort = notRun.length > 0 && endedBy !== 'no-start' && endedBy !== 'not-written';
  return {
    file,
    assignment: { kind: 'check', cases: names.sort() },
    grades: [{ file, result, score: isCutShort ? null : passed }],
    otherSolutions: [],
  };
}

function isObjectList(value: unknown): value is JsonObject[] {
  return Array.isArray(value) && value.every(isObject);
}
