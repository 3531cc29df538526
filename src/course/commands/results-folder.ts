import { dirname, extname } from 'node:path';
import { escapeControlChars } from '../../common/text/visible.ts';
import { expandWindowsWildcards } from '../../terminal/files/wildcards.ts';
import type { ClassFiles, SubmittedSolution } from '../gradebook/class-files.ts';
import type { Submission } from '../gradebook/class-results.ts';
import type { GradeReport } from '../gradebook/grade-reports.ts';
import { courseMessages } from '../messages/course-messages.ts';
import { readClassFile } from './class-file.ts';
import { listSubmittedFiles } from './submitted-files.ts';

export interface ResultsFolder extends ClassFiles {
  /** All recognized files, including results for other courses. */
  readonly inputs: readonly string[];
  /** Results files and reports that could not be used. */
  readonly skipped: readonly { readonly file: string; readonly reason: string }[];
}

/**
 * Reads the results for `course`, and the reports. An invalid file is skipped, so that the teacher still gets the
 * table.
 */
export function readResultsFolder(paths: readonly string[], course: string): ResultsFolder {
  const texts = courseMessages().results;
  const results: Submission[] = [];
  const reports: GradeReport[] = [];
  const solutions: SubmittedSolution[] = [];
  const otherFiles: string[] = [];
  const inputs: string[] = [];
  const skipped: { file: string; reason: string }[] = [];
  const namedPaths = new Set(paths.flatMap(expandWindowsWildcards));
  const { files, emptyFolders } = listSubmittedFiles([...namedPaths]);
  for (const file of files) {
    const content = readClassFile(file);
    if (content.kind === 'unusable') skipped.push({ file, reason: content.reason });
    else if (content.kind !== 'unrelated') inputs.push(file);
    if (content.kind === 'reports') reports.push(...content.reports);
    else if (content.kind === 'solution') solutions.push({ file, challenge: content.challenge });
    else if (content.kind !== 'results') otherFiles.push(file);
    else if (content.results.course === course) results.push({ file, results: content.results });
    else {
      skipped.push({ file, reason: texts.otherCourse(escapeControlChars(content.results.course), course) });
      otherFiles.push(file);
    }
  }
  // The teacher's own folders have a log beside each report, or an empty report of a run that was killed.
  const reportStems = new Set(
    [...reports, ...skipped].flatMap(({ file }) => (file.endsWith('.json') ? toStem(file) : [])),
  );
  // Nothing is known about the rest of a folder from which a pattern picked a report, so it may hold a student's work.
  const unseenFolders = reports.flatMap(({ file }) => (namedPaths.has(file) ? dirname(file) : []));
  const otherPaths = [
    ...otherFiles.filter((file) => !reportStems.has(toStem(file))),
    ...[...emptyFolders, ...unseenFolders].map((folder) => `${folder}/`),
  ];
  return { results, reports, solutions, otherPaths, inputs, skipped };
}

function toStem(file: string): string {
  return file.slice(0, file.length - extname(file).length);
}
