// Grades the solutions of a whole class, one after another, on one PostgreSQL.

import { lstatSync } from 'node:fs';
import { extname } from 'node:path';
import { platform } from '#platform';
import { exitCodes } from '../../../cli/exit-codes.ts';
import { interruptSignal, onInterrupt, withoutSignalHandlers } from '../../../cli/interrupt.ts';
import { fileOutput, type Output, resolveDestination } from '../../../cli/output.ts';
import { writeStderr } from '../../../cli/stderr.ts';
import { hasStatusLine, StatusLine } from '../../../cli/terminal/status-line.ts';
import { bugText } from '../../../cli/version.ts';
import { unlessAborted } from '../../../common/api/abort.ts';
import { limits } from '../../../common/base/limits.ts';
import { formatDuration } from '../../../common/base/time.ts';
import { SetupAborted, UsageError } from '../../../common/model/errors.ts';
import { defaultSeparators } from '../../../common/text/csv.ts';
import { escapeControlChars } from '../../../common/text/visible.ts';
import { LimitExceeded } from '../../../servers/postgres/database.ts';
import { exceeds } from '../../../servers/postgres/watchdog.ts';
import { pathArgument, suggestCommand } from '../../../simulator/api/suggest-command.ts';
import { withReportOutput } from '../../../simulator/commands/report-output.ts';
import type { RunFlags } from '../../../simulator/commands/run/run-flags.ts';
import type { ScenarioCommand } from '../../../simulator/commands/scenario-command.ts';
import { scenarioInputPaths } from '../../../simulator/commands/scenario-inputs.ts';
import type { LoadedScenario } from '../../../simulator/load/load.ts';
import { explainError } from '../../../simulator/run/error-texts.ts';
import { type DiagnosedResult, gradeAndDiagnose } from '../../challenge/diagnose-verdict.ts';
import type { PartTexts } from '../../challenge/edited-challenge.ts';
import { solutionMessages } from '../../challenge/solution-texts.ts';
import { courseMessages } from '../../messages/course-messages.ts';
import type { GameContext } from '../challenge/game.ts';
import { resolveTableFormat, type TableFormat } from '../table-format.ts';
import { findClassFiles } from './class-files.ts';
import { renderClassCsv, renderClassJson, renderClassTotals, renderGradeLine } from './class-report.ts';
import { type GradeRecord, toGradeRecord } from './grade.ts';
import { createGradingContext, gradeFile } from './grade-file.ts';
import { createReportHeader } from './report-header.ts';

const repeatStopMilliseconds = 100;

/** Returns the exit code. `paths` are files, folders and patterns. */
export async function gradeClass(
  command: ScenarioCommand<RunFlags>,
  loaded: LoadedScenario,
  paths: readonly string[],
  requestedFormat: TableFormat,
): Promise<number> {
  const { flags, lang } = command;
  const { out } = flags;
  if (flags.save !== undefined) throw new UsageError(solutionMessages.saveNeedsOneFile[lang]);
  const format = resolveTableFormat({ ...flags, format: requestedFormat === 'text' ? undefined : requestedFormat });
  const inputs = scenarioInputPaths(loaded);
  const { solutions, skipped } = await withoutSignalHandlers(() => findClassFiles(paths, inputs, lang));
  const signal = interruptSignal();
  return withReportOutput(command, [...inputs, ...solutions], async (output) => {
    const texts = courseMessages().results;
    for (const path of skipped)
      writeStderr(`${texts.skipped(escapeControlChars(path), solutionMessages.notYaml[lang])}\n`);
    const context = createGradingContext(command, loaded, output);
    const layout = { format: context.screen.format, isTruncated: process.stdout.isTTY && out === undefined };
    const header = createReportHeader(loaded);
    // Only standard output shows a line at once. A file is chosen when it is known whether its report is complete.
    const isLive = format === 'text' && out === undefined;
    const renderLine = (record: GradeRecord) => renderGradeLine(record, layout);
    const graded = await gradeInOrder(solutions, context, flags, (record) => {
      if (isLive) output.write(renderLine(record));
    });
    if (graded.length === 0 && out !== undefined) {
      writeStderr(`${solutionMessages.nothingGraded(escapeControlChars(out))[lang]}\n`);
      return signal.reason as number;
    }
    const message = solutionMessages.notGraded[lang];
    const ungraded = solutions
      .slice(graded.length)
      .map((solution): GradeRecord => ({ solution, result: 'undecided', message, interrupted: true }));
    const records = [...graded, ...ungraded];
    const separator = flags.separator ?? defaultSeparators[lang];
    const renderers = {
      csv: () => renderClassCsv(records, lang, separator),
      json: () => renderClassJson(records, header),
      text: () =>
        (isLive ? ungraded : records).map(renderLine).join('') +
        renderClassTotals(records, layout.format, suggestReport(graded, command)),
    };
    const partialPath = out !== undefined && ungraded.length > 0 ? choosePartialPath(out) : null;
    await writeWhole(partialPath === null ? output : fileOutput(partialPath), renderers[format]());
    if (out !== undefined) {
      const name = escapeControlChars(out);
      const partialNote = partialPath && solutionMessages.wrotePartial(escapeControlChars(partialPath), name)[lang];
      writeStderr(`${partialNote ?? texts.written(name)}\n`);
      if (format === 'csv' && !flags.separator) writeStderr(`${texts.separators[separator]}\n`);
    }
    if (ungraded.length > 0) writeStderr(`${solutionMessages.interrupted(graded.length, records.length)[lang]}\n`);
    return signal.aborted ? (signal.reason as number) : classExitCode(records);
  });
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

/** After an interrupt, returns the grades that were finished before it. */
async function gradeInOrder(
  paths: readonly string[],
  context: GameContext,
  flags: RunFlags,
  onGraded: (record: GradeRecord) => void,
): Promise<GradeRecord[]> {
  const signal = interruptSignal();
  const records: GradeRecord[] = [];
  const describeProgress = () => {
    // A screen reader would announce every redraw.
    if (flags.plain && hasStatusLine()) return null;
    const path = escapeControlChars(paths[records.length] ?? '');
    return solutionMessages.grading(records.length + 1, paths.length, path)[context.loaded.lang];
  };
  const status = new StatusLine({ silenceMilliseconds: 500, logMilliseconds: 2000, logsOnlyChanges: true });
  status.autoRefresh(describeProgress);
  onInterrupt(() => status.end());
  try {
    // Start PostgreSQL first, so that a startup failure is not recorded as a student's result.
    await unlessAborted(context.server(), signal);
    for (const path of paths) {
      if (signal.aborted) break;
      // An interrupted grading search is not stopped, because the process is about to exit.
      const record = await unlessAborted(gradeWithoutThrowing(path, context, flags.solutionTimeout), signal);
      if (record === null) break;
      status.clear();
      records.push(record);
      onGraded(record);
    }
  } finally {
    status.end();
  }
  return records;
}

/** Turns any failure into this file's result. The next solution resets PostgreSQL, which replaces a broken one. */
async function gradeWithoutThrowing(
  path: string,
  context: GameContext,
  timeout: number | undefined,
): Promise<GradeRecord> {
  const { file, lang } = context.loaded;
  try {
    const grade = await gradeFile(path, context, (texts) => gradeWithin(timeout, texts, context));
    return toGradeRecord(grade, path, lang);
  } catch (thrown) {
    const error = explainError(thrown, file.name, lang);
    const isExplained = error instanceof UsageError || error instanceof SetupAborted;
    return { solution: path, result: 'undecided', message: isExplained ? error.message : bugText(error) };
  }
}

/**
 * The user's `timeout` is wall-clock time. The default limit counts CPU time, so that a busy machine changes no grade.
 * The search stops only between runs, and one run can take very long, so the limit then also stops PostgreSQL.
 */
async function gradeWithin(
  timeout: number | undefined,
  texts: PartTexts,
  context: GameContext,
): Promise<DiagnosedResult> {
  const server = await context.server();
  const milliseconds = timeout ?? limits.grading.milliseconds;
  const { host } = platform;
  const start = { wall: host.milliseconds(), cpu: host.cpuMilliseconds() };
  const deadline = new AbortController();
  const stopIfLate = () => {
    const spent = { wall: host.milliseconds() - start.wall, cpu: host.cpuMilliseconds() - start.cpu };
    // The grading search may begin another run, which restarts PostgreSQL.
    if (deadline.signal.aborted) server.abort?.(new LimitExceeded('scenario-time', milliseconds, 'ms'));
    else if (timeout !== undefined || exceeds(spent, milliseconds)) deadline.abort();
    timer = setTimeout(stopIfLate, repeatStopMilliseconds);
  };
  let timer = setTimeout(stopIfLate, milliseconds);
  try {
    const whyStopped = solutionMessages.timedOut(formatDuration(milliseconds));
    return await gradeAndDiagnose(context.loaded, texts, server, { signal: deadline.signal, whyStopped });
  } finally {
    clearTimeout(timer);
  }
}

/** The command that prints the full report of the first solution that did not win. */
function suggestReport(records: readonly GradeRecord[], { file, flags }: ScenarioCommand<RunFlags>): string | null {
  const record = records.find(({ result }) => result !== 'won');
  if (!record) return null;
  return suggestCommand(`run ${pathArgument(file.target)} --solution ${pathArgument(record.solution)}`, flags);
}

/** A file that cannot run counts as a loss, so that exit code 2 always means that the command is wrong. */
function classExitCode(records: readonly GradeRecord[]): number {
  const results = new Set(records.map(({ result }) => result));
  if (results.has('lost') || results.has('error')) return exitCodes.unexpected;
  return results.has('undecided') ? exitCodes.inconclusive : exitCodes.success;
}
