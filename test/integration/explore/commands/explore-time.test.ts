import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { cli, inFolder } from '../../../support/cli.ts';
import { withSlowRows } from '../../../support/slow.ts';
import { clean, inbox, retention, zombie } from '../../../support/timed-scenarios.ts';

function inFile(source: string, ...commands: readonly (readonly string[])[]) {
  return inFolder(async (cwd) => {
    writeFileSync(join(cwd, 'a.yaml'), source);
    const results = [];
    for (const command of commands) results.push(await cli([...command], { cwd }));
    return results;
  });
}

/** The verdict, without the indented lines on coverage below it. */
function firstLines(out = ''): string {
  return out.split(/\n\s/, 1).join().split('\n').slice(1).join(' ');
}

const crash = ['--faults', 'crash-after'];

test('finds the duplicate after a cleanup, and saves it with its timing', { tags: 'slow' }, async () => {
  const explore = ['explore', 'a.yaml', '--quick', ...crash, '--save', 'b.yaml'];
  const [found, played] = await inFile(inbox(['advance: 3h', clean]), explore, ['run', 'b.yaml']);
  expect(firstLines(found?.out)).toBe(
    "Violation found when a fault is injected into an actor's step. Violated: one-row-per-event. The exit code is still 0, because a scenario with only actors has no program to check.",
  );
  expect(found?.out).toMatch(/C crashes before the reply arrives\.\n6 +3h later\n7 +Cleaner deletes from inbox\n/);
  expect([played?.code, played?.out]).toEqual([0, expect.stringContaining('e1 has 2 rows')]);
});

test('reports data loss caused by retention as unavoidable, and exits with 0', async () => {
  const explore = ['explore', 'a.yaml', '--quick', '--faults', 'none'];
  const [text, json] = await inFile(retention('inbox', '3d'), explore, [...explore, '--format', 'json']);
  expect([text?.code, firstLines(text?.out)]).toEqual([
    0,
    "No preventable violations within the limits below. Ignored as unavoidable: no-lost-event in schedules where Kafka's retention deletes an unread record, or where no setting of the consumer would help.",
  ]);
  expect(JSON.parse(json?.out ?? '')).toMatchObject({
    ends: [{ violated: [], count: 8 }],
    unavoidable: { schedules: 1, violated: ['no-lost-event'] },
    skippedSteps: [],
    counterexample: null,
  });
});

withSlowRows(test, { except: ['a skipped step'] }).each([
  [
    'a skipped step',
    `${retention('inbox', '1s')}  - broker: down\n`,
    'No violations in the schedules that were tried. The search skipped these unsupported steps: broker down.',
  ],
  [
    'members without faults',
    zombie(true, '1m'),
    'No violations in the schedules that were tried. The written steps do not end as expected; run the scenario to see why. No faults were injected into the steps of A, B. The drained invariant ignores the lag of groups with scripted members (A, B).',
  ],
  [
    'replicas',
    retention('inbox', '1s').replace(/partitions: 1/, 'partitions: 1, replicas: 2'),
    'No violations in the schedules that were tried. No leader elections were tried: all replicas of t stayed running and in sync.',
  ],
  [
    'other branches',
    `${retention('inbox', '1s')}branches: {one: {steps: [run: p]}, two: {steps: [run: p]}}`,
    'No schedule within the limits below violates an invariant. Branches not explored: two.',
  ],
])('the first lines name %s', async (_, source, expected) => {
  const explore = ['explore', 'a.yaml', '--quick', ...crash];
  const [text, markdown] = await inFile(source, explore, [...explore, '--format', 'markdown']);
  expect([text?.code, firstLines(text?.out), markdown?.out.split('\n')[2]]).toEqual([0, expected, expected]);
});

test('the no-inbox counterexample has two rows, and is not followed by a table of masked cells', {
  tags: 'slow',
}, async () => {
  const { code, out } = await cli(['explore', 'duplicate-900', '--quick', '--variant', 'no-inbox']);
  expect(code).toBe(0);
  expect(out).toMatch(/no fault, 2 steps\n(?:.*\n){6} +✗ event-ticket-900 has 2 rows in history.history_events/);
  expect(out).toContain('An invariant is violated even without an injected fault');
  expect(out).not.toContain('masked');
});
