import { realClock } from './clock.js';
import { followLoad, limitsFor, reportProgress } from './concurrency.js';
import { DatabaseGroup } from './database/database-group.js';
import type { Databases } from './database/databases.js';
import type { SharedResources } from './harness/servers.js';
import { openLauncher } from './launch/launcher.js';
import { chosen, chosenRecoveries, isAsked, mostTellingFirst } from './plan/choice.js';
import { planOf } from './plan/plan.js';
import { recoveriesOf } from './plan/recoveries.js';
import { Plays } from './play/plays.js';
import { mayReuse, RunningCopies } from './play/running-copies.js';
import { learnReference, type Reference } from './reference.js';
import type { CleanRun, Played, Refused, Verification, VerifyOptions } from './result.js';
import type { Schedule } from './schedule.js';
import { ScheduleRunner, unplayed } from './schedule-runner.js';
import { schedulesSharePort } from './service-file/fixed-ports.js';
import type { Service } from './service-file/service.js';
import { Turns } from './turns.js';

const outOfTime = new Error('the time budget ran out');
const finished = new Error('the verification finished');
const mostRefusals = 20;

/** The results of a verification so far. */
interface Run {
  clean: CleanRun | null;
  /** The schedules that the user requested. */
  schedules: readonly Schedule[];
  readonly played: Map<string, Played>;
  copies: RunningCopies | null;
}

/**
 * Records a fault-free baseline, then runs each planned schedule and any recovery schedules that they lead to.
 * @throws CannotVerify, UnknownSchedule
 */
export async function verify(
  service: Service,
  databases: Databases | null,
  options: VerifyOptions,
): Promise<Verification> {
  const ended = new AbortController();
  const signal = AbortSignal.any([options.signal, ended.signal]);
  const budget = setTimeout(() => ended.abort(outOfTime), Math.min(options.budget, 2 ** 31 - 1));
  const launcher = await openLauncher();
  const run: Run = { clean: null, schedules: [], played: new Map(), copies: null };
  const refused = new Map<string, Refused>();
  const onRefused = (each: Refused) => {
    // The details of a malformed request may vary between retries.
    const key = 'detail' in each.refusal ? each.refusal.reason : JSON.stringify(each.refusal);
    // A server that is shutting down rejects everything.
    if (refused.size < mostRefusals && !signal.aborted) refused.set(`${each.server} ${key}`, each);
  };
  let reference: Reference | null = null;
  try {
    options.onProgress({ phase: 'setup' });
    const postgres = databases && { databases, template: await DatabaseGroup.templatesOf(service, databases) };
    const resources: SharedResources = {
      service,
      launcher,
      postgres,
      realKafka: options.kafka,
      signal,
      onRefused,
      clock: options.clock ?? realClock,
    };
    reference = await learnReference(resources, runsSideBySide(service, options), options.onProgress);
    await playPlan(planOf(service, reference), reference, run, options, (reason) => ended.abort(reason));
    signal.throwIfAborted();
  } catch (error) {
    options.signal.throwIfAborted();
    const reason = ended.signal.aborted ? ended.signal.reason : error;
    if (reason !== outOfTime && reason !== finished) throw reason;
  } finally {
    clearTimeout(budget);
    const judge = reference?.judge;
    options.onCompared({
      setAside: judge?.setAside() ?? [],
      unusedEntries: judge?.roles.unusedEntries() ?? [],
      refused: [...refused.values()],
      reuses: run.copies?.reuses ?? 0,
    });
    await launcher.close();
  }
  const cutShort = (schedule: Schedule): Played => {
    const each = unplayed(schedule, { kind: 'out-of-time' });
    options.onPlayed(each);
    return each;
  };
  return { clean: run.clean, played: run.schedules.map((each) => run.played.get(each.id) ?? cutShort(each)) };
}

/** Runs the selected schedules. `end` must abort `resources.signal`. Nothing is still running when this settles. */
async function playPlan(
  plan: ReturnType<typeof planOf>,
  reference: Reference,
  run: Run,
  options: VerifyOptions,
  end: (reason: unknown) => void,
): Promise<void> {
  const { service, signal } = reference.resources;
  const telling = mostTellingFirst(plan.schedules, plan.clean, service);
  const first = chosen(plan.schedules, telling, options);
  const asked = first.filter((each) => isAsked(each, options));
  [run.clean, run.schedules] = [plan.clean, options.onlyLists ? [] : asked];
  options.onCleanRun(plan.clean, asked, plan.schedules);
  if (options.onlyLists) return;
  const reuses = mayReuse(reference, options.reuse);
  const isParallel = runsSideBySide(service, options);
  const turns = new Turns(
    isParallel ? limitsFor(reference, options.workers, reuses) : { live: 1, working: 1, starting: 1 },
  );
  run.copies = new RunningCopies(reference, reuses);
  const onPlayed = (each: Played) => {
    run.played.set(each.schedule.id, each);
    if (isAsked(each.schedule, options)) options.onPlayed(each);
  };
  const onSuspected = (each: Played) => isAsked(each.schedule, options) && options.onSuspected(each);
  const runner = new ScheduleRunner(new Plays(reference, turns, run.copies), { onPlayed, onSuspected, fail: end });
  // Report immediately, because the caller may not wait for the cleanup to finish.
  signal.addEventListener('abort', () => runner.unconfirmed.forEach(onPlayed));
  const recoveries = () => {
    if (signal.aborted) return [];
    const played = first.flatMap(({ id }) => run.played.get(id) ?? []);
    const isNamed = options.replay?.some((name) => name.includes('+')) ?? false;
    const found = chosenRecoveries(recoveriesOf(played, plan.clean, reference, isNamed), plan.schedules, options);
    run.schedules = [...run.schedules, ...found];
    if (found.length > 0) options.onFollowUps(found);
    return found;
  };
  const counts = (): [number, number] => [
    run.schedules.filter(({ id }) => run.played.has(id)).length,
    run.schedules.length,
  ];
  const timers = [reportProgress(runner, counts, options.onProgress), ...(options.workers ? [] : [followLoad(turns)])];
  await runner.run(
    telling.filter((each) => first.includes(each)),
    recoveries,
  );
  for (const timer of timers) clearInterval(timer);
  end(finished);
  await runner.plays.end();
}

/** Schedules cannot run in parallel if they would share a fixed port or the topics of a real cluster. */
function runsSideBySide(service: Service, options: VerifyOptions): boolean {
  return service.parallel && !schedulesSharePort(service) && options.kafka === null && options.workers !== 1;
}
