import { UsageError } from '../../../app/errors.js';
import { loadServiceOrFail } from '../../../app/load-service.js';
import { present } from '../../../common/base/assert.js';
import { shellWord } from '../../../common/text/visible.js';
import { type Ending, statusOf } from '../../../output/report/verify/verdict.js';
import { View, verifyWordings } from '../../../output/report/verify/view.js';
import type { Databases } from '../../../verify/database/databases.js';
import { CannotVerify } from '../../../verify/result.js';
import { type Schedule, scheduleKinds } from '../../../verify/schedule.js';
import { verify as verifyService } from '../../../verify/verify.js';
import { exitCodeByStatus } from '../../exit-codes.js';
import { interruptSignal, onInterrupt, ownsProcess, withoutSignalHandlers } from '../../interrupt.js';
import { openServiceDatabases } from '../../local-postgres/service-databases.js';
import { localServer } from '../../shared-options.js';
import { writeStderr } from '../../stderr.js';
import { PromptCancelled } from '../../terminal/prompt-cancelled.js';
import { diagnosticLayoutOf, displayOf, languageOf } from '../../terminal/terminal.js';
import { guardRealData } from './confirm-dangers.js';
import { LastFailures } from './last-failures.js';
import { RunListener } from './run-listener.js';
import { invocationOf, subjectOf, verifyCommand } from './subject.js';
import { tellRewrites } from './tell-rewrites.js';
import { TimeLimit, within } from './time-limit.js';
import { explainVerifyError } from './verify-errors.js';
import type { VerifyFlags } from './verify-flags.js';
import { openVerifyOutputs, type VerifyOutputs } from './verify-outputs.js';
import { VerifyProgress } from './verify-progress.js';

/** Whether an argument is a schedule id or kind, such as `3c`, `race-1`, `3d+1a` or `race`. */
const isId = (word: string) =>
  new RegExp(`^(?:\\d+[a-d]|(?:${scheduleKinds.join('|')})(?:-\\w+)?)(?:\\+\\d+[a-z])?,?$`).test(word);

/**
 * Runs `verify` and returns the exit code. `all` has the positional arguments: the service file or command, additional
 * `--replay` ids, and possibly the words of a command that the user forgot to quote.
 */
export async function verify(all: readonly string[], typed: VerifyFlags): Promise<number> {
  const ids = typed.replay && !all.every(isId) ? all.filter(isId) : [];
  const args = all.filter((each) => !ids.includes(each));
  const flags = typed.replay ? { ...typed, replay: [...typed.replay, ...ids.map((id) => id.replace(',', ''))] } : typed;
  const lang = languageOf(flags.lang, process.stdout, process.env);
  const words = verifyWordings[lang];
  if (process.platform === 'win32') throw new UsageError(words.needsUnix);
  if (args.length > 1)
    throw new UsageError(words.unquoted(verifyCommand(invocationOf(args.map(shellWord).join(' '), flags), flags)));
  const given = invocationOf(present(args[0], 'service'), flags);
  const messages = { layout: diagnosticLayoutOf(process.stderr, process.env), onWarnings: writeStderr };
  const service = await withoutSignalHandlers(() =>
    loadServiceOrFail({ ...given, patience: flags.recoveryTimeout, isolate: flags.isolate }, messages),
  );
  const last = new LastFailures(subjectOf(service, given, flags), process.env);
  const subject = subjectOf(service, given, { ...flags, failed: flags.failed === true && !last.isEmpty });
  const onStderr = new View(subject, lang, { ...displayOf(process.stderr, process.env, false), color: 0 });
  const outputs = openVerifyOutputs(subject, flags, lang);
  try {
    // Startup, which can take many seconds on a busy machine, counts toward the budget. Waiting for the user's answer
    // does not.
    const budget = Math.max(0, subject.budget - (ownsProcess() ? performance.now() : 0));
    await guardRealData(onStderr, flags.yes === true);
    if (flags.failed && last.isEmpty) writeStderr(`${onStderr.prose(words.noFailures, 0).join('\n')}\n`);
    outputs.print((report) => report.begin());
    const { ending, plan, failure } = await playAll(flags, budget, last, outputs, onStderr);
    if (flags.list && ending.clean && !failure) return await outputs.finish(null).then(() => exitCodeByStatus.passed);
    last.remember(ending, plan);
    if (!failure || ending.clean) await outputs.finish(ending);
    if (failure) throw failure;
    return ending.stoppedBy === 'interrupt'
      ? (interruptSignal().reason as number)
      : exitCodeByStatus[statusOf(ending, subject)];
  } catch (error) {
    if (error instanceof PromptCancelled) return error.exitCode;
    throw explainVerifyError(error, onStderr);
  } finally {
    outputs.abandon();
  }
}

/**
 * How long to wait for the schedules to stop. A hung server could block them forever, and exiting kills their processes
 * anyway.
 */
const windDownMilliseconds = 2500;
/** How long to wait for the databases to be dropped. The next run drops any that remain on the user's server. */
const dropMilliseconds = 120_000;

interface Run {
  readonly ending: Ending;
  /** All planned schedules, including those that were not requested. */
  readonly plan: readonly Schedule[];
  /** The error that ended the run or its cleanup. It is reported after the summary of the completed schedules. */
  readonly failure?: unknown;
}

/**
 * Runs the verification and prints findings as they arrive. Everything that it started is gone when it settles, or at
 * the latest when this process exits.
 */
async function playAll(
  flags: VerifyFlags,
  budget: number,
  last: LastFailures,
  outputs: VerifyOutputs,
  onStderr: View,
): Promise<Run> {
  const { service, replay, shard, part } = onStderr.subject;
  const postgres = flags.postgres ?? localServer;
  const signal = interruptSignal();
  const limit = new TimeLimit(budget, signal);
  const progress = new VerifyProgress(onStderr);
  const seen = new RunListener(outputs, progress, signal, flags.list === true);
  let databases: Databases | null = null;
  let closing: Promise<unknown> | null = null;
  /** Closes the databases once. Resolves to the error, if there is one. */
  const close = () => (closing ??= Promise.resolve(databases?.close()).catch((error: unknown) => error));
  let run: Omit<Run, 'plan'>;
  try {
    if (service.postgres.connects !== 'never') databases = await openServiceDatabases(postgres, limit.signal);
    limit.signal.throwIfAborted();
    onInterrupt(async () => void (await close()));
    // Closing interrupts every wait for the server, and saves each schedule from dropping its own database.
    limit.signal.addEventListener('abort', close);
    const verifying = verifyService(service, databases, {
      ...{ replay, shard, isQuick: part === 'quick', onlyLists: flags.list === true },
      ...(part === 'failed' && { picks: (schedule: Schedule) => last.picks(schedule) }),
      ...(flags.fresh && { reuse: false }),
      ...{ budget: limit.left, signal, workers: flags.workers ?? null, kafka: flags.kafka ?? null },
      ...seen.callbacks,
    });
    const verification = await limit.awaitWork(verifying, windDownMilliseconds);
    if (!verification) limit.signal.throwIfAborted();
    run = { ending: { ...seen.soFar(null), ...verification } };
  } catch (error) {
    if (signal.aborted) run = { ending: seen.soFar('interrupt') };
    else if (error instanceof CannotVerify) run = { ending: seen.soFar(error) };
    else if (limit.signal.aborted) run = { ending: seen.soFar(null) };
    else run = { ending: seen.soFar('interrupt'), failure: error };
  }
  seen.isOver = true;
  progress.cleansUp();
  // The process reaper deletes a temporary server's files even after we exit, so there is no need to wait beyond the
  // budget.
  const mayLeave = postgres === localServer && !signal.aborted;
  const leftBehind = await (mayLeave
    ? limit.awaitWork(close(), windDownMilliseconds)
    : within(close(), dropMilliseconds));
  limit.cancel();
  progress.end();
  tellRewrites(databases?.rewrites.all ?? [], onStderr);
  return { ...run, plan: seen.plan, failure: run.failure ?? leftBehind };
}
