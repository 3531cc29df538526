import { UsageError } from '../../../app/errors.js';
import { loadServiceOrFail } from '../../../app/load-service.js';
import { present } from '../../../base/assert.js';
import { type Ending, statusOf } from '../../../report/verify/verdict.js';
import { View, verifyWordings } from '../../../report/verify/view.js';
import { shellWord } from '../../../text/visible.js';
import { findDangers } from '../../../verify/launch/dangers.js';
import { CannotVerify, type Compared, nothingCompared, type Played } from '../../../verify/result.js';
import { verify as verifyService } from '../../../verify/verify.js';
import { localServer } from '../../engine.js';
import { exitCodeByStatus } from '../../exit-codes.js';
import { interruptSignal, onInterrupt, withoutSignalHandlers } from '../../interrupt.js';
import { openServiceDatabases } from '../../local-postgres/service-databases.js';
import { writeStderr } from '../../stderr.js';
import { PromptCancelled } from '../../terminal/prompt-cancelled.js';
import { diagnosticLayoutOf, displayOf, languageOf } from '../../terminal/terminal.js';
import { confirmDangers } from './confirm-dangers.js';
import { ProgressDisplay } from './progress-display.js';
import { invocationOf, subjectOf, verifyCommand } from './subject.js';
import { explainVerifyError } from './verify-errors.js';
import type { VerifyFlags } from './verify-flags.js';
import { openVerifyOutputs, type VerifyOutputs } from './verify-outputs.js';

/** `args` is a service file or a command, and by mistake the words of a command. Returns the exit code. */
export async function verify(args: readonly string[], flags: VerifyFlags): Promise<number> {
  const lang = languageOf(flags.lang, process.stdout, process.env);
  const words = verifyWordings[lang];
  if (process.platform === 'win32') throw new UsageError(words.needsUnix);
  if (args.length > 1)
    throw new UsageError(words.unquoted(verifyCommand(invocationOf(args.map(shellWord).join(' '), flags), flags)));
  if (flags.format === 'html' && flags.replay === undefined) throw new UsageError(words.htmlNeedsReplay);
  const given = invocationOf(present(args[0], 'service'), flags);
  const messages = { layout: diagnosticLayoutOf(process.stderr, process.env), onWarnings: writeStderr };
  const service = await withoutSignalHandlers(() =>
    loadServiceOrFail({ ...given, patience: flags.patience, isolate: flags.isolate }, messages),
  );
  const subject = subjectOf(service, given, flags);
  const onStderr = new View(subject, lang, { ...displayOf(process.stderr, process.env, false), color: 0 });
  const outputs = openVerifyOutputs(subject, flags, lang);
  try {
    if (!flags.yes) await confirmDangers(await findDangers(service), onStderr);
    outputs.print((report) => report.begin());
    const ending = await playAll(flags, outputs, onStderr);
    await outputs.finish(ending);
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

/** Prints the findings as they come. When it settles, all that it has started is gone. */
async function playAll(flags: VerifyFlags, outputs: VerifyOutputs, onStderr: View): Promise<Ending> {
  const { service, replay, shard, budget } = onStderr.subject;
  const databases =
    service.postgres.connects === 'never' ? null : await openServiceDatabases(flags.postgres ?? localServer);
  if (databases) onInterrupt(() => databases.close());
  const signal = interruptSignal();
  const progress = new ProgressDisplay(onStderr);
  const played = new Map<string, Played>();
  let plan: Pick<Ending, 'clean' | 'schedules'> = { clean: null, schedules: [] };
  let compared: Compared = nothingCompared;
  try {
    const verification = await verifyService(service, databases, {
      ...{ replay, shard, budget, signal, workers: flags.workers ?? null, kafka: flags.kafka ?? null },
      onProgress: (each) => (signal.aborted ? progress.cleansUp() : progress.update(each)),
      onCleanRun(clean, schedules) {
        plan = { clean, schedules };
        progress.clear();
        outputs.print((report) => report.cleanRun(clean, schedules));
      },
      onCompared(each) {
        compared = each;
      },
      onPlayed(each) {
        played.set(each.schedule.id, each);
        progress.clear();
        outputs.print((report) => report.played(each, present(plan.clean, 'clean run')));
      },
    });
    return { ...plan, ...compared, ...verification, stoppedBy: null };
  } catch (error) {
    const stoppedBy = signal.aborted ? 'interrupt' : error;
    if (stoppedBy !== 'interrupt' && !(stoppedBy instanceof CannotVerify)) throw error;
    return { ...plan, ...compared, played: plan.schedules.flatMap(({ id }) => played.get(id) ?? []), stoppedBy };
  } finally {
    progress.cleansUp();
    await Promise.resolve(databases?.close()).finally(() => progress.end());
  }
}
