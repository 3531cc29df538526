// Reads the JSON reports of `run --solution` and `check`. They may have been edited or cut, so every key is validated.

import { isObject } from '../../common/base/is-object.ts';
import { detectLanguage, LANGUAGES, type Language } from '../../common/model/text.ts';
import { describeSolutionError } from '../challenge/solution-texts.ts';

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
  /** The report's sentences about the result. Never empty. */
  readonly explanation?: readonly string[];
}

export interface GradeReport {
  readonly file: string;
  readonly assignment: Assignment;
  /** The version of the challenge, and the time of grading in milliseconds. `check` and older reports have none. */
  readonly stamp?: { readonly version: string; readonly time: number };
  /** The language of the explanations. Reports of `check` and older reports have none. */
  readonly language?: Language;
  readonly grades: readonly GradedFile[];
  /** The solutions that the report left ungraded, because they were saved for another challenge. */
  readonly otherSolutions: readonly { readonly file: string; readonly challenge: string }[];
  /** The solutions whose challenge the grading of a whole course could not tell. */
  readonly unassigned?: readonly string[];
}

export type ReportProblem = 'damaged-report' | 'not-check' | 'newer';

type JsonObject = Readonly<Record<string, unknown>>;

/** Returns one report for each assignment in the text, or null if it is no report at all. `file` is its path. */
export function parseGradeReports(text: string, file: string): GradeReport[] | ReportProblem | null {
  const format = /^\s*\{[^{]*?"format":\s*"inbox-sim\/(solutions?|grades|test)"/.exec(text)?.[1];
  if (format === undefined) return null;
  let report: JsonObject;
  try {
    report = JSON.parse(text.trim());
  } catch {
    return 'damaged-report';
  }
  if (report.version !== 1) return Number(report.version) > 1 ? 'newer' : 'damaged-report';
  const parts = format === 'grades' ? report.challenges : [report];
  if (!isObjectList(parts)) return 'damaged-report';
  const entries = isObjectList(report.unassigned) ? report.unassigned : [];
  const unassigned = entries.flatMap(({ solution }) => (typeof solution === 'string' ? solution : []));
  const reports: GradeReport[] = [];
  for (const part of parts) {
    const parsed =
      format === 'test' ? parseCheckReport(part, file) : parseChallengeReport(part, file, format !== 'solution');
    if (typeof parsed === 'string') return parsed;
    reports.push(reports.length === 0 && unassigned.length > 0 ? { ...parsed, unassigned } : parsed);
  }
  return reports;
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
  const language = LANGUAGES.find((known) => known === report.language);
  for (const entry of solutions) {
    const { solution, result: storedResult, savedFor, interrupted } = entry;
    const result = GRADE_RESULTS.find((known) => known === storedResult);
    if (typeof solution !== 'string' || result === undefined) return 'damaged-report';
    const score = result === 'undecided' ? null : Number(result === 'won');
    const grade = { file: solution, result, score, ...toExplanation(listSentences(entry, language)) };
    if (typeof savedFor === 'string') otherSolutions.push({ file: solution, challenge: savedFor });
    else grades.push(interrupted === true ? { ...grade, isInterrupted: true } : grade);
  }
  const assignment = { kind: 'challenge', cases: [challenge] } as const;
  return { file, assignment, ...(stamp && { stamp }), ...(language && { language }), grades, otherSolutions };
}

function listSentences({ message, reason, warning, errors, hints }: JsonObject, language?: Language): unknown[] {
  const located = [errors, hints]
    .flatMap((list) => (isObjectList(list) ? list : []))
    .flatMap(({ line, message: text }) => {
      if (typeof text !== 'string') return [];
      // An older report does not name its language.
      const textLanguage = language ?? detectLanguage(String(message));
      return describeSolutionError({ line: typeof line === 'number' ? line : null, message: text }, textLanguage);
    });
  return [message, reason, warning, ...located];
}

/** The first finding of each lesson that did not pass. */
function listFindings(cases: readonly JsonObject[]): string[] {
  return cases
    .filter(({ status }) => status !== 'passed')
    .map(({ name, findings }) => {
      const text = isObjectList(findings) ? findings[0]?.text : undefined;
      return typeof text === 'string' ? `${name}: ${text.split('\n', 1)[0]}` : String(name);
    });
}

function toExplanation(values: readonly unknown[]): Pick<GradedFile, 'explanation'> {
  const explanation = values.filter((value) => typeof value === 'string').filter(Boolean);
  return explanation.length > 0 ? { explanation } : {};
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
    grades: [{ file, result, score: isCutShort ? null : passed, ...toExplanation(listFindings(cases)) }],
    otherSolutions: [],
  };
}

function isObjectList(value: unknown): value is JsonObject[] {
  return Array.isArray(value) && value.every(isObject);
}
