// How many schedules run at a time, and how long they will take.

import { availableParallelism, cpus, freemem } from 'node:os';
import { performance } from 'node:perf_hooks';
import { databaseCount } from './database-names.js';
import type { Reference } from './reference.js';
import type { Progress, VerifyOptions } from './result.js';
import type { ScheduleRunner } from './schedule-runner.js';
import type { TurnLimits, Turns } from './turns.js';

/** What a process is taken to need. */
const processBytes = 400 * 1024 * 1024;
const mostLive = 32;
/** Of our own time, the share of work beyond which the services wait for us. */
const busyShare = 0.7;
/** Below this share of the processor, there is room for a further schedule. */
const spareShare = 0.6;
const lookMilliseconds = 250;

/** Each schedule that works beside the others costs a start, unless a copy that runs already is free. */
export function limitsFor({ resources, plays }: Reference, workers: number | null, reuses: boolean): TurnLimits {
  const { service, postgres } = resources;
  const cores = availableParallelism();
  // A pool may grow under faults, and a schedule may have two copies of the service.
  const sessions = 2 * Math.max(...plays.map((play) => play.sessions)) + 4 * databaseCount(service);
  const byConnections = (postgres?.databases.maxConnections ?? Number.POSITIVE_INFINITY) / sessions;
  const byMemory = freemem() / (processBytes * (service.processes.length + service.helpers.length));
  const live = Math.max(1, Math.floor(Math.min(workers ?? Math.min(mostLive, byMemory), byConnections)));
  return { live, working: workers ?? (reuses ? 2 : 6) * cores, starting: cores };
}

/** Lets more schedules work while the processor is idle, and fewer while this process is busy. */
export function followLoad(turns: Turns): NodeJS.Timeout {
  const busyTime = () => cpus().reduce((sum, { times }) => sum + times.user + times.nice + times.sys, 0);
  let last = { own: performance.eventLoopUtilization(), busy: busyTime(), at: performance.now() };
  let share = 1;
  return setInterval(() => {
    const now = { own: performance.eventLoopUtilization(), busy: busyTime(), at: performance.now() };
    // A system that tells no times counts as full.
    const lately = now.busy === 0 ? 1 : (now.busy - last.busy) / (now.at - last.at) / availableParallelism();
    share += (lately - share) / 4;
    turns.setSpare(share < spareShare);
    turns.setBusy(performance.eventLoopUtilization(last.own).utilization > busyShare);
    last = now;
  }, lookMilliseconds);
}

export function reportProgress(
  { plays, unconfirmed }: ScheduleRunner,
  counts: () => [done: number, total: number],
  onProgress: VerifyOptions['onProgress'],
): NodeJS.Timeout {
  const { reference, turns, waits } = plays;
  const { clock } = reference.resources;
  const begun = clock.now();
  let end = begun + firstGuess(reference, turns.limits, counts()[1]);
  return setInterval(() => {
    const [[done, total], now] = [counts(), clock.now()];
    const longestWait = Math.max(0, ...[...waits].map((each) => each() - now));
    const through = Math.min(total, done + unconfirmed.size + turns.working / 2);
    if (done > 0) end += (begun + ((now - begun) * total) / through - end) / 20;
    const left = Math.max(end - now, longestWait);
    const progress: Progress = {
      ...{ phase: 'schedules', done, total, left, longestWait },
      ...{ differing: unconfirmed.size, waiting: waits.size },
    };
    onProgress(progress);
  }, lookMilliseconds);
}

/** Until a schedule has ended, each is taken for a start, the work of the clean run, and some silences. */
function firstGuess(
  { plays: [clean], quietTime }: Reference,
  { live, working, starting }: TurnLimits,
  total: number,
): number {
  const work = clean.checkpoints.slice(1).reduce((sum, { milliseconds }) => sum + milliseconds, 4 * quietTime);
  const start = clean.startMilliseconds;
  return start + work + total * Math.max((start + work) / Math.min(live, working), start / starting / 2);
}
