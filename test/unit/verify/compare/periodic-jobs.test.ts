import { describe, expect, test } from 'vitest';
import { learnPeriodicRules } from '../../../../src/verify/compare/roles/periodic-jobs.ts';
import { PeriodicRows } from '../../../../src/verify/model/periodic-rows.ts';
import { commit, createChecker, state, table, uuid } from './states.ts';

const { knownValues } = createChecker({ given: ['{"customer":"anna","amount":30}'] }).roles.evidence.observed;
const jobs = 'jobs: id serial key, task, args jsonb, status';
const events = 'events: id serial key, job_id int8 ->jobs.id, type';

function runJob(id: number, task: string, args: object) {
  const queued = [table(jobs, [id, task, args, 'new']), table(events)];
  return [commit([], queued), commit(queued, [table(jobs, [id, task, args, 'done']), table(events, [id, id, 'done'])])];
}

test('a periodic job and its log are told from a real job in the same tables', () => {
  const real = runJob(2, 'charge', { customer: 'anna' });
  const run = { commits: [...runJob(1, 'sweep', {}), ...real], end: state(table(events), table(jobs)) };
  const rows = new PeriodicRows(learnPeriodicRules(runJob(1, 'sweep', {}), [run, run], knownValues));
  const unknown = runJob(4, 'refund', {});
  expect([...runJob(3, 'sweep', { at: 30 }), ...real, ...unknown].map((changes) => rows.filterCommit(changes))).toEqual(
    [null, null, ...real, ...unknown],
  );
  expect(rows.filterTables([table(events, [2, 2, 'done'], [3, 3, 'done'])])).toEqual([table(events, [2, 2, 'done'])]);
});

test('a business row that the service creates at startup is still compared', () => {
  const account = (owner: string, total: number) => [table('accounts: owner key, total int4', [owner, total])];
  const seed = commit([], account('bank', 0));
  const add = (amount: number) => commit(account('bank', 0), account('bank', amount));
  const learn = (idle: (typeof seed)[], work: (typeof seed)[]) => {
    const run = { commits: [commit([], account('anna', 30)), ...work], end: state(...account('bank', 0)) };
    return learnPeriodicRules(idle, [run, run], knownValues);
  };
  expect([learn([seed], []), learn([seed, add(7)], [add(30)])]).toEqual([[], []]);
});

describe('a periodic job with digits in its rows', () => {
  const queue = 'jobs: id serial key, queue, task, subject, status';

  function runTask(id: number, ...values: (string | null)[]) {
    const queued = [table(queue, [id, ...values, 'new'])];
    return [commit([], queued), commit(queued, [table(queue, [id, ...values, 'done'])])];
  }

  /** `tick(run)` returns the periodic commits of one run. Run 0 is the idle one. */
  function learn(tick: (run: number) => ReturnType<typeof runTask>) {
    const real = runTask(9, 'orders', 'charge', 'anna');
    const runs = [1, 2].map((run) => ({ commits: [...tick(run), ...real], end: state(table(queue)) }));
    const rows = new PeriodicRows(learnPeriodicRules(tick(0), runs, knownValues));
    return (...values: (string | null)[]) =>
      runTask(10, ...values).map((changes) => (rows.filterCommit(changes) ? 'compared' : 'ignored'));
  }
  const ignored = ['ignored', 'ignored'];
  const compared = ['compared', 'compared'];

  test('is recognized with a new id, but does not hide a job for a customer', () => {
    const classify = learn((run) => [1, 2].flatMap((id) => runTask(id, 'slow', 'remind', uuid(10 * run + id))));
    expect({
      newId: classify('slow', 'remind', uuid(99)),
      counterEqualToAmount: classify('slow', 'remind', '30'),
      customer: classify('slow', 'remind', 'anna'),
    }).toEqual({ newId: ignored, counterEqualToAmount: ignored, customer: compared });
  });

  test('does not hide another task in its queue', () => {
    const tasks = ['sweep_v2', 'backup_s3', 'sweep_v2', 'backup_s3'];
    const classify = learn(() => tasks.flatMap((task, index) => runTask(index + 1, 'slow', task, null)));
    expect(['sweep_v2', 'backup_s3', 'refund'].map((task) => classify('slow', task, null))).toEqual([
      ignored,
      ignored,
      compared,
    ]);
  });

  test('is recognized with a counter that every run repeats', () => {
    const classify = learn(() => [1, 2].flatMap((id) => runTask(id, 'slow', 'sweep', `tick-${id}`)));
    expect(classify('slow', 'sweep', 'tick-3')).toEqual(ignored);
  });
});
