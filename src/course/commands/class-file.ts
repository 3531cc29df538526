// Recognizes the files of a class. Email and chat apps rename files, so this goes by content where it can.

import { readFileSync, statSync } from 'node:fs';
import { basename } from 'node:path';
import { decodeText } from '../../common/base/encoding.ts';
import { fileErrorText } from '../../common/messages/common-messages.ts';
import { courseEntries, isChallenge } from '../../simulator/catalog/course.ts';
import { currentCourse } from '../../simulator/catalog/current-course.ts';
import { isYaml } from '../../terminal/files/yaml-name.ts';
import { findChallengeId } from '../challenge/solution-format.ts';
import { solutionMessages } from '../challenge/solution-texts.ts';
import { type GradeReport, parseGradeReports } from '../gradebook/grade-reports.ts';
import { findNamedChallenges } from '../gradebook/path-names.ts';
import { courseLimits } from '../limits.ts';
import { courseMessages } from '../messages/course-messages.ts';
import { parseResultsFile, type Results } from '../results-file.ts';

type FileContent =
  | { readonly kind: 'results'; readonly results: Results }
  | { readonly kind: 'reports'; readonly reports: readonly GradeReport[] }
  /** `challenge` is the id that it was saved for. It may be too broken to run. */
  | { readonly kind: 'solution'; readonly challenge: string | null }
  | { readonly kind: 'unusable'; readonly reason: string }
  /** Such as an image, source code or our own table. */
  | { readonly kind: 'unrelated' };

const solutionKey = /^(?:code|schema|moves|schedule)\s*:/m;
const scenarioKey = /^(?:id|title|include|steps|branches)\s*:/m;

export function readClassFile(file: string): FileContent {
  const { problems } = courseMessages().results;
  const isArchive = /\.(?:zip|rar|7z|tgz|gz|tar)$/i.test(file);
  if (isArchive) return { kind: 'unusable', reason: problems.archive };
  try {
    const stats = statSync(file);
    if (stats.size === 0 && hasJsonName(file)) return { kind: 'unusable', reason: problems.empty };
    const maxBytes = hasJsonName(file) ? courseLimits.reportBytes : courseLimits.resultsBytes;
    const bytes = stats.isFile() && stats.size <= maxBytes ? readFileSync(file) : Buffer.alloc(0);
    const text = decodeText(bytes);
    if (text !== null) return parseClassFile(text.replace(/^\ufeff/, ''), file);
    // A solution's keys and its challenge's id are ASCII.
    const solution = recognizeSolution(bytes.toString('latin1'), file);
    if (solution) return solution;
    const isOurFile = hasJsonName(file) || bytes.includes('"inbox-sim/');
    return isOurFile ? { kind: 'unusable', reason: problems['not-text'] } : { kind: 'unrelated' };
  } catch (error) {
    return { kind: 'unusable', reason: fileErrorText(error) };
  }
}

export function listChallengeIds(): string[] {
  return courseEntries(currentCourse()).flatMap((entry) => (isChallenge(entry) ? entry.id : []));
}

function parseClassFile(text: string, file: string): FileContent {
  const { problems } = courseMessages().results;
  const reports = parseGradeReports(text, file);
  if (typeof reports === 'string') return { kind: 'unusable', reason: problems[reports] };
  if (reports) return { kind: 'reports', reports };
  const solution = recognizeSolution(text, file);
  if (solution) return solution;
  if (isCsvClassReport(text)) return { kind: 'unusable', reason: problems['csv-report'] };
  const results = parseResultsFile(text.length <= courseLimits.resultsBytes ? text : '');
  if (typeof results !== 'string') return { kind: 'results', results };
  const looksLikeResults = hasJsonName(file) || text.includes('"inbox-sim/results"');
  const isClassTable = text.includes('"format": "inbox-sim/class"');
  if (results === 'not-results' && (!looksLikeResults || isClassTable)) return { kind: 'unrelated' };
  return { kind: 'unusable', reason: problems[results] };
}

function recognizeSolution(text: string, file: string): FileContent | null {
  const challenge = findChallengeId(text);
  if (challenge !== null) return { kind: 'solution', challenge };
  if (!/\.(?:ya?ml|txt)$/i.test(file) || scenarioKey.test(text)) return null;
  const isNamedAsSolution = () => isYaml(file) && findNamedChallenges([basename(file)], listChallengeIds()).length > 0;
  return solutionKey.test(text) || isNamedAsSolution() ? { kind: 'solution', challenge } : null;
}

function hasJsonName(file: string): boolean {
  return /\.json\b[^/\\]*$/i.test(file);
}

function isCsvClassReport(text: string): boolean {
  const [firstLine = ''] = text.split(/\r?\n/, 1);
  const heading = firstLine.replaceAll('"', '').replaceAll(';', ',');
  return Object.values(solutionMessages.columns).some((columns) => heading.endsWith(columns.join()));
}
