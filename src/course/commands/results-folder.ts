import { readFileSync, statSync } from 'node:fs';
import { expandWindowsWildcards } from '../../cli/files/wildcards.ts';
import { decodeText } from '../../common/base/encoding.ts';
import { fileErrorText } from '../../common/messages/common-messages.ts';
import { escapeControlChars } from '../../common/text/visible.ts';
import { findChallengeId } from '../challenge/solution-format.ts';
import { solutionMessages } from '../challenge/solution-texts.ts';
import type { Submission } from '../gradebook/class-results.ts';
import { type GradeReport, parseGradeReport } from '../gradebook/grade-reports.ts';
import { courseLimits } from '../limits.ts';
import { courseMessages } from '../messages/course-messages.ts';
import { parseResultsFile, type Results } from '../results-file.ts';
import { listSubmittedFiles } from './submitted-files.ts';

export interface ResultsFolder {
  readonly submissions: readonly Submission[];
  readonly reports: readonly GradeReport[];
  /** The ids of the challenges that have solution files, but no report. */
  readonly ungradedChallenges: readonly string[];
  readonly allFiles: readonly string[];
  /** All recognized files, including results for other courses. */
  readonly inputs: readonly string[];
  /** Results files and reports that could not be used. */
  readonly skipped: readonly { readonly file: string; readonly reason: string }[];
}

type FileContent =
  | { readonly kind: 'results'; readonly results: Results }
  | { readonly kind: 'report'; readonly report: GradeReport }
  | { readonly kind: 'solution'; readonly challenge: string }
  | { readonly kind: 'unusable'; readonly reason: string }
  /** Such as an image, source code or our own table. */
  | { readonly kind: 'unrelated' };

/**
 * Reads the results for `course`, and the reports. An invalid file is skipped, so that the teacher still gets the
 * table.
 */
export function readResultsFolder(paths: readonly string[], course: string): ResultsFolder {
  const texts = courseMessages().results;
  const submissions: Submission[] = [];
  const reports: GradeReport[] = [];
  const solvedChallenges: string[] = [];
  const inputs: string[] = [];
  const skipped: { file: string; reason: string }[] = [];
  const allFiles = listSubmittedFiles(paths.flatMap(expandWindowsWildcards));
  for (const file of allFiles) {
    const content = readClassFile(file);
    if (content.kind === 'unrelated') continue;
    if (content.kind === 'unusable') {
      skipped.push({ file, reason: content.reason });
      continue;
    }
    inputs.push(file);
    if (content.kind === 'report') reports.push(content.report);
    else if (content.kind === 'solution') solvedChallenges.push(content.challenge);
    else if (content.results.course === course) submissions.push({ file, results: content.results });
    else skipped.push({ file, reason: texts.otherCourse(escapeControlChars(content.results.course), course) });
  }
  const gradedChallenges = reports.flatMap(({ assignment }) => (assignment.kind === 'check' ? [] : assignment.cases));
  const otherSolutions = reports.flatMap((report) => report.otherSolutions);
  const submittedChallenges = new Set([...solvedChallenges, ...otherSolutions.map(({ challenge }) => challenge)]);
  const ungradedChallenges = [...submittedChallenges].filter((id) => !gradedChallenges.includes(id)).sort();
  return { submissions, reports, ungradedChallenges, allFiles, inputs, skipped };
}

export function readClassFile(file: string): FileContent {
  const isArchive = /\.(?:zip|rar|7z|tgz|gz|tar)$/i.test(file);
  if (isArchive) return { kind: 'unusable', reason: courseMessages().results.problems.archive };
  try {
    const stats = statSync(file);
    if (stats.size === 0 && hasJsonName(file))
      return { kind: 'unusable', reason: courseMessages().results.problems.empty };
    const maxBytes = hasJsonName(file) ? courseLimits.reportBytes : courseLimits.resultsBytes;
    const bytes = stats.isFile() && stats.size <= maxBytes ? readFileSync(file) : Buffer.alloc(0);
    const text = decodeText(bytes);
    if (text !== null) return parseClassFile(text.replace(/^\ufeff/, ''), file);
    const isOurFile = hasJsonName(file) || bytes.includes('"inbox-sim/');
    return isOurFile
      ? { kind: 'unusable', reason: courseMessages().results.problems['not-text'] }
      : { kind: 'unrelated' };
  } catch (error) {
    return { kind: 'unusable', reason: fileErrorText(error) };
  }
}

/** Email and chat apps rename files, so this goes by content. The name only decides whether to warn. */
function parseClassFile(text: string, file: string): FileContent {
  const { problems } = courseMessages().results;
  const report = parseGradeReport(text, file);
  if (typeof report === 'string') return { kind: 'unusable', reason: problems[report] };
  if (report) return { kind: 'report', report };
  const challenge = findChallengeId(text);
  if (challenge !== null) return { kind: 'solution', challenge };
  if (isCsvClassReport(text)) return { kind: 'unusable', reason: problems['csv-report'] };
  const results = parseResultsFile(text.length <= courseLimits.resultsBytes ? text : '');
  if (typeof results !== 'string') return { kind: 'results', results };
  const looksLikeResults = hasJsonName(file) || text.includes('"inbox-sim/results"');
  const isClassTable = text.includes('"format": "inbox-sim/class"');
  if (results === 'not-results' && (!looksLikeResults || isClassTable)) return { kind: 'unrelated' };
  return { kind: 'unusable', reason: problems[results] };
}

function hasJsonName(file: string): boolean {
  return /\.json\b[^/\\]*$/i.test(file);
}

function isCsvClassReport(text: string): boolean {
  const [firstLine = ''] = text.split(/\r?\n/, 1);
  const heading = firstLine.replaceAll('"', '').replaceAll(';', ',');
  return Object.values(solutionMessages.columns).some((columns) => columns.join() === heading);
}
