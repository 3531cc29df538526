import { expect, test } from 'vitest';
import { BaselineRecorder } from '../../../src/verify/baseline/baseline.js';
import type { SharedResources } from '../../../src/verify/harness/servers.js';
import type { BaselineRun } from '../../../src/verify/model/checkpoint.js';
import { toCommitEffect } from '../../../src/verify/model/side-effect.js';
import { findDeferredWork } from '../../../src/verify/plan/deferred-work.js';
import { commit, state, table } from '../compare/states.js';
import { record, shop } from '../shop.js';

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
      { state: state(jobs()), sideEffects: [], lagging: [] },
      { state: end, sideEffects, lagging: [] },
    ],
    end,
    quietTime: 500,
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

function findWork(...attempts: BaselineRun[]) {
  const resources = { service: shop('right', { input: [record('e1', 100)] }) } as SharedResources;
  const recorder = new BaselineRecorder(resources, true, () => {});
  return attempts.map((run) => {
    const baseline = recorder.evaluate([run, run], false);
    return baseline && findDeferredWork(baseline);
  });
}

test('the plan does not depend on whether the baseline had to be repeated', () => {
  const [work] = findWork(createRun({ polled: ['jobs'], longestPause: 100 }));
  const tooHasty = createRun({ polled: ['jobs'], longestPause: 1000 });
  const withoutTail = createRun({ polled: [], longestPause: 0 });
  expect(work?.sideEffects.size).toBe(1);
  expect(findWork(tooHasty, withoutTail)).toEqual([null, work]);
});
