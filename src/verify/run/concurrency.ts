// How many schedules run at a time, and how long they will take.

import { availableParallelism, cpus, freemem } from 'node:os';
import { performance } from 'node:perf_hooks';
import type { Baseline } from '../baseline/baseline.js';
import { databaseCount } from '../model/database-names.js';
import type { Progress, VerifyOptions } from '../model/result.js';
import type { ConcurrencyLimits, RunQueue } from './run-queue.js';
import type { ScheduleRunner } from './schedule-runner.js';

/** The assumed memory use of one service process. */
const processBytes = 400 * 1024 * 1024;
const maxLiveRuns = 32;
/** The event loop utilization above which this process becomes the bottleneck for the services. */
const busyUtilization = 0.7;
/** The CPU utilization below which one more schedule may run. */
const idleUtilization = 0.6;
const sampleMilliseconds = 250;

/**
 * Derives the limits from CPU cores, free memory and database connections. With instance reuse, fewer schedules are
 * active at once, because each additional one costs a service startup.
 */
export function computeConcurrencyLimits(
  { resources, runs }: Baseline,
  workers: number | null,
  reuses: boolean,
): ConcurrencyLimits {
  const { service, postgres } = resources;
  const cores = availableParallelism();
  // A connection pool may grow under faults, and a schedule may run two instances of the service.
  const sessions = 2 * Math.max(...runs.map((play) => play.sessions)) + 4 * databaseCount(service);
  const byConnections = (postgres?.databases.maxConnections ?? Number.POSITIVE_INFINITY) / sessions;
  const byMemory = freemem() / (processBytes * (service.processes.length + service.helpers.length));
  const live = Math.max(1, Math.floor(Math.min(workers ?? Math.min(maxLiveRuns, byMemory), byConnections)));
  return { live, working: workers ?? (reuses ? 2 : 6) * cores, starting: cores };
}

/** Raises concurrency while the CPU is idle, and lowers it while this process is busy. */
export function adaptToLoad(queue: RunQueue): NodeJS.Timeout {
  const busyTime = () => cpus().reduce((sum, { times }) => sum + times.user + times.nice + times.sys, 0);
  let last = { own: performance.eventLoopUtilization(), busy: busyTime(), at: performance.now() };
  let share = 1;
  return setInterval(() => {
    const now = { own: performance.eventLoopUtilization(), busy: busyTime(), at: performance.now() };
    // If the OS reports no CPU times, assume full load.
    const recentCpuShare = now.busy === 0 ? 1 : (now.busy - last.busy) / (now.at - last.at) / availableParallelism();
    share += (recentCpuShare - share) / 4;
    queue.setSpareCapacity(share < idleUtilization);
    queue.setBusy(performance.eventLoopUtilization(last.own).utilization > busyUtilization);
    last = now;
  }, sampleMilliseconds);
}

export function reportProgress(
  { executor, unconfirmed }: ScheduleRunner,
  counts: () => [done: number, total: number],
  onProgress: VerifyOptions['onProgress'],
): NodeJS.Timeout {
  const { baseline, queue, waits } = executor;
  const { clock } = baseline.resources;
  const startedAt = clock.now();
  let end = startedAt + estimateInitialDuration(baseline, queue.limits, counts()[1]);
  return setInterval(() => {
    const [[done, total], now] = [counts(), clock.now()];
    const longestWait = Math.max(0, ...[...waits].map((each) => each() - now));
    const estimatedDone = Math.min(total, done + unconfirmed.size + queue.working / 2);
    if (done > 0) end += (startedAt + ((now - startedAt) * total) / estimatedDone - end) / 20;
    const left = Math.max(end - now, longestWait);
    const progress: Progress = {
      ...{ phase: 'schedules', done, total, left, longestWait },
      ...{ differing: unconfirmed.size, waiting: waits.size },
    };
    onProgress(progress);
  }, sampleMilliseconds);
}

/**
 * Estimates the total time before any schedule has finished. Each is assumed to take one startup, the baseline's
 * processing time and a few quiet periods.
 */
function estimateInitialDuration(
  { runs: [firstRun], quietTime }: Baseline,
  { live, working, starting }: ConcurrencyLimits,
  total: number,
): number {
  const work = firstRun.checkpoints.slice(1).reduce((sum, { milliseconds }) => sum + milliseconds, 4 * quietTime);
  const start = firstRun.startMilliseconds;
  return start + work + total * Math.max((start + work) / Math.min(live, working), start / starting / 2);
}
