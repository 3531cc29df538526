import type { PipelineOptions } from '../model/result.js';
import type { Schedule } from '../model/schedule.js';
import { timing } from '../model/timing.js';
import { estimateDuration } from './durations.js';
import { RemainingTime } from './remaining-time.js';
import type { RunExecutor } from './run-executor.js';
import { needsSerialRun, type ScheduleRunner } from './schedule-runner.js';

const sampleMilliseconds = 250;

interface Results {
  readonly schedules: readonly Schedule[];
  readonly results: ReadonlyMap<string, unknown>;
}

/**
 * Returns the schedules that need another run. One that has started but is not running waits for a control run or a
 * confirmation run. A stress seed in that state is repeated after all other schedules.
 */
export function findComingRuns(
  unfinished: readonly Schedule[],
  { runs, startedIds, baseline }: Pick<RunExecutor, 'runs' | 'startedIds' | 'baseline'>,
): { parallel: Schedule[]; exclusive: Schedule[] } {
  const runsOf = ({ id }: Schedule) => [...runs].filter(({ schedule }) => schedule.id === id);
  const waiting = unfinished.filter((schedule) => runsOf(schedule).every(({ startedAt }) => startedAt === null));
  const isExclusive = (schedule: Schedule) =>
    schedule.feed.way === 'stress'
      ? startedIds.has(schedule.id) || baseline.runs[0].readsSnapshots
      : needsSerialRun(schedule, baseline) || runsOf(schedule).some(({ isAlone }) => isAlone);
  return { parallel: waiting.filter((schedule) => !isExclusive(schedule)), exclusive: waiting.filter(isExclusive) };
}

/** Reports the progress of the schedules several times a second, until the caller clears the timer. */
export function reportProgress(
  { executor, unconfirmed }: ScheduleRunner,
  state: Results,
  /** Returns the time until which new stress seeds are started. */
  getStressEnd: () => number,
  onProgress: PipelineOptions['onProgress'],
): NodeJS.Timeout {
  const { baseline, queue, runs, startedIds } = executor;
  const { clock } = baseline.resources;
  const remainingTime = new RemainingTime(Math.min(queue.limits.live, queue.limits.working));
  const predict = (schedule: Schedule) => estimateDuration(schedule, baseline);
  let sampledAt = clock.now();
  return setInterval(() => {
    const now = clock.now();
    const unfinished = state.schedules.filter(({ id }) => !state.results.has(id));
    const running = [...runs].flatMap(({ schedule, isAlone, startedAt, faultEnd = 0, waitEnd, timeLeft }) =>
      startedAt === null
        ? []
        : {
            predicted: timeLeft
              ? now - startedAt + timeLeft()
              : Math.max(predict(schedule), faultEnd + timing.watch - startedAt),
            isAlone,
            isSuspected: unconfirmed.has(schedule.id),
            elapsed: now - startedAt,
            waitLeft: (waitEnd?.() ?? now) - now,
          },
    );
    const { parallel, exclusive } = findComingRuns(unfinished, executor);
    const workload = {
      started: state.schedules.filter(({ id }) => startedIds.has(id)).map(predict),
      unstarted: parallel.map(predict),
      exclusive: exclusive.map(predict),
      running,
    };
    const waits = running.map(({ waitLeft }) => waitLeft).filter((wait) => wait > 0);
    onProgress({
      phase: 'schedules',
      done: state.schedules.length - unfinished.length,
      total: state.schedules.length,
      unfinished: unfinished.map(({ id }) => id),
      left: Math.max(remainingTime.update(workload, now - sampledAt), getStressEnd() - now),
      longestWait: Math.max(0, ...waits),
      differing: unconfirmed.size,
      waiting: waits.length,
    });
    sampledAt = now;
  }, sampleMilliseconds);
}
