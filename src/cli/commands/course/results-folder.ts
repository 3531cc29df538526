import { readFileSync, statSync } from 'node:fs';
import { fileErrorText } from '../../../app/cli-messages.js';
import { courseMessages } from '../../../app/course-messages.js';
import { decodeText } from '../../../common/base/encoding.js';
import { escapeControlChars } from '../../../common/text/visible.js';
import type { Submission } from '../../../simulator/course/class-results.js';
import { courseLimits } from '../../../simulator/course/limits.js';
import { parseResultsFile, type Results } from '../../../simulator/course/results-file.js';
import { toSystemPath } from '../../files/legacy-names.js';
import { listSubmittedFiles } from '../../files/submitted-files.js';
import { expandWindowsWildcards } from '../../files/wildcards.js';

export interface ResultsFolder {
  readonly submissions: readonly Submission[];
  /** All results files, including those for other courses. */
  readonly inputs: readonly string[];
  /** One formatted warning per skipped file. */
  readonly warnings: readonly string[];
}

/** Reads the results for `course`. An invalid file is skipped, so that the teacher still gets the table. */
export function readResultsFolder(paths: readonly string[], course: string): ResultsFolder {
  const texts = courseMessages().results;
  const submissions: Submission[] = [];
  const inputs: string[] = [];
  const warnings: string[] = [];
  for (const file of listSubmittedFiles(paths.flatMap(expandWindowsWildcards))) {
    const results = readResults(file);
    if (results === null) continue;
    const skip = (reason: string) => warnings.push(texts.skipped(escapeControlChars(file), reason));
    if (typeof results === 'string') {
      skip(results);
      continue;
    }
    inputs.push(file);
    if (results.course === course) submissions.push({ file, results });
    else skip(texts.otherCourse(escapeControlChars(results.course), course));
  }
  return { submissions, inputs, warnings };
}

/**
 * Returns the results, or the reason for skipping the file. Returns null for a clearly unrelated file, such as an image
 * or our own table.
 */
export function readResults(file: string): Results | string | null {
  const { problems } = courseMessages().results;
  const isArchive = /\.(?:zip|rar|7z|tgz|gz|tar)$/i.test(file);
  if (isArchive) return problems.archive;
  try {
    const systemPath = toSystemPath(file);
    const stats = statSync(systemPath);
    const text = stats.isFile() && stats.size <= courseLimits.resultsBytes ? decode(readFileSync(systemPath)) : '';
    const parsed = parseResultsFile(text);
    if (typeof parsed !== 'string') return parsed;
    // Email and chat apps rename files, so detect results by content. The name only decides whether to warn.
    const fileName = file.replace(/^.*[/\\]/, '');
    const looksLikeResults = /\.json\b/i.test(fileName) || text.includes('"inbox-sim/results"');
    const isClassTable = text.includes('"format": "inbox-sim/class"');
    if (parsed === 'not-results' && (!looksLikeResults || isClassTable)) return null;
    return problems[parsed];
  } catch (error) {
    return fileErrorText(error);
  }
}

/** Falls back to Windows-1251, because an editor on Russian Windows may re-save the file as "ANSI". */
function decode(bytes: Uint8Array): string {
  return decodeText(bytes) ?? new TextDecoder('windows-1251').decode(bytes);
}
