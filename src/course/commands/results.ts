import { exitCodes } from '../../cli/exit-codes.ts';
import { openNamedOutput } from '../../cli/files/named-output.ts';
import { withoutSignalHandlers } from '../../cli/interrupt.ts';
import { standardOutput } from '../../cli/output.ts';
import { writeStderr } from '../../cli/stderr.ts';
import { detectDisplay } from '../../cli/terminal/terminal.ts';
import { currentLanguage } from '../../common/messages/language.ts';
import { UsageError } from '../../common/model/errors.ts';
import { defaultSeparators } from '../../common/text/csv.ts';
import { escapeControlChars } from '../../common/text/visible.ts';
import { collectAuthoredQuestions } from '../../simulator/catalog/catalog-entry.ts';
import { currentCourse } from '../../simulator/catalog/current-course.ts';
import { courseInputPaths } from '../../simulator/commands/scenario-inputs.ts';
import { loadFile } from '../../simulator/load/load.ts';
import { readScenario } from '../../simulator/load/scenario-files.ts';
import { findReorderedNames, outdatedLessons, type StudentResult } from '../gradebook/class-results.ts';
import { renderResultsCsv } from '../gradebook/csv.ts';
import { summarizeForRoster, summarizeGrades } from '../gradebook/grade-summary.ts';
import { buildGradebook, type MatchedGradebook } from '../gradebook/gradebook.ts';
import { renderSummaryCsv } from '../gradebook/summary.ts';
import { renderClassTable, renderResultsJson } from '../gradebook/tables.ts';
import { commonWrongAnswers } from '../gradebook/wrong-answers.ts';
import { courseMessages } from '../messages/course-messages.ts';
import type { ResultsFlags } from './course-flags.ts';
import { personalResults } from './personal-results.ts';
import { readResultsFolder } from './results-folder.ts';
import { collectRosterWarnings, readRoster } from './roster-file.ts';
import { resolveTableFormat } from './table-format.ts';

/** Builds a class results table from `paths`. Without paths, shows or saves the user's own results. */
export async function results(paths: readonly string[], flags: ResultsFlags): Promise<number> {
  const texts = courseMessages().results;
  if (flags.name !== undefined && flags.save === undefined) throw new UsageError(texts.nameNeedsSave);
  if (paths.length === 0) return personalResults(flags);
  if (flags.save !== undefined) throw new UsageError(texts.saveWithFolder);
  const { out } = flags;
  const isSummary = flags.summary || flags.roster !== undefined;
  const format = resolveTableFormat(isSummary ? { format: 'csv', ...flags } : flags);
  if (isSummary && format !== 'csv') throw new UsageError(texts.summary.needsCsv);
  const roster = flags.roster === undefined ? null : readRoster(flags.roster);
  const course = currentCourse();
  const lang = currentLanguage();
  const folder = await withoutSignalHandlers(() => readResultsFolder(paths, course.id));
  const inputs = folder.inputs.concat(flags.roster ?? []);
  const gradebook = buildGradebook(course, folder.submissions, folder.reports);
  const { students, submissions } = gradebook;
  const reportedFiles = folder.reports.flatMap(({ grades }) => grades.map(({ file }) => file));
  const rosterSummary = roster && summarizeForRoster(gradebook, roster, [...folder.allFiles, ...reportedFiles]);
  const ungradedChallenges = new Set([...folder.ungradedChallenges, ...gradebook.ungradedChallenges]);
  const warnings = [
    ...folder.skipped.map(({ file, reason }) => texts.skipped(escapeControlChars(file), reason)),
    ...(roster ? [] : collectWarnings(students, outdatedLessons(course, submissions))),
    ...[...ungradedChallenges].map((id) => texts.ungraded(escapeControlChars(id))),
    ...collectRegradeWarnings(gradebook),
    ...(rosterSummary ? collectRosterWarnings(rosterSummary) : collectGradeWarnings(gradebook, submissions.length > 0)),
  ];
  for (const line of warnings) writeStderr(`${line}\n`);
  if (isSummary && gradebook.assignments.length === 0) throw new UsageError(texts.summary.needsReports);
  if (students.length === 0 && !roster) throw new UsageError(texts.noFiles(escapeControlChars(paths.join(', '))));
  const wrongAnswers = () =>
    commonWrongAnswers(course, submissions, (id) =>
      collectAuthoredQuestions(loadFile(readScenario(id), lang).scenario.branches),
    );
  const separator = flags.separator ?? defaultSeparators[lang];
  const output =
    out === undefined
      ? standardOutput(process.stdout)
      : openNamedOutput('--out', out, { ...flags, inputs: [...inputs, ...courseInputPaths()] });
  try {
    if (isSummary) output.write(renderSummaryCsv(rosterSummary ?? summarizeGrades(gradebook), lang, separator));
    else if (format === 'csv') output.write(renderResultsCsv(course, gradebook, lang, separator));
    else if (format === 'json') output.write(renderResultsJson(course, gradebook, wrongAnswers()));
    else
      output.write(
        renderClassTable(
          course,
          gradebook,
          wrongAnswers(),
          lang,
          detectDisplay(process.stdout, process.env, out !== undefined),
        ),
      );
    await output.finish();
  } finally {
    output.abandon();
  }
  if (out !== undefined) writeStderr(`${texts.written(escapeControlChars(out))}\n`);
  if (out !== undefined && format === 'csv' && !flags.separator)
    writeStderr(`${(isSummary ? texts.summary : texts).separators[separator]}\n`);
  if (out !== undefined && format === 'csv' && gradebook.assignments.length === 0)
    writeStderr(`${texts.allSelfReported}\n`);
  return exitCodes.success;
}

function collectWarnings(students: readonly StudentResult[], changedLessons: readonly string[]): string[] {
  const texts = courseMessages().results;
  const studentsWithOutdatedAnswers = students.filter(({ outdated }) => outdated > 0);
  const outdatedCount = studentsWithOutdatedAnswers.reduce((sum, student) => sum + student.outdated, 0);
  const conflictWarnings = students
    .filter(({ conflicts }) => conflicts > 0)
    .map(({ name, conflicts, files }) =>
      texts.conflicts(escapeControlChars(name), conflicts, escapeControlChars(files.join(', '))),
    );
  const nameWarnings = findReorderedNames(students).map((names) => texts.similarNames(names.map(escapeControlChars)));
  const warnings = [...conflictWarnings, ...nameWarnings];
  if (outdatedCount > 0) {
    const lessonList = escapeControlChars(changedLessons.join(', '));
    warnings.push(texts.outdated(outdatedCount, studentsWithOutdatedAnswers.length, lessonList));
  }
  return warnings;
}

function collectRegradeWarnings({ assignments, gradeGroups }: MatchedGradebook): string[] {
  const { olderGrades, notReached } = courseMessages().results;
  const trustedGrades = gradeGroups.flat().filter(({ isSelfReported }) => !isSelfReported);
  return assignments.flatMap(({ id }) => {
    const grades = trustedGrades.filter(({ assignment }) => assignment === id);
    const outdated = grades.flatMap(({ file, isOutdated }) => (isOutdated ? file : []));
    const interrupted = grades.flatMap(({ file, isOutdated, isInterrupted }) =>
      isInterrupted && !isOutdated ? file : [],
    );
    return [
      ...(outdated.length > 0 ? [olderGrades(id, outdated.join(', '))] : []),
      ...(interrupted.length > 0 ? [notReached(id, interrupted.join(', '))] : []),
    ].map(escapeControlChars);
  });
}

/** Without results files, every name comes from a path, which needs no warning. */
function collectGradeWarnings(
  { students, unmatched, unmatchedResults, gradeGroups }: MatchedGradebook,
  hasResultsFiles: boolean,
): string[] {
  const texts = courseMessages().results;
  const warnings: string[] = [];
  for (const { name, files, grades } of students) {
    if (hasResultsFiles && files.length === 0)
      warnings.push(texts.ownRow(name, grades.map(({ file }) => file).join(', ')));
    for (const { assignment, file, otherFiles, isSelfReported } of grades) {
      if (isSelfReported) warnings.push(texts.submittedReport(file));
      if (otherFiles.length > 0) warnings.push(texts.severalFiles(name, assignment, file, otherFiles.join(', ')));
    }
  }
  const namesakeFiles = new Set(gradeGroups.flat().flatMap(({ file, hasNamesake }) => (hasNamesake ? file : [])));
  for (const { file, names } of unmatchedResults) warnings.push(texts.namesake(file, names));
  for (const { file, assignment, owner } of unmatched) {
    if (owner.kind === 'nameless') warnings.push(texts.nameless(file, assignment));
    if (owner.kind === 'ambiguous')
      warnings.push(
        namesakeFiles.has(file)
          ? texts.namesake(`${file} (${assignment})`, owner.names)
          : texts.ambiguous(file, assignment, owner.names),
      );
  }
  return warnings.map(escapeControlChars);
}
