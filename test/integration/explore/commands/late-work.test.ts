import { expect, test } from 'vitest';
import { consumer, exploreJson, exploreText, idempotentInsert, jobQueue } from '../../../support/explore-file.ts';
import { withSlowRows } from '../../../support/slow.ts';

const dueNow = "('j1', now())";
const delayed = "('j1', now() + interval '1 hour')";
const claimThenFinish = `
UPDATE jobs SET state = 'running' WHERE state = 'new' AND run_at < now() RETURNING id
if row
  UPDATE jobs SET state = 'done' WHERE id = :id
end`;
const finishAtOnce = "UPDATE jobs SET state = 'done' WHERE state = 'new' AND run_at < now()";
/** Both jobs take the same lines, but only the delayed one stays claimed between two statements. */
const claimOnlySecond = `
UPDATE jobs SET state = CASE id WHEN 'j1' THEN 'done' ELSE 'running' END WHERE state = 'new' AND run_at <= now() RETURNING id
for each row
  UPDATE jobs SET state = 'done' WHERE id = :id
end`;
/** The job starts after 10 minutes, and leaves its second stage for 2 hours later. */
const twoStages = `
UPDATE jobs SET state = 'staged', run_at = now() + interval '2 hours' WHERE state = 'new' AND run_at < now()
${claimThenFinish.replace("'new'", "'staged'")}`;
const leaseWithDeadline = `
UPDATE jobs SET state = 'expired' WHERE state <> 'done' AND run_at < now() - interval '30 minutes'
UPDATE jobs SET state = 'new' WHERE state = 'running' AND run_at < now() - interval '5 minutes'
${claimThenFinish.replace('< now()', '<= now()')}`;
/** The reminder must be sent between 100 and 180 minutes. After a lost connection, only a later poll sends it. */
const reminderWindow = `
UPDATE jobs SET state = 'overdue' WHERE state = 'new' AND run_at < now()
BEGIN
UPDATE jobs SET state = 'reminded' WHERE state = 'overdue' AND now() BETWEEN run_at + interval '40 minutes' AND run_at + interval '2 hours'
COMMIT
UPDATE jobs SET state = 'done' WHERE state = 'reminded' AND run_at + interval '2 hours' < now()`;
const heartbeat = `UPDATE jobs SET run_at = now() WHERE id = 'beat' AND run_at < now()\n${claimThenFinish}`;
const waitsForTime = `SELECT 1 WHERE now() > '2026-01-01'::timestamptz AND now() > (SELECT at FROM start) + interval '2 minutes'
if no row
  fail
end
commit offset
${idempotentInsert}`;
const lateHandler = consumer(waitsForTime).replace(
  'schema: CREATE TABLE workflows (event_id text PRIMARY KEY)',
  'schema: "CREATE TABLE workflows (event_id text PRIMARY KEY); CREATE TABLE start AS SELECT now() AS at"',
);

const cases: [name: string, source: string, advances: string[] | null][] = [
  ['a job that is due after now', jobQueue(dueNow, claimThenFinish), ['1s']],
  ['a delayed job', jobQueue(delayed, claimThenFinish), ['3601s']],
  [
    'a delayed job that uses the lines of an earlier one',
    jobQueue(`${dueNow}, ${delayed.replace('j1', 'j2')}`, claimOnlySecond),
    ['3601s'],
  ],
  ['a second stage', jobQueue("('j1', now() + interval '10 minutes')", twoStages), ['601s', '7201s']],
  [
    'a delayed job beside a periodic one',
    jobQueue(`${delayed}, ('beat', now())`, heartbeat).replace("<> 'done'", "<> 'done' AND id = 'j1'"),
    ['1s', '3601s'],
  ],
  ['a handler that fails until its time', lateHandler, ['121s']],
  ['a stage with a time window', jobQueue(delayed, reminderWindow), null],
  ['a correct delayed job', jobQueue(delayed, finishAtOnce), null],
  [
    'a lease that must expire before a deadline, beside a later job',
    jobQueue(`${dueNow}, ('j2', now() + interval '3 hours')`, leaseWithDeadline),
    null,
  ],
];

withSlowRows(test, { except: ['a delayed job', 'a correct delayed job'] }).each(cases)(
  '%s gets faults without an advance step',
  async (_, source, advances) => {
    const { code, complete, counterexample } = await exploreJson(source);
    const found = counterexample?.steps.filter((step) => step.startsWith('advance')) ?? null;
    expect({ code, complete, found }).toEqual({
      code: advances ? 1 : 0,
      complete: true,
      found: advances?.map((duration) => `advance ${duration}`) ?? null,
    });
  },
);

test('the report says that the clock moved, and has a row for the late line', async () => {
  expect(await exploreText(jobQueue(dueNow, claimThenFinish))).toMatchSnapshot();
});

test('a scenario without late work runs no further schedule', async () => {
  const { schedules, states, played } = await exploreJson(jobQueue(dueNow, finishAtOnce.replace('<', '<=')));
  // These are the counts of a search that never moves the clock.
  expect({ schedules, states, played }).toEqual({ schedules: 11, states: 16, played: 11 });
});

test('a real server finds the same schedules', { tags: 'slow' }, async () => {
  const source = jobQueue(dueNow, claimThenFinish);
  const embedded = await exploreJson(source);
  const local = await exploreJson(source, '--postgres', 'local');
  expect([local.code, local.ends, local.matrix]).toEqual([1, embedded.ends, embedded.matrix]);
});
