// How many schedules run at a time.

import { availableParallelism, cpus } from 'node:os';
import { performance } from 'node:perf_hooks';
import { readFreeBytes } from '../../common/platform/node/machine.ts';
import type { Baseline } from '../baseline/baseline.ts';
import { databaseCount } from '../model/database-names.ts';
import type { ConcurrencyLimits, RunQueue } from './run-queue.ts';

const mebibyte = 1024 * 1024;
/** The assumed memory use of a service process that cannot be measured. */
const processBytes = 400 * mebibyte;
/** The assumed private memory of a PostgreSQL backend. */
const backendBytes = 8 * mebibyte;
/** Leaves room for growth under faults, and for the schedules that start a second instance. */
const memoryMargin = 1.5;
/** Each run of a service with logical replication needs WAL senders and slots, which the server limits. */
const maxReplicatingRuns = 32;
/** The event loop utilization above which this process becomes the bottleneck for the services. */
const busyUtilization = 0.85;
/** The CPU utilization below which one more schedule may run. */
const idleUtilization = 0.8;
const sampleMilliseconds = 250;
/** The share of the latest sample in the moving average of the CPU utilization. */
const sampleWeight = 0.25;
const spareSessionsPerDatabase = 4;
const workingSchedulesPerCore = { withReuse: 2, withoutReuse: 6 };

/**
 * Derives the limits from CPU cores, free memory and database connections. With instance reuse, fewer schedules are
 * active at once, because each additional one costs a service startup.
 */
export function computeConcurrencyLimits(
  { resources, runs, subscriptions }: Baseline,
  workers: number | null,
  reusesInstances: boolean,
  { cores, freeBytes } = { cores: availableParallelism(), freeBytes: readFreeBytes() },
): ConcurrencyLimits {
  const { service, postgres } = resources;
  // A connection pool may grow under faults, and a schedule may run two instances of the service.
  const serviceSessions = 2 * Math.max(...runs.map((run) => run.sessions));
  const sessions = serviceSessions + spareSessionsPerDatabase * databaseCount(service);
  const limitByConnections = (postgres?.databases.maxConnections ?? Number.POSITIVE_INFINITY) / sessions;
  const measuredBytes = memoryMargin * Math.max(...runs.map((run) => run.residentBytes));
  const serviceBytes = measuredBytes || processBytes * (service.processes.length + service.helpers.length);
  const limitByMemory = freeBytes / (serviceBytes + backendBytes * sessions);
  const limitBySlots = subscriptions.slots.length > 0 ? maxReplicatingRuns : Number.POSITIVE_INFINITY;
  const wantedLive = workers ?? Math.min(limitBySlots, limitByMemory);
  const live = Math.max(1, Math.floor(Math.min(wantedLive, limitByConnections)));
  const workingPerCore = reusesInstances ? workingSchedulesPerCore.withReuse : workingSchedulesPerCore.withoutReuse;
  return { live, working: workers ?? workingPerCore * cores, starting: cores };
}

/** Raises concurrency while the CPU is idle, and lowers it while this process is busy or memory is short. */
export function adaptToLoad(queue: RunQueue): NodeJS.Timeout {
  const busyTime = () => cpus().reduce((sum, { times }) => sum + times.user + times.nice + times.sys, 0);
  let previous = { eventLoop: performance.eventLoopUtilization(), cpuTime: busyTime(), at: performance.now() };
  let smoothedCpuShare = 1;
  return setInterval(() => {
    const sample = { eventLoop: performance.eventLoopUtilization(), cpuTime: busyTime(), at: performance.now() };
    // If the OS reports no CPU times, assume full load.
    const recentCpuShare =
      sample.cpuTime === 0
        ? 1
        : (sample.cpuTime - previous.cpuTime) / (sample.at - previous.at) / availableParallelism();
    smoothedCpuShare += (recentCpuShare - smoothedCpuShare) * sampleWeight;
    queue.setSpareCapacity(smoothedCpuShare < idleUtilization);
    const isOverloaded = performance.eventLoopUtilization(previous.eventLoop).utilization > busyUtilization;
    queue.setBusy(isOverloaded || readFreeBytes() < processBytes);
    previous = sample;
  }, sampleMilliseconds);
}
