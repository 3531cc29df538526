import { awaitWithin, TimeLimit } from '../../common/api/time-limit.ts';
import { localServer } from '../../servers/local-postgres/option.ts';
import type { Rewrite } from '../../servers/wire/postgres-proxy/rewrites.ts';
import type { Databases } from '../database/databases.ts';
import { openServiceDatabases } from '../database/service-databases.ts';
import type { PipelineOptions } from '../model/result.ts';
import type { Schedule } from '../model/schedule.ts';
import { CannotVerify } from '../model/setup-error.ts';
import type { ReportedVerification } from '../report/verdict.ts';
import type { ReportSubject } from '../report/view.ts';
import { verify } from '../verify.ts';
import { RunListener, type VerificationObserver } from './run-listener.ts';
import type { VerifySettings } from './settings.ts';

/**
 * How long a process that is about to exit waits for the schedules to stop. A hung server could block them forever, and
 * exiting kills their processes anyway.
 */
const shutdownMilliseconds = 2500;
/** How long to wait for each step of a full cleanup. The next run drops any databases that remain on the user's server. */
const cleanupMilliseconds = 120_000;

export interface RunControl extends Pick<PipelineOptions, 'budget' | 'signal' | 'scheduleFilter'> {
  /** Set if the process exits after the run, so that slow cleanup can be left to the process reaper. */
  readonly exitsAfterwards?: boolean;
  /** Receives the cleanup to attempt if the process has to exit during the run. */
  readonly onForcedExit?: (cleanUp: () => Promise<void>) => void;
}

export interface VerificationRun {
  readonly verification: ReportedVerification;
  /** All planned schedules, including those that were not requested. */
  readonly plan: readonly Schedule[];
  readonly rewrites: readonly Rewrite[];
  /** The error that ended the run or its cleanup. It is reported after the summary of the completed schedules. */
  readonly failure?: unknown;
}

/**
 * Opens the databases, runs the verification within its budget, and cleans up. It never rejects, and the secrets in its
 * result are not masked yet.
 */
export async function runVerification(
  { service, replay, shard, part }: ReportSubject,
  settings: VerifySettings,
  { budget, signal, scheduleFilter, exitsAfterwards = false, onForcedExit }: RunControl,
  observer: VerificationObserver,
): Promise<VerificationRun> {
  const postgres = settings.postgres ?? localServer;
  const limit = new TimeLimit(budget, signal);
  const listener = new RunListener(observer, signal, settings.list === true, replay);
  let databases: Databases | null = null;
  let pendingClose: Promise<unknown> | null = null;
  /** Closes the databases once. Resolves to the error, if there is one. */
  const close = () => {
    pendingClose ??= Promise.resolve(databases?.close()).catch((error: unknown) => error);
    return pendingClose;
  };
  let run: Omit<VerificationRun, 'plan' | 'rewrites'>;
  try {
    if (service.postgres.connects !== 'never') {
      const pendingDatabases = openServiceDatabases(postgres, limit.signal);
      databases = await (observer.whileStarting?.(pendingDatabases) ?? pendingDatabases);
    }
    limit.signal.throwIfAborted();
    onForcedExit?.(async () => {
      await close();
    });
    // Closing interrupts every wait for the server, and saves each schedule from dropping its own database.
    limit.signal.addEventListener('abort', close);
    const pendingVerification = verify(service, databases, {
      replay,
      shard,
      isQuick: part === 'quick',
      isListOnly: settings.list === true,
      stress: settings.stress,
      ...(scheduleFilter && { scheduleFilter }),
      ...(settings.fresh && { reuse: false }),
      budget: limit.remainingMilliseconds,
      signal,
      workers: settings.workers ?? null,
      kafka: settings.kafka ?? null,
      ...listener.callbacks,
    });
    const graceMilliseconds = exitsAfterwards ? shutdownMilliseconds : cleanupMilliseconds;
    const verification = await limit.awaitWork(pendingVerification, graceMilliseconds);
    if (!verification) limit.signal.throwIfAborted();
    run = { verification: { ...listener.partialResult(null), ...verification } };
  } catch (error) {
    if (signal.aborted) run = { verification: listener.partialResult('interrupt') };
    else if (error instanceof CannotVerify) run = { verification: listener.partialResult(error) };
    else if (limit.signal.aborted) run = { verification: listener.partialResult(null) };
    else run = { verification: listener.partialResult('interrupt'), failure: error };
  }
  listener.isOver = true;
  observer.onCleanup?.();
  // The process reaper deletes a temporary server's files even after we exit, so there is no need to wait beyond the
  // budget.
  const canSkipCleanup = exitsAfterwards && postgres === localServer && !signal.aborted;
  const cleanupError = await (canSkipCleanup
    ? limit.awaitWork(close(), shutdownMilliseconds)
    : awaitWithin(close(), cleanupMilliseconds));
  limit.cancel();
  return { ...run, plan: listener.plan, rewrites: databases?.rewrites.all ?? [], failure: run.failure ?? cleanupError };
}
