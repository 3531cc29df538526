import { assertDefined } from '../../common/base/assert.ts';
import { UsageError } from '../../common/model/errors.ts';
import { quoteForPosix } from '../../common/text/visible.ts';
import { localServer } from '../../servers/local-postgres/option.ts';
import { exitCodeByStatus } from '../../terminal/exit-codes.ts';
import { PromptCancelled } from '../../terminal/interactive/prompt-cancelled.ts';
import { interruptSignal, onInterrupt, ownsProcess, withoutSignalHandlers } from '../../terminal/interrupt.ts';
import { withStartupStatus } from '../../terminal/startup-status.ts';
import { writeStderr } from '../../terminal/stderr.ts';
import { detectDiagnosticLayout, detectDisplay, resolveLanguage } from '../../terminal/terminal.ts';
import { decideIsolation, guardRealData } from '../api/data-guard.ts';
import { loadServiceOrFail } from '../api/load-service.ts';
import { renderRewrites } from '../api/render-rewrites.ts';
import { type RunControl, runVerification, type VerificationRun } from '../api/run-verification.ts';
import { createReportSubject, toInvocation, verifyCommand } from '../api/subject.ts';
import { explainVerifyError } from '../api/verify-errors.ts';
import { safetyWordings } from '../messages/safety-wordings.ts';
import { scheduleKinds } from '../model/schedule.ts';
import { verificationStatus } from '../report/verdict.ts';
import { ReportView, verifyWordings } from '../report/view.ts';
import { confirmDataRisks } from './confirm-data-risks.ts';
import { LastFailures } from './last-failures.ts';
import type { VerifyFlags } from './verify-flags.ts';
import { openVerifyOutputs, type VerifyOutputs } from './verify-outputs.ts';
import { VerifyProgress } from './verify-progress.ts';

/** `3c`, `race` or `race-1`. */
const plannedId = `\\d+[a-d]|(?:${scheduleKinds.join('|')})(?:-\\w+)?`;
/** The `+1a` of `3d+1a`. */
const recoverySuffix = '\\+\\d+[a-z]';
const scheduleIdPattern = new RegExp(`^(?:${plannedId})(?:${recoverySuffix})?,?$`);

/** Whether an argument is a schedule id or kind. A comma may follow it. */
const isScheduleId = (word: string) => scheduleIdPattern.test(word);

/**
 * Runs `verify` and returns the exit code. `operands` has the service file or command, additional
 * `--replay` ids, and possibly the words of a command that the user forgot to quote.
 */
export async function verify(operands: readonly string[], givenFlags: VerifyFlags): Promise<number> {
  const extraReplayIds = givenFlags.replay && !operands.every(isScheduleId) ? operands.filter(isScheduleId) : [];
  const args = operands.filter((operand) => !extraReplayIds.includes(operand));
  const flags = givenFlags.replay
    ? { ...givenFlags, replay: [...givenFlags.replay, ...extraReplayIds.map((id) => id.replace(',', ''))] }
    : givenFlags;
  const lang = resolveLanguage(flags.lang, process.stdout, process.env);
  const words = verifyWordings[lang];
  if (process.platform === 'win32') throw new UsageError(words.needsUnix);
  if (args.length > 1) {
    const intendedInvocation = toInvocation(args.map(quoteForPosix).join(' '), flags);
    throw new UsageError(words.unquoted(verifyCommand(intendedInvocation, flags)));
  }
  const invocation = toInvocation(assertDefined(args[0], 'service'), flags);
  const messages = { layout: detectDiagnosticLayout(process.stderr, process.env), onWarnings: writeStderr };
  const { recoveryTimeout, isolate, keepWrites } = flags;
  const loaded = await withoutSignalHandlers(() =>
    loadServiceOrFail({ ...invocation, recoveryTimeout, isolate, keepWrites }, messages),
  );
  if (flags.isolate === false && loaded.isolate) throw new UsageError(safetyWordings[lang].isolation.requiredByFile);
  const { service, whyNotIsolated } = await decideIsolation(loaded, lang);
  const lastFailures = new LastFailures(createReportSubject(service, invocation, flags), process.env);
  const reportSubject = createReportSubject(
    service,
    invocation,
    {
      ...flags,
      failed: flags.failed === true && !lastFailures.isEmpty,
    },
    whyNotIsolated,
  );
  const stderrView = new ReportView(reportSubject, lang, {
    ...detectDisplay(process.stderr, process.env, false),
    color: 0,
  });
  const outputs = openVerifyOutputs(reportSubject, flags, lang);
  try {
    // Startup, which can take many seconds on a busy machine, counts toward the budget. Waiting for the user's answer
    // does not.
    const startupMilliseconds = ownsProcess() ? performance.now() : 0;
    const budget = Math.max(0, reportSubject.budget - startupMilliseconds);
    writeStderr(await guardRealData(stderrView, flags.yes === true, confirmDataRisks));
    if (flags.failed && lastFailures.isEmpty) writeStderr(`${stderrView.prose(words.noFailures, 0).join('\n')}\n`);
    outputs.print((report) => report.begin());
    const { verification, plan, failure } = await runAndPrint(flags, budget, lastFailures, outputs, stderrView);
    if (flags.list && verification.baselineSummary && !failure) {
      await outputs.finish(null);
      return exitCodeByStatus.passed;
    }
    lastFailures.remember(verification, plan);
    if (!failure || verification.baselineSummary) await outputs.finish(verification);
    if (failure) throw failure;
    return verification.stoppedBy === 'interrupt'
      ? (interruptSignal().reason as number)
      : exitCodeByStatus[verificationStatus(verification, reportSubject)];
  } catch (error) {
    if (error instanceof PromptCancelled) return error.exitCode;
    throw explainVerifyError(error, stderrView);
  } finally {
    outputs.abandon();
  }
}

/** Runs the verification until Ctrl-C, and prints its progress and findings as they arrive. */
async function runAndPrint(
  flags: VerifyFlags,
  budget: number,
  lastFailures: LastFailures,
  outputs: VerifyOutputs,
  stderrView: ReportView,
): Promise<VerificationRun> {
  const progress = new VerifyProgress(stderrView);
  const control: RunControl = {
    budget,
    signal: interruptSignal(),
    onForcedExit: onInterrupt,
    exitsAfterwards: true,
    ...(stderrView.subject.part === 'failed' && { scheduleFilter: (schedule) => lastFailures.shouldRun(schedule) }),
  };
  const run = await runVerification(stderrView.subject, flags, control, {
    onSection(render) {
      progress.clear();
      outputs.print(render);
    },
    onProgress: (update) => progress.update(update),
    onCleanup: () => progress.showCleanup(),
    whileStarting: (starting) => withStartupStatus(flags.postgres ?? localServer, starting),
  });
  progress.end();
  writeStderr(renderRewrites(run.rewrites, stderrView));
  return run;
}
