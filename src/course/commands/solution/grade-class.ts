// Grades the solutions of a whole class, and writes their report.

import { lstatSync } from 'node:fs';
import { extname } from 'node:path';
import { UsageError } from '../../../common/model/errors.ts';
import type { Language } from '../../../common/model/text.ts';
import { defaultSeparators } from '../../../common/text/csv.ts';
import { escapeControlChars } from '../../../common/text/visible.ts';
import { pathArgument, suggestCommand } from '../../../simulator/api/suggest-command.ts';
import { withReportOutput } from '../../../simulator/commands/report-output.ts';
import type { RunFlags } from '../../../simulator/commands/run-flags.ts';
import type { ScenarioCommand } from '../../../simulator/commands/scenario-command.ts';
import { scenarioInputPaths } from '../../../simulator/commands/scenario-inputs.ts';
import type { LoadedScenario } from '../../../simulator/load/load.ts';
import { exitCodes } from '../../../terminal/exit-codes.ts';
import { interruptSignal, withoutSignalHandlers } from '../../../terminal/interrupt.ts';
import { fileOutput, type Output, resolveDestination } from '../../../terminal/output.ts';
import { writeStderr } from '../../../terminal/stderr.ts';
import { solutionMessages } from '../../challenge/solution-texts.ts';
import { courseMessages } from '../../messages/course-messages.ts';
import { resolveCourseLanguage } from '../course-language.ts';
import { resolveTableFormat, type TableFormat } from '../table-format.ts';
import { findClassFiles } from './class-files.ts';
import {
  type ClassReport,
  listRecords,
  renderClassCsv,
  renderClassJson,
  renderClassTotals,
  renderGradeLine,
} from './class-report.ts';
import type { GradeRecord } from './grade.ts';
import { createGradingContext, createGradingFormatter } from './grade-file.ts';
import { gradeInOrder } from './grade-in-order.ts';
import { createReportHeader } from './report-header.ts';

export interface ClassWork {
  readonly challenges: readonly { readonly loaded: LoadedScenario; readonly solutions: readonly string[] }[];
  /** Present if a whole course is graded. */
  readonly course?: ClassReport['course'];
  /** The other files that may be a student's solution. */
  readonly skipped: readonly { readonly file: string; readonly reason: string }[];
}

/** Grades one challenge, and returns the exit code. `paths` are files, folders and patterns. */
export async function gradeClass(
  command: ScenarioCommand<RunFlags>,
  loaded: LoadedScenario,
  paths: readonly string[],
): Promise<number> {
  const { flags, lang } = command;
  const format = resolveClassFormat(flags, lang);
  const { solutions, skipped } = await withoutSignalHandlers(() =>
    findClassFiles(paths, scenarioInputPaths(loaded), lang),
  );
  return gradeWork(command, format, { challenges: [{ loaded, solutions }], skipped });
}

/** @throws UsageError if a flag does not apply to a class. */
export function resolveClassFormat(flags: RunFlags, lang: Language): TableFormat {
  const { format } = flags;
  if (format !== 'text' && format !== 'json' && format !== 'csv')
    throw new UsageError(solutionMessages.wrongFormat(format)[lang]);
  if (flags.hint !== undefined) throw new UsageError(solutionMessages.hintNeedsOneFile[lang]);
  if (flags.save !== undefined) throw new UsageError(solutionMessages.saveNeedsOneFile[lang]);
  return resolveTableFormat({ ...flags, format: format === 'text' ? undefined : format });
}

/** Returns the exit code. */
export function gradeWork(command: ScenarioCommand<RunFlags>, format: TableFormat, work: ClassWork): Promise<number> {
  const inputs = work.challenges.flatMap(({ loaded, solutions }) => [...scenarioInputPaths(loaded), ...solutions]);
  const unassigned = work.course?.unassigned.map(({ solution }) => solution) ?? [];
  const write = (output: Output) => gradeAndWrite(command, format, work, output);
  return withReportOutput(command, [...inputs, ...unassigned], write, { createsFolders: true });
}

async function gradeAndWrite(
  command: ScenarioCommand<RunFlags>,
  format: TableFormat,
  { challenges, course, skipped }: ClassWork,
  output: Output,
): Promise<number> {
  const { flags, lang } = command;
  const { out } = flags;
  const signal = interruptSignal();
  const texts = courseMessages().results;
  for (const { file, reason } of skipped) writeStderr(`${texts.skipped(escapeControlChars(file), reason)}\n`);
  // The sentences of a JSON report become the students' feedback.
  const language = format === 'json' ? resolveCourseLanguage(flags) : lang;
  const sections = challenges.map(({ loaded, solutions }) => {
    const context = createGradingContext({ ...command, lang: language }, { ...loaded, lang: language }, output);
    const header = createReportHeader(context.loaded);
    return { header, target: loaded.file.target, tasks: solutions.map((path) => ({ path, context })) };
  });
  const tasks = sections.flatMap((section) => section.tasks);
  const layout = { format: createGradingFormatter(command), isTruncated: process.stdout.isTTY && out === undefined };
  // Only standard output shows a line at once. A file is chosen when it is known whether its report is complete.
  const isLive = format === 'text' && out === undefined;
  const renderLine = (record: GradeRecord) => renderGradeLine(record, layout);
  const graded = await gradeInOrder(tasks, command, (record) => {
    if (isLive) output.write(renderLine(record));
  });
  if (graded.length === 0 && out !== undefined) {
    writeStderr(`${solutionMessages.nothingGraded(escapeControlChars(out))[lang]}\n`);
    return signal.reason as number;
  }
  const recordsByTask = new Map(tasks.map((task, index) => [task, graded[index]]));
  const message = solutionMessages.notGraded[language];
  const report: ClassReport = {
    challenges: sections.map(({ tasks: ownTasks, ...section }) => ({
      ...section,
      records: ownTasks.map(
        (task) => recordsByTask.get(task) ?? { solution: task.path, result: 'undecided', message, interrupted: true },
      ),
    })),
    ...(course && { course }),
  };
  const records = listRecords(report);
  const separator = flags.separator ?? defaultSeparators[lang];
  const renderers = {
    csv: () => renderClassCsv(report, lang, separator),
    json: () => renderClassJson(report),
    text: () =>
      records
        .slice(isLive ? graded.length : 0)
        .map(renderLine)
        .join('') + renderClassTotals(records, layout.format, suggestReport(report, flags)),
  };
  const isPartial = graded.length < tasks.length;
  const partialPath = out !== undefined && isPartial ? choosePartialPath(out) : null;
  await writeWhole(partialPath === null ? output : fileOutput(partialPath), renderers[format]());
  if (out !== undefined) {
    const name = escapeControlChars(out);
    const partialNote = partialPath && solutionMessages.wrotePartial(escapeControlChars(partialPath), name)[lang];
    for (const { solution, message: reason } of course?.unassigned ?? [])
      writeStderr(`${escapeControlChars(texts.skipped(solution, reason))}\n`);
    writeStderr(`${partialNote ?? texts.written(name)}\n`);
    if (format === 'csv' && !flags.separator) writeStderr(`${texts.separators[separator]}\n`);
  }
  if (isPartial) writeStderr(`${solutionMessages.interrupted(graded.length, tasks.length)[lang]}\n`);
  return signal.aborted ? (signal.reason as number) : classExitCode(records);
}

/** Returns an unused name beside `out`, such as `grades.partial.json`. Null if `out` is a pipe or a device. */
function choosePartialPath(out: string): string | null {
  if (resolveDestination(out).file === null) return null;
  const extension = extname(out);
  const stem = out.slice(0, out.length - extension.length);
  let path = `${stem}.partial${extension}`;
  for (let number = 2; lstatSync(path, { throwIfNoEntry: false }); number++)
    path = `${stem}.partial-${number}${extension}`;
  return path;
}

async function writeWhole(output: Output, text: string): Promise<void> {
  try {
    output.write(text);
    await output.finish();
  } finally {
    output.abandon();
  }
}

/** The command that prints the full report of the first solution that did not win. */
function suggestReport({ challenges }: ClassReport, flags: RunFlags): string | null {
  for (const { target, records } of challenges) {
    const record = records.find(({ result, interrupted }) => result !== 'won' && !interrupted);
    if (record) return suggestCommand(`run ${pathArgument(target)} --solution ${pathArgument(record.solution)}`, flags);
  }
  return null;
}

/** A file that cannot run counts as a loss, so that exit code 2 always means that the command is wrong. */
function classExitCode(records: readonly GradeRecord[]): number {
  const results = new Set(records.map(({ result }) => result));
  if (results.has('lost') || results.has('error')) return exitCodes.unexpected;
  return results.has('undecided') ? exitCodes.inconclusive : exitCodes.success;
}
