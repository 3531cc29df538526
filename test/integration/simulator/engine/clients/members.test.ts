import { afterAll, beforeAll, expect, test } from 'vitest';
import type { Run } from '../../../../../src/simulator/engine/run.ts';
import { renderText } from '../../../../../src/simulator/report/run-report/render.ts';
import { loadValidScenario, operationLines, play } from '../../../../support/play.ts';
import { openServer } from '../../../../support/server.ts';

const server = openServer();
beforeAll(() => server.reset());
afterAll(() => server.close());

function members(steps: string, consumer = ''): string {
  return `id: members
title: members
teaches: members
topics: {t: {partitions: 1}}
events: {e1: {topic: t, partition: 0, value: {event_id: e1}}}
groups: {g: {topic: t, reset: earliest, committed: {0: 0}}}
actors:
  C1: {group: g, subscribe: true, consumer: {${consumer}}}
  C2: {group: g, subscribe: true}
steps:
  - P: {produce: e1}
  - C1: join
  - advance: 3s
${steps}`;
}

/** The group events of the trace, with shortened names. */
function groupLines({ trace }: Run): string[] {
  return trace.flatMap((event) => {
    switch (event.kind) {
      case 'group-changed':
        return event.state === 'Stable' || event.state === 'Empty' ? [`${event.state} ${event.generation}`] : [];
      case 'member-removed':
        return [`removed ${event.process} ${event.why}`];
      case 'membership-lost':
        return [`out ${event.process} ${event.cause}`];
      case 'assignment-changed':
        return [`${event.cause} ${event.process} [${event.partitions.join(', ')}]`];
      case 'step-skipped':
        return [`skipped ${event.why}`];
      default:
        return [];
    }
  });
}

test('the trace has a revocation before the new generation, and the assignment after it', async () => {
  const run = await play(server, members('  - C1: fetch\n  - C2: join\n  - advance: 3s\n  - C1: fetch'));
  expect(groupLines(run)).toEqual([
    'Stable 1',
    'assigned C1 [0]',
    'revoked C1 []',
    'Stable 2',
    'assigned C1 [0]',
    'assigned C2 []',
  ]);
});

test('a frozen member sends no heartbeat, learns nothing, and cannot act until it thaws', async () => {
  const run = await play(
    server,
    members(`  - C1: {fetch: 1}
  - freeze: C1
  - C1: fetch
  - freeze: C1
  - advance: 45s
  - thaw: C1
  - C1: {commit-offset: {partition: 0, offset: 1}}
    expect: {error: UNKNOWN_MEMBER_ID, client: error, server: refused}
  - C1: {commit-offset: {partition: 0, offset: 1}}
    expect: {error: CommitFailedException, client: not-sent, server: nothing}
  - thaw: C1`),
  );
  expect(groupLines(run)).toEqual([
    'Stable 1',
    'assigned C1 [0]',
    'skipped frozen',
    'skipped frozen',
    'removed C1 session-timeout',
    'Empty 2',
    'out C1 UNKNOWN_MEMBER_ID',
    'skipped not-frozen',
  ]);
  expect(operationLines(run.trace).slice(-2)).toEqual([
    'commit-offset error/refused UNKNOWN_MEMBER_ID',
    'commit-offset not-sent/nothing CommitFailedException',
  ]);
});

test('a frozen consumer that restarts does not leave the group, so its old member stays', async () => {
  const run = await play(
    server,
    members(`  - freeze: C1
  - restart: C1
  - C1: join
    expect: {assignment: {g: {C1: []}}}
  - advance: 45s
    expect: {assignment: {g: {C1: [0]}}}`),
  );
  expect(groupLines(run)).toEqual([
    'Stable 1',
    'assigned C1 [0]',
    'removed C1 session-timeout',
    'Stable 2',
    'assigned C1 [0]',
  ]);
  expect(run.trace.filter(({ kind }) => kind === 'expectation').map((event) => 'met' in event && event.met)).toEqual([
    true,
    true,
  ]);
});

test("the assignment is the coordinator's, whatever a zombie believes", async () => {
  const zombie = members(
    `  - freeze: C1
  - C2: join
  - advance: 5min
    expect: {assignment: {g: {C1: [0], C2: []}}}
  - thaw: C1
  - C1: {commit-offset: {partition: 0, offset: 1}}
    expect: {error: ILLEGAL_GENERATION, client: error, server: refused}`,
    'group.instance.id: one, session.timeout.ms: 10min',
  );
  const { trace } = await play(server, zombie);
  expect(trace.filter((event) => event.kind === 'expectation' && !event.met)).toEqual([]);
});

test('only the last state that a group has at one instant is printed', async () => {
  const text = members('  - C2: join\n  - advance: 3s\n  - C1: {fetch: 1}');
  const scenario = loadValidScenario(text);
  const run = await play(server, text);
  const options = { target: 'members', variant: null, lang: 'en' } as const;
  const printed = renderText({ scenario, runs: [run], options }, { columns: 80, color: 0, tables: 'none' });
  expect(printed.match(/group g is (?:rebalancing \(|stable).*/g)).toEqual([
    'group g is rebalancing (members: C1)',
    'group g is stable (generation 1): C1 has partition 0',
    'group g is rebalancing (members: C1, C2)',
    'group g is stable (generation 2): C1 has partition 0; C2 has no partition',
  ]);
});

test('a seek that the client rejects is a skipped step', async () => {
  const run = await play(server, members('  - C2: {seek: {partition: 0, offset: 0}}'));
  expect(groupLines(run)).toContain('skipped refused');
  expect(run.verdict).toBe('inconclusive');
});

test('an outcome for a remembered batch applies to each of its records', async () => {
  const run = await play(
    server,
    members(`  - P: {produce: e1}
  - C1: fetch
    as: batch
  - C1: {commit-offset: {partition: 0, offset: 2}}
    concludes: {outcome: applied, record: "\${batch}"}`),
  );
  const concluded = run.trace.flatMap((event) => (event.kind === 'concluded' ? [event.record.offset] : []));
  expect(concluded).toEqual([0, 1]);
});

test('an auto-commit is reported in the poll that sends it', async () => {
  const text = members('  - C1: {fetch: 1}\n  - advance: 5s\n  - C1: fetch', 'enable.auto.commit: true');
  const run = await play(server, text);
  expect(run.world.committed('g', 't', 0)).toBe(1);
  const options = { target: 'members', variant: null, lang: 'en' } as const;
  const report = { scenario: loadValidScenario(text), runs: [run], options };
  const printed = renderText(report, { columns: 80, color: 0, tables: 'none' });
  expect(printed).toContain('nothing new\n   the client of C1 commits offset 1 of t partition 0 in the background\n');
});

test.each([
  ['{error: NOT_COORDINATOR}', '{C1: [0]}', 'ok/refused NOT_COORDINATOR'],
  ['lost-request', '{C1: [0]}', 'no-reply/nothing REQUEST_TIMED_OUT'],
  ['{error: GROUP_MAX_SIZE_REACHED}', '{}', 'error/refused GROUP_MAX_SIZE_REACHED'],
])('a join with %s is retried by the client, or by the next poll', async (fault, after, join) => {
  const run = await play(
    server,
    `id: late-join
title: late join
teaches: late join
topics: {t: {partitions: 1}}
events: {e1: {topic: t, value: {event_id: e1}}}
groups: {g: {topic: t, reset: earliest}}
actors: {C1: {group: g, subscribe: true}}
steps:
  - C1: join
    fault: ${fault}
  - advance: 3s
    expect: {assignment: {g: ${after}}}
  - C1: fetch
  - advance: 3s
end: {assignment: {g: {C1: [0]}}}`,
  );
  expect(operationLines(run.trace)).toEqual([`join ${join}`, 'fetch ok/done']);
  expect(run.verdict).toBe('as-expected');
});

test('a member whose LeaveGroup is rejected leaves anyway, and the group notices at its session timeout', async () => {
  const steps = `  - C1: leave
    fault: {error: NOT_COORDINATOR}
  - C1: {commit-offset: {partition: 0, offset: 1}}
    expect: {client: not-sent}
  - advance: 44s
    expect: {assignment: {g: {C1: [0]}}}
  - advance: 1s
    expect: {assignment: {g: {}}}`;
  const run = await play(server, members(steps));
  expect(operationLines(run.trace).slice(2)).toEqual([
    'leave ok/refused NOT_COORDINATOR',
    'commit-offset not-sent/nothing CommitFailedException',
  ]);
  expect(groupLines(run)).toEqual(['Stable 1', 'assigned C1 [0]', 'removed C1 session-timeout', 'Empty 2']);
  expect(run.verdict).toBe('as-expected');
});
