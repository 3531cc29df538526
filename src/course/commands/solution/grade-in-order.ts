// Grades many solutions, one after another, on one PostgreSQL.

import { platform } from '#platform';
import { unlessAborted } from '../../../common/api/abort.ts';
import { limits } from '../../../common/base/limits.ts';
import { formatDuration } from '../../../common/base/time.ts';
import { SetupAborted, UsageError } from '../../../common/model/errors.ts';
import { escapeControlChars } from '../../../common/text/visible.ts';
import { LimitExceeded } from '../../../servers/postgres/database.ts';
import { exceeds } from '../../../servers/postgres/watchdog.ts';
import type { RunFlags } from '../../../simulator/commands/run-flags.ts';
import type { ScenarioCommand } from '../../../simulator/commands/scenario-command.ts';
import { explainError } from '../../../simulator/run/error-texts.ts';
import { hasStatusLine, StatusLine } from '../../../terminal/interactive/status-line.ts';
import { interruptSignal, onInterrupt } from '../../../terminal/interrupt.ts';
import { bugText } from '../../../terminal/version.ts';
import { type DiagnosedResult, gradeAndDiagnose } from '../../challenge/diagnose-verdict.ts';
import type { PartTexts } from '../../challenge/edited-challenge.ts';
import { solutionMessages } from '../../challenge/solution-texts.ts';
import type { GameContext } from '../challenge/game.ts';
import { type GradeRecord, toGradeRecord } from './grade.ts';
import { gradeFile } from './grade-file.ts';

const repeatStopMilliseconds = 100;

/** A solution file, and the challenge to grade it for. */
export interface GradingTask {
  readonly path: string;
  readonly context: GameContext;
}

/** After an interrupt, returns the grades that were finished before it. */
export async function gradeInOrder(
  tasks: readonly GradingTask[],
  { flags, lang, engine }: ScenarioCommand<RunFlags>,
  onGraded: (record: GradeRecord) => void,
): Promise<GradeRecord[]> {
  const signal = interruptSignal();
  const records: GradeRecord[] = [];
  const describeProgress = () => {
    // A screen reader would announce every redraw.
    if (flags.plain && hasStatusLine()) return null;
    const path = escapeControlChars(tasks[records.length]?.path ?? '');
    return solutionMessages.grading(records.length + 1, tasks.length, path)[lang];
  };
  const status = new StatusLine({ silenceMilliseconds: 500, logMilliseconds: 2000, logsOnlyChanges: true });
  status.autoRefresh(describeProgress);
  onInterrupt(() => status.end());
  try {
    // Start PostgreSQL first, so that a startup failure is not recorded as a student's result.
    await unlessAborted(engine, signal);
    for (const { path, context } of tasks) {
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
