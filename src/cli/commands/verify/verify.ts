import { UsageError } from '../../../app/errors.js';
import { loadServiceOrFail } from '../../../app/load-service.js';
import { present } from '../../../common/base/assert.js';
import { quoteForPosix } from '../../../common/text/visible.js';
import { localServer } from '../../../library/local-postgres/option.js';
import { openServiceDatabases } from '../../../library/local-postgres/service-databases.js';
import { type VerificationResult, verificationStatus } from '../../../output/report/verify/verdict.js';
import { ReportView, verifyWordings } from '../../../output/report/verify/view.js';
import type { Databases } from '../../../verify/database/databases.js';
import { type Schedule, scheduleKinds } from '../../../verify/model/schedule.js';
import { CannotVerify } from '../../../verify/model/setup-error.js';
import { verify as verifyService } from '../../../verify/verify.js';
import { exitCodeByStatus } from '../../exit-codes.js';
import { interruptSignal, onInterrupt, ownsProcess, withoutSignalHandlers } from '../../interrupt.js';
import { withStartupStatus } from '../../startup-status.js';
import { writeStderr } from '../../stderr.js';
import { PromptCancelled } from '../../terminal/prompt-cancelled.js';
import { detectDiagnosticLayout, detectDisplay, resolveLanguage } from '../../terminal/terminal.js';
import { guardRealData } from './confirm-data-risks.js';
import { LastFailures } from './last-failures.js';
import { reportRewrites } from './report-rewrites.js';
import { RunListener } from './run-listener.js';
import { createReportSubject, toInvocation, verifyCommand } from './subject.js';
import { awaitWithin, TimeLimit } from './time-limit.js';
import { explainVerifyError } from './verify-errors.js';
import type { VerifyFlags } from './verify-flags.js';
import { openVerifyOutputs, type VerifyOutputs } from './verify-outputs.js';
import { VerifyProgress } from './verify-progress.js';

/** Whether an argument is a schedule id or kind, such as `3c`, `race-1`, `3d+1a` or `race`. */
const isScheduleId = (word: string) =>
  new RegExp(`^(?:\\d+[a-d]|(?:${scheduleKinds.join('|')})(?:-\\w+)?)(?:\\+\\d+[a-z])?,?$`).test(word);

/**
 * Runs `verify` and returns the exit code. `all` has the positional arguments: the service file or command, additional
 * `--replay` ids, and possibly the words of a command that the user forgot to quote.
 */
export async function verify(all: readonly string[], typed: VerifyFlags): Promise<number> {
  const ids = typed.replay && !all.every(isScheduleId) ? all.filter(isScheduleId) : [];
  const args = all.filter((each) => !ids.includes(each));
  const flags = typed.replay ? { ...typed, replay: [...typed.replay, ...ids.map((id) => id.replace(',', ''))] } : typed;
  const lang = resolveLanguage(flags.lang, process.stdout, process.env);
  const words = verifyWordings[lang];
  if (process.platform === 'win32') throw new UsageError(words.needsUnix);
  if (args.length > 1)
    throw new UsageError(words.unquoted(verifyCommand(toInvocation(args.map(quoteForPosix).join(' '), flags), flags)));
  const invocation = toInvocation(present(args[0], 'service'), flags);
  const messages = { layout: detectDiagnosticLayout(process.stderr, process.env), onWarnings: writeStderr };
  const service = await withoutSignalHandlers(() =>
    loadServiceOrFail({ ...invocation, recoveryTimeout: flags.recoveryTimeout, isolate: flags.isolate }, messages),
  );
  const lastFailures = new LastFailures(createReportSubject(service, invocation, flags), process.env);
  const subject = createReportSubject(service, invocation, {
    ...flags,
    failed: flags.failed === true && !lastFailures.isEmpty,
  });
  const stderrView = new ReportView(subject, lang, { ...detectDisplay(process.stderr, process.env, false), color: 0 });
  const outputs = openVerifyOutputs(subject, flags, lang);
  try {
    // Startup, which can take many seconds on a busy machine, counts toward the budget. Waiting for the user's answer
    // does not.
    const budget = Math.max(0, subject.budget - (ownsProcess() ? performance.now() : 0));
    await guardRealData(stderrView, flags.yes === true);
    if (flags.failed && lastFailures.isEmpty) writeStderr(`${stderrView.prose(words.noFailures, 0).join('\n')}\n`);
    outputs.print((report) => report.begin());
    const { ending, plan, failure } = await runVerification(flags, budget, lastFailures, outputs, stderrView);
    if (flags.list && ending.baselineSummary && !failure)
      return await outputs.finish(null).then(() => exitCodeByStatus.passed);
    lastFailures.remember(ending, plan);
    if (!failure || ending.baselineSummary) await outputs.finish(ending);
    if (failure) throw failure;
    return ending.stoppedBy === 'interrupt'
      ? (interruptSignal().reason as number)
      : exitCodeByStatus[verificationStatus(ending, subject)];
  } catch (error) {
    if (error instanceof PromptCancelled) return error.exitCode;
    throw explainVerifyError(error, stderrView);
  } finally {
    outputs.abandon();
  }
}

/**
 * How long to wait for the schedules to stop. A hung server could block them forever, and exiting kills their processes
 * anyway.
 */
const shutdownMilliseconds = 2500;
/** How long to wait for the databases to be dropped. The next run drops any that remain on the user's server. */
const dropMilliseconds = 120_000;

interface CommandResult {
  readonly ending: VerificationResult;
  /** All planned schedules, including those that were not requested. */
  readonly plan: readonly Schedule[];
  /** The error that ended the run or its cleanup. It is reported after the summary of the completed schedules. */
  readonly failure?: unknown;
}

/**
 * Runs the verification and prints findings as they arrive. Everything that it started is gone when it settles, or at
 * the latest when this process exits.
 */
async function runVerification(
  flags: VerifyFlags,
  budget: number,
  lastFailures: LastFailures,
  outputs: VerifyOutputs,
  stderrView: ReportView,
): Promise<CommandResult> {
  const { service, replay, shard, part } = stderrView.subject;
  const postgres = flags.postgres ?? localServer;
  const signal = interruptSignal();
  const limit = new TimeLimit(budget, signal);
  const progress = new VerifyProgress(stderrView);
  const listener = new RunListener(outputs, progress, signal, flags.list === true);
  let databases: Databases | null = null;
  let closing: Promise<unknown> | null = null;
  /** Closes the databases once. Resolves to the error, if there is one. */
  const close = () => (closing ??= Promise.resolve(databases?.close()).catch((error: unknown) => error));
  let run: Omit<CommandResult, 'plan'>;
  try {
    if (service.postgres.connects !== 'never')
      databases = await withStartupStatus(postgres, openServiceDatabases(postgres, limit.signal));
    limit.signal.throwIfAborted();
    onInterrupt(async () => void (await close()));
    // Closing interrupts every wait for the server, and saves each schedule from dropping its own database.
    limit.signal.addEventListener('abort', close);
    const verifying = verifyService(service, databases, {
      ...{ replay, shard, isQuick: part === 'quick', onlyLists: flags.list === true },
      ...(part === 'failed' && { picks: (schedule: Schedule) => lastFailures.shouldRun(schedule) }),
      ...(flags.fresh && { reuse: false }),
      ...{ budget: limit.remaining, signal, workers: flags.workers ?? null, kafka: flags.kafka ?? null },
      ...listener.callbacks,
    });
    const verification = await limit.awaitWork(verifying, shutdownMilliseconds);
    if (!verification) limit.signal.throwIfAborted();
    run = { ending: { ...listener.partialResult(null), ...verification } };
  } catch (error) {
    if (signal.aborted) run = { ending: listener.partialResult('interrupt') };
    else if (error instanceof CannotVerify) run = { ending: listener.partialResult(error) };
    else if (limit.signal.aborted) run = { ending: listener.partialResult(null) };
    else run = { ending: listener.partialResult('interrupt'), failure: error };
  }
  listener.isOver = true;
  progress.showCleanup();
  // The process reaper deletes a temporary server's files even after we exit, so there is no need to wait beyond the
  // budget.
  const canSkipCleanup = postgres === localServer && !signal.aborted;
  const cleanupError = await (canSkipCleanup
    ? limit.awaitWork(close(), shutdownMilliseconds)
    : awaitWithin(close(), dropMilliseconds));
  limit.cancel();
  progress.end();
  reportRewrites(databases?.rewrites.all ?? [], stderrView);
  return { ...run, plan: listener.plan, failure: run.failure ?? cleanupError };
}
