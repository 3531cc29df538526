import { expect, test } from 'vitest';
import { BaselineRecorder } from '../../../../src/verify/baseline/baseline.ts';
import type { SharedResources } from '../../../../src/verify/harness/servers.ts';
import type { BaselineRun } from '../../../../src/verify/model/checkpoint.ts';
import { toCommitEffect } from '../../../../src/verify/model/side-effect.ts';
import { findDeferredWork } from '../../../../src/verify/plan/deferred-work.ts';
import { fitToSpeed } from '../../../../src/verify/stress/choices.ts';
import type { StressPlan } from '../../../../src/verify/stress/plan.ts';
import { listInputs } from '../../../../src/verify/stress/plan-parts.ts';
import { record, shop } from '../../../support/verify/shop.ts';
import { commit, state, table } from '../compare/states.ts';
import { job } from '../stress/fixtures.ts';

const jobs = (...rows: string[][]) => table('jobs: id key, status', ...rows);
const enqueue = commit([jobs()], [jobs(['e1', 'new'])]);
const finish = commit([jobs(['e1', 'new'])], [jobs(['e1', 'done'])]);

/** A consumer stores a job, which a poller finishes. */
function createRun(observed: Pick<BaselineRun, 'polled' | 'longestPause'>): BaselineRun {
  const end = state(jobs(['e1', 'done']));
  const sideEffects = [enqueue, finish].map((rows) => ({ rows, effect: toCommitEffect(rows) }));
  return {
    ...observed,
    checkpoints: [
      { state: state(jobs()), sideEffects: [], lagging: [], failures: [], longestPause: 0 },
      { state: end, sideEffects, lagging: [], failures: [], longestPause: 0, milliseconds: 10 },
    ],
    end,
    tail: { failures: [], from: 0, to: 0 },
    quietTime: 500,
    startMilliseconds: 100,
    subscriptions: { readers: [], topics: [], slots: [] },
    commits: [enqueue, finish],
    idleCommits: [],
    idleWrites: [],
    startWrites: [],
    unmetExpectations: [],
    topicGuesses: [],
    log: [],
  } as unknown as BaselineRun;
}

function createRecorder(): BaselineRecorder {
  const resources = { service: shop('right', { input: [record('e1', 100)] }) } as SharedResources;
  return new BaselineRecorder(resources, true, () => {});
}

function evaluate(...attempts: BaselineRun[]) {
  const recorder = createRecorder();
  return attempts.map((run) => recorder.evaluate([run, run], false));
}

const findWork = (...attempts: BaselineRun[]) =>
  evaluate(...attempts).map((baseline) => baseline && findDeferredWork(baseline));

test('the plan does not depend on whether the baseline had to be repeated', () => {
  const [work] = findWork(createRun({ polled: ['jobs'], longestPause: 100 }));
  const tooHasty = createRun({ polled: ['jobs'], longestPause: 1000 });
  const withoutTail = createRun({ polled: [], longestPause: 0 });
  expect(work?.sideEffects.size).toBe(1);
  expect(findWork(tooHasty, withoutTail)).toEqual([null, work]);
});

test('the stress plan of a slow poller is cut even if the baseline had to be repeated', () => {
  const plan: StressPlan = {
    instances: 1,
    maxFetchBytes: null,
    steps: Array.from({ length: 36 }, (_, round) => ({
      fault: null,
      inputs: [job(0, round)],
      sending: 'single',
      pause: 0,
    })),
  };
  const countInputs = (...attempts: BaselineRun[]) =>
    evaluate(...attempts).map((baseline) => baseline && listInputs(fitToSpeed(plan, baseline)).length);
  const tooHasty = createRun({ polled: ['jobs'], longestPause: 2500 });
  const withoutTail = createRun({ polled: [], longestPause: 0 });
  expect({
    once: countInputs({ ...tooHasty, quietTime: 10_000 }),
    repeated: countInputs(tooHasty, withoutTail),
  }).toEqual({ once: [10], repeated: [null, 10] });
});

test('work that the first run finishes just after its last checkpoint shows that the quiet time is too short', () => {
  const prompt = { ...createRun({ polled: ['jobs'], longestPause: 0 }), quietTime: 1200 };
  const [start, last] = prompt.checkpoints;
  const late = { ...prompt, checkpoints: [start!, { ...last!, state: state(jobs(['e1', 'new'])) }] };
  const recorder = createRecorder();
  const baselines = [late, late, prompt].map((first) => recorder.evaluate([first, prompt], false));
  expect(baselines.map((baseline) => baseline && { mayShift: baseline.mayShift })).toEqual([
    null,
    null,
    { mayShift: true },
  ]);
});
