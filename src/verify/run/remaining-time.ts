/** The state of a verification at one moment. Times are in milliseconds. */
export interface Workload {
  /** The predicted durations of the schedules that have started, and of the runs that are yet to start. */
  readonly started: readonly number[];
  readonly unstarted: readonly number[];
  /** The predicted durations of the runs that will run alone, or after all others. */
  readonly exclusive: readonly number[];
  /** `waitLeft` is the rest of a run's recovery timeout, if it is waiting for that. */
  readonly running: readonly {
    readonly predicted: number;
    readonly elapsed: number;
    readonly waitLeft: number;
    readonly isAlone?: boolean;
    /** Set if the run differs from the baseline, so that an equally long confirmation run follows. */
    readonly isSuspected?: boolean;
  }[];
}

/** The period over which concurrency is averaged. */
const averagingMilliseconds = 5000;

const sum = (values: readonly number[]): number => values.reduce((total, value) => total + value, 0);

/**
 * Estimates the remaining time as the longer of the slowest run and the remaining work at the recent concurrency.
 * Predictions are scaled by what the schedules have cost so far, including their reruns and recovery timeouts.
 */
export class RemainingTime {
  /** The sum of the elapsed times of all runs. */
  #spentTime = 0;

  constructor(private concurrency: number) {}

  /** `interval` is the time since the previous call. */
  update({ started, unstarted, exclusive, running }: Workload, interval: number): number {
    this.#spentTime += running.length * interval;
    // The queue drains before an exclusive run, and fills up again afterward.
    if (exclusive.length === 0 && !running.some(({ isAlone }) => isAlone)) {
      const weight = Math.min(1, interval / averagingMilliseconds);
      this.concurrency += weight * (Math.max(1, running.length) - this.concurrency);
    }
    // The later a run is, the longer it is likely to continue.
    const remainingTimes = running.map(({ predicted, elapsed, waitLeft }) =>
      waitLeft > 0 ? waitLeft : Math.max(predicted - elapsed, (elapsed - predicted) / 2),
    );
    const scale = started.length > 0 ? (this.#spentTime + sum(remainingTimes)) / sum(started) : 1;
    const work = sum(remainingTimes) + scale * sum(unstarted);
    const withConfirmations = running.map(
      ({ isSuspected, elapsed }, index) => (remainingTimes[index] ?? 0) + (isSuspected ? elapsed : 0),
    );
    const slowest = Math.max(0, ...withConfirmations, scale * Math.max(0, ...unstarted));
    return sum(exclusive) + Math.max(slowest, work / Math.max(this.concurrency, running.length));
  }
}
