import type { PipelineOptions } from '../model/result.ts';
import type { Schedule } from '../model/schedule.ts';
import type { UnfinishedRun } from './run-executor.ts';
import type { ScheduleRunner } from './schedule-runner.ts';

const sampleMilliseconds = 250;

interface Results {
  readonly schedules: readonly Schedule[];
  readonly results: ReadonlyMap<string, unknown>;
}

/** Reports the progress of the schedules several times a second, until the caller clears the timer. */
export function reportProgress(
  { executor, unconfirmed }: ScheduleRunner,
  state: Results,
  onProgress: PipelineOptions['onProgress'],
): NodeJS.Timeout {
  return setInterval(() => {
    const now = executor.baseline.resources.clock.now();
    const unfinished = state.schedules.filter(({ id }) => !state.results.has(id));
    const waitLeft = ({ waitEnd }: UnfinishedRun) => (waitEnd?.() ?? now) - now;
    const waitingRuns = [...executor.runs].filter((run) => waitLeft(run) > 0);
    const [longest] = waitingRuns.toSorted((one, other) => waitLeft(other) - waitLeft(one));
    onProgress({
      phase: 'schedules',
      done: state.schedules.length - unfinished.length,
      total: state.schedules.length,
      unfinished: unfinished.map(({ id }) => id),
      longestWait: longest ? waitLeft(longest) : 0,
      longestWaiting: longest?.schedule,
      differing: unconfirmed.size,
      waiting: waitingRuns.length,
    });
  }, sampleMilliseconds);
}
