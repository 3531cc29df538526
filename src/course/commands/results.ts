import { existsSync } from 'node:fs';
import { currentLanguage } from '../../common/messages/language.ts';
import { UsageError } from '../../common/model/errors.ts';
import { defaultSeparators } from '../../common/text/csv.ts';
import { escapeControlChars } from '../../common/text/visible.ts';
import { collectAuthoredQuestions } from '../../simulator/catalog/catalog-entry.ts';
import { currentCourse } from '../../simulator/catalog/current-course.ts';
import { openNamedOutput } from '../../simulator/commands/files/named-output.ts';
import { courseInputPaths } from '../../simulator/commands/scenario-inputs.ts';
import { loadFile } from '../../simulator/load/load.ts';
import { readScenario } from '../../simulator/load/scenario-files.ts';
import { exitCodes } from '../../terminal/exit-codes.ts';
import { isFolder } from '../../terminal/files/file-names.ts';
import { withoutSignalHandlers } from '../../terminal/interrupt.ts';
import { standardOutput } from '../../terminal/output.ts';
import { writeStderr } from '../../terminal/stderr.ts';
import { detectDisplay } from '../../terminal/terminal.ts';
import { renderResultsCsv } from '../gradebook/csv.ts';
import { renderFeedback } from '../gradebook/feedback.ts';
import { type GradeSummary, listRosterNames, summarizeForRoster, summarizeGrades } from '../gradebook/grade-summary.ts';
import { buildGradebook, type Gradebook } from '../gradebook/gradebook.ts';
import { renderResultsJson } from '../gradebook/json.ts';
import { renderSummaryCsv } from '../gradebook/summary.ts';
import { renderClassTable } from '../gradebook/tables.ts';
import { commonWrongAnswers } from '../gradebook/wrong-answers.ts';
import { courseMessages } from '../messages/course-messages.ts';
import type { ResultsFlags } from './course-flags.ts';
import { resolveCourseLanguage } from './course-language.ts';
import { writeFeedbackFiles } from './feedback-files.ts';
import { collectGitWarnings } from './git-exposure.ts';
import { personalResults } from './personal-results.ts';
import { readResultsFolder } from './results-folder.ts';
import { collectMatchingWarnings, collectQuizWarnings, collectReportWarnings } from './results-warnings.ts';
import { collectRosterWarnings, readRoster } from './roster-file.ts';
import { resolveTableFormat, type TableFormat } from './table-format.ts';

/** Builds a class results table from `paths`. Without paths, shows or saves the user's own results. */
export async function results(paths: readonly string[], flags: ResultsFlags): Promise<number> {
  const texts = courseMessages().results;
  if (flags.name !== undefined && flags.save === undefined) throw new UsageError(texts.nameNeedsSave);
  if (paths.length === 0) return personalResults(flags);
  if (flags.save !== undefined) throw new UsageError(texts.saveWithFolder);
  const { feedback } = flags;
  if (feedback !== undefined && (feedback === '' || (existsSync(feedback) && !isFolder(feedback))))
    throw new UsageError(texts.feedback.noFolder);
  const isSummary = flags.summary || flags.roster !== undefined;
  const format = resolveTableFormat(isSummary ? { format: 'csv', ...flags } : flags);
  if (isSummary && format !== 'csv') throw new UsageError(texts.summary.needsCsv);
  const roster = flags.roster === undefined ? null : readRoster(flags.roster);
  const course = currentCourse();
  const folder = await withoutSignalHandlers(() => readResultsFolder(paths, course.id));
  const gradebook = await withoutSignalHandlers(() =>
    buildGradebook(course, folder, roster ? listRosterNames(roster) : []),
  );
  const summary = roster ? summarizeForRoster(gradebook, roster) : summarizeGrades(gradebook);
  printLines([
    ...folder.skipped.map(({ file, reason }) => texts.skipped(escapeControlChars(file), reason)),
    ...(roster ? [] : collectQuizWarnings(course, gradebook)),
    ...collectReportWarnings(gradebook, flags),
    ...(roster ? collectRosterWarnings(summary) : collectMatchingWarnings(gradebook)),
  ]);
  if ((isSummary || feedback !== undefined) && gradebook.assignments.length === 0)
    throw new UsageError(texts.summary.needsReports);
  if (gradebook.students.length === 0 && !roster)
    throw new UsageError(texts.noFiles(escapeControlChars(paths.join(', '))));
  const inputs = folder.inputs.concat(flags.roster ?? []);
  await writeTable(gradebook, isSummary ? summary : null, format, { ...flags, inputs });
  const feedbackFiles = feedback === undefined ? [] : await writeFeedback(feedback, gradebook, summary, flags);
  printLines(await collectGitWarnings([...inputs, ...gradebook.otherWork, ...feedbackFiles].concat(flags.out ?? [])));
  return exitCodes.success;
}

async function writeTable(
  gradebook: Gradebook,
  summary: GradeSummary | null,
  format: TableFormat,
  flags: ResultsFlags & { readonly inputs: readonly string[] },
): Promise<void> {
  const texts = courseMessages().results;
  const { out } = flags;
  const course = currentCourse();
  const lang = currentLanguage();
  const separator = flags.separator ?? defaultSeparators[lang];
  const findWrongAnswers = () =>
    commonWrongAnswers(
      course,
      gradebook.identities.map((student) => student.results),
      (id) => collectAuthoredQuestions(loadFile(readScenario(id), lang).scenario.branches),
    );
  const display = detectDisplay(process.stdout, process.env, out !== undefined);
  const renderers = {
    csv: () =>
      summary ? renderSummaryCsv(summary, lang, separator) : renderResultsCsv(course, gradebook, lang, separator),
    json: () => renderResultsJson(course, gradebook, findWrongAnswers()),
    text: () => renderClassTable(course, gradebook, findWrongAnswers(), lang, display),
  };
  const output =
    out === undefined
      ? standardOutput(process.stdout)
      : openNamedOutput('--out', out, { ...flags, inputs: [...flags.inputs, ...courseInputPaths()] });
  try {
    output.write(renderers[format]());
    await output.finish();
  } finally {
    output.abandon();
  }
  if (out === undefined) return;
  printLines([
    texts.written(escapeControlChars(out)),
    ...(format === 'csv' && !flags.separator ? [(summary ? texts.summary : texts).separators[separator]] : []),
    ...(format === 'csv' && gradebook.assignments.length === 0 ? [texts.allSelfReported] : []),
  ]);
}

/** Returns the paths of the students' files. */
async function writeFeedback(
  folder: string,
  { trustedReports }: Gradebook,
  { assignments, rows }: GradeSummary,
  flags: ResultsFlags,
): Promise<string[]> {
  const texts = courseMessages().results.feedback;
  const language = resolveCourseLanguage(flags);
  const feedbacks = rows.map((row) => ({
    name: row.pathName ?? row.name,
    text: renderFeedback(currentCourse(), assignments, row, language),
  }));
  const { written, kept } = await writeFeedbackFiles(folder, feedbacks, flags);
  const foreignReports = new Set(
    trustedReports.flatMap((report) => ((report.language ?? language) === language ? [] : report.file)),
  );
  printLines(
    [
      ...[...foreignReports].map((file) => texts.otherLanguage(file, language)),
      ...kept.map(texts.kept),
      texts.written(written.length, folder),
    ].map(escapeControlChars),
  );
  return [...written, ...kept];
}

function printLines(lines: readonly string[]): void {
  for (const line of lines) writeStderr(`${line}\n`);
}
