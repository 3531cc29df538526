import { availableParallelism, freemem } from 'node:os';
import { performance } from 'node:perf_hooks';
import { schedulesSharePort } from '../service/fixed-ports.js';
import type { Service } from '../service/service.js';
import type { Ground } from './bed/servers.js';
import { realClock } from './clock.js';
import type { Databases } from './database/databases.js';
import { openLauncher } from './launch/launcher.js';
import { planOf } from './plan/plan.js';
import { parentOf, recoveriesOf } from './plan/recoveries.js';
import { learnReference, type Reference } from './reference.js';
import {
  type CleanRun,
  type Played,
  type Refused,
  UnknownSchedule,
  type Verification,
  type VerifyOptions,
} from './result.js';
import type { Schedule } from './schedule.js';
import { ScheduleRunner, unplayed } from './schedule-runner.js';
import { type TurnLimits, Turns } from './turns.js';

const outOfTime = new Error('the budget has ended');
const finished = new Error('the verification has ended');
/** What a process is taken to need. */
const processBytes = 400 * 1024 * 1024;
const mostLive = 32;
const mostRefusals = 20;
/** Of our own time, the share of work beyond which the services wait for us. */
const busyShare = 0.7;

/**
 * Plays the service without faults, and then once for each schedule of the plan, and of the recoveries that these show.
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
  const played = new Map<string, Played>();
  const refused = new Map<string, Refused>();
  const onRefused = (each: Refused) => {
    // The details of a broken request may change from retry to retry.
    const key = 'detail' in each.refusal ? each.refusal.reason : JSON.stringify(each.refusal);
    // A server that is being closed refuses everything.
    if (refused.size < mostRefusals && !signal.aborted) refused.set(`${each.server} ${key}`, each);
  };
  let [reference, clean, schedules]: [Reference | null, CleanRun | null, readonly Schedule[]] = [null, null, []];
  try {
    options.onProgress({ phase: 'setup' });
    const postgres = databases && { databases, template: await templateFor(service, databases) };
    const ground: Ground = {
      service,
      launcher,
      postgres,
      realKafka: options.kafka,
      signal,
      onRefused,
      clock: options.clock ?? realClock,
    };
    const isParallel = runsSideBySide(service, options);
    reference = await learnReference(ground, isParallel, options.onProgress);
    const plan = planOf(service, reference);
    const isAsked = ({ id }: Schedule) => options.replay?.includes(id) ?? true;
    const first = chosen(plan.schedules, options);
    [clean, schedules] = [plan.clean, first.filter(isAsked)];
    options.onCleanRun(clean, schedules);
    const turns = new Turns(isParallel ? limitsFor(ground, reference, options) : { live: 1, working: 1, starting: 1 });
    const onPlayed = (each: Played) => {
      played.set(each.schedule.id, each);
      if (isAsked(each.schedule)) options.onPlayed(each);
    };
    const runner = new ScheduleRunner(reference.ground, reference, turns, onPlayed, (error) => ended.abort(error));
    // At once, because the clean-up may take longer than the caller waits.
    signal.addEventListener('abort', () => runner.unconfirmed.forEach(onPlayed));
    const progress = watchProgress(runner, options, () => [
      schedules.filter(({ id }) => played.has(id)).length,
      schedules.length,
    ]);
    try {
      await runner.run(first);
      signal.throwIfAborted();
      const inOrder = first.flatMap(({ id }) => played.get(id) ?? []);
      const followUps = followUpsOf(inOrder, plan, reference, options);
      schedules = [...schedules, ...followUps];
      if (followUps.length > 0) options.onFollowUps(followUps);
      await runner.run(followUps);
    } finally {
      clearInterval(progress);
    }
    ended.abort(finished);
    await runner.end();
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
    });
    await launcher.close();
  }
  const cutShort = (schedule: Schedule): Played => {
    const each = unplayed(schedule, { kind: 'out-of-time' });
    options.onPlayed(each);
    return each;
  };
  const all = schedules.map((schedule) => played.get(schedule.id) ?? cutShort(schedule));
  return { clean, played: all };
}

/** The SQL files with which the setup begins run only once. */
async function templateFor({ setup }: Service, databases: Databases) {
  const template = await databases.create(null);
  for (const step of setup) {
    if (step.kind !== 'sql') break;
    await template.runFiles(step.files);
  }
  await template.endSessions();
  return template;
}

/** Two schedules cannot share a fixed port, or the topics of a real cluster. */
function runsSideBySide(service: Service, options: VerifyOptions): boolean {
  return service.parallel && !schedulesSharePort(service) && options.kafka === null && options.workers !== 1;
}

function limitsFor({ service, postgres }: Ground, { plays }: Reference, { workers }: VerifyOptions): TurnLimits {
  const cores = availableParallelism();
  // A pool may grow under faults, and a schedule may have two copies of the service.
  const sessions = 2 * Math.max(...plays.map((play) => play.sessions)) + 4;
  const byConnections = (postgres?.databases.maxConnections ?? Number.POSITIVE_INFINITY) / sessions;
  const byMemory = freemem() / (processBytes * service.processes.length);
  const live = Math.max(1, Math.floor(Math.min(workers ?? Math.min(mostLive, byMemory), byConnections)));
  return { live, working: workers ?? 6 * cores, starting: cores };
}

function chosen(schedules: readonly Schedule[], { replay, shard }: VerifyOptions): readonly Schedule[] {
  if (replay === null) return schedules.filter((_, at) => !shard || at % shard.count === shard.index - 1);
  // The change of a recovery is known only when its first fault has been played.
  const ids = replay.map(parentOf);
  if (ids.some((id) => !schedules.some((schedule) => schedule.id === id))) throw new UnknownSchedule(schedules);
  return schedules.filter(({ id }) => ids.includes(id));
}

/** @throws UnknownSchedule */
function followUpsOf(
  played: readonly Played[],
  plan: ReturnType<typeof planOf>,
  reference: Reference,
  { replay }: VerifyOptions,
) {
  const found = recoveriesOf(played, plan.clean, reference, replay !== null);
  const known = [...plan.schedules, ...found];
  if (replay?.some((id) => !known.some((each) => each.id === id))) throw new UnknownSchedule(known);
  return found.filter(({ id }) => replay?.includes(id) ?? true);
}

/** Also holds further schedules back while this process is busy. */
function watchProgress(runner: ScheduleRunner, options: VerifyOptions, counts: () => [done: number, total: number]) {
  const { waits, unconfirmed, ground, turns } = runner;
  let used = performance.eventLoopUtilization();
  return setInterval(() => {
    if (options.workers === null) turns.setBusy(performance.eventLoopUtilization(used).utilization > busyShare);
    used = performance.eventLoopUtilization();
    const [done, total] = counts();
    const left = Math.max(0, ...[...waits].map((end) => end() - ground.clock.now()));
    const waiting = {
      differing: unconfirmed.size,
      waiting: waits.size,
      secondsLeft: Math.max(1, Math.ceil(left / 1000)),
    };
    options.onProgress({ phase: 'schedules', done, total, ...waiting });
  }, 250);
}
