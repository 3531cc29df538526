import { expect, test } from 'vitest';
import { Countdown } from '../../../../src/verify/stress/countdown.js';

/** Returns the estimates in the queue, at the end of each step, halfway through the tail, and long after it. */
function estimate(stepTimes: readonly number[]): number[] {
  let now = 0;
  const countdown = new Countdown({ now: () => now }, { count: stepTimes.length, stepTime: 20, tailTime: 10 });
  const wait = (time: number) => {
    now += time;
    return countdown.timeLeft;
  };
  return [wait(1000), ...Array.from(countdown.measure(stepTimes), wait), wait(5), wait(1000)];
}

test.each([
  ['as expected', [20, 20, 20, 20], [90, 70, 50, 30, 10, 5, 0]],
  ['slower', [40, 40, 40, 40], [90, 70, 60, 38, 10, 5, 0]],
  ['faster', [10, 10, 10, 10], [90, 80, 52.5, 32, 15, 5, 0]],
])('the estimate follows steps that are %s', (_, stepTimes, estimates) => {
  expect(estimate(stepTimes)).toEqual(estimates);
});
