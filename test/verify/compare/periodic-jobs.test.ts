import { expect, test } from 'vitest';
import { learnPeriodicRules } from '../../../src/verify/compare/roles/periodic-jobs.js';
import { PeriodicRows } from '../../../src/verify/model/periodic-rows.js';
import { commit, createChecker, state, table } from './states.js';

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
