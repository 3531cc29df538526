import { readFileSync } from 'node:fs';
import { describe, expect, test } from 'vitest';
import { seededRandom } from '../../../../../src/common/base/random.ts';
import type { Run } from '../../../../../src/simulator/engine/run.ts';
import { isRebalancing } from '../../../../../src/simulator/trace/group-event.ts';
import { eventsOf } from '../../../../../src/simulator/trace/steps.ts';
import { runStory } from '../warnings/stories.ts';

const store = 'INSERT INTO emails VALUES (:event_id)';
const handler = (keys = 'subscribe: true', code = `${store}\\ncommit offset`) =>
  `{ program: handler, database: shop, group: g, ${keys}, code: "${code}" }`;
const singlePolls = 'consumer: { max.poll.records: 1 }';
const members = { A: handler(), B: handler() };

function story(processes: Record<string, string>, steps: string, rest = ''): string {
  return `id: story
databases:
  shop: { schema: "CREATE TABLE emails (event_id text); CREATE TABLE jobs (id int PRIMARY KEY)" }
topics:
  t: { partitions: 1, records: [{ value: { event_id: o1 } }, { value: { event_id: o2 } }, { value: { event_id: o3 } }] }
  u: { partitions: 2 }
groups: { g: { topic: t, reset: earliest }, h: { topic: u, reset: earliest } }
processes: { ${Object.entries(processes).map(([name, process]) => `${name}: ${process}`)} }
steps: [${steps}]
${rest}`;
}

/** The final state, and what the steps reported. An empty part is left out. */
function summarize({ world, trace }: Run) {
  const notes = trace.flatMap((event) => {
    if (event.kind === 'step-waited') return `took ${event.milliseconds}`;
    if (event.kind === 'step-skipped') return `${event.isExpected ? 'expected ' : ''}${event.why} ${event.subject}`;
    if (event.kind !== 'group-waits') return [];
    return event.members.map(({ name, why, milliseconds }) => `waits ${milliseconds} for ${why} ${name}`);
  });
  return {
    emails: [...world.table('shop', 'emails').rows()].map(({ values }) => values[0]).join(' '),
    offset: world.committed('g', 't', 0),
    running: [...world.processes.values()]
      .flatMap(({ name, alive, program }) => (alive && program ? name : []))
      .join(' '),
    notes,
  };
}

async function outcomeOf(...parameters: Parameters<typeof story>) {
  const { runs, warnings } = await runStory(story(...parameters));
  return { ...summarize(runs[0] as Run), ...(warnings.length > 0 && { warnings }) };
}

const untouched = { emails: '', offset: null };
const finished = { emails: 'o1 o2 o3', offset: 3 };
const idle = '{ run: { until: idle } }';
const pausedA = '{ start: A }, { run: A, until: { line: 2 } }';

test.each(['auto-commit-batch', 'rewind', 'rolling-deploy'])('the story %s passes without warnings', async (name) => {
  const { verdict, warnings } = await runStory(readFileSync(new URL(`stories/${name}.yaml`, import.meta.url), 'utf8'));
  expect({ verdict, warnings }).toEqual({ verdict: 'as-expected', warnings: [] });
});

describe('start', () => {
  test.each([
    ['an idle member', '{ start: A }', 'A B', ['took 3000', 'took 3000']],
    ['a busy member', '{ start: A }, { run: A, until: { line: 1 } }', 'A B', ['took 3000', 'waits 300000 for busy A']],
    ['a frozen member', '{ start: A }, { freeze: A }', 'A B', ['took 3000', 'waits 45000 for frozen A']],
    ['a dead member', '{ start: A }, { crash: A }, { advance: 5s }', 'B', ['took 3000', 'waits 40000 for dead A']],
    ['a stopped member', '{ start: A }, { stop: A }', 'B', ['took 3000', 'took 3000']],
  ])('beside %s', async (_, before, running, notes) => {
    expect(await outcomeOf(members, `${before}, { start: B }`)).toEqual({ ...untouched, running, notes });
  });

  test('a static member takes its place again without waiting', async () => {
    const A = handler('subscribe: true, consumer: { group.instance.id: a }');
    expect(await outcomeOf({ A }, '{ start: A }, { crash: A }, { start: A }, { run: A }')).toEqual({
      emails: 'o1',
      offset: 1,
      running: 'A',
      notes: ['took 3000'],
    });
  });

  test('a process that one branch starts is absent in the others, also in the drain and the recovery', async () => {
    const branches = 'branches: { one: { steps: [{ run: B }] }, two: { steps: [{ start: B }] } }';
    const { runs } = await runStory(
      story(members, '{ start: A }, { stop: A }', `${branches}\ninvariants: [drained]\nrecovery: 1h`),
    );
    expect(runs.map(summarize)).toEqual([
      { ...untouched, running: '', notes: ['took 3000', 'not-started B'] },
      { ...finished, running: 'B', notes: ['took 3000', 'took 3000'] },
    ]);
  });

  test.each([
    ['running: true', '{ start: A }', 'A', ['running A']],
    ['running: false', '{ run: A }', '', ['not-started A']],
    ['running: false', '{ restart: A }', 'A', []],
  ])('with %s: %s', async (key, steps, running, notes) => {
    expect(await outcomeOf({ A: handler(key) }, steps)).toEqual({ ...untouched, running, notes });
  });
});

describe('stop', () => {
  test('finishes the record, and leaves the partition to the member that waits for it', async () => {
    expect(
      await outcomeOf({ A: handler(singlePolls), B: handler() }, `${pausedA}, { start: B }, { stop: A }, { run: B }`),
    ).toEqual({
      emails: 'o1 o2',
      offset: 2,
      running: 'B',
      notes: ['took 3000', 'waits 300000 for busy A'],
    });
  });

  test('polls nothing more', async () => {
    expect(await outcomeOf({ A: handler('subscribe: false') }, '{ run: A, until: fetch }, { stop: A }')).toEqual({
      ...untouched,
      running: '',
      notes: [],
    });
  });

  test('does not auto-commit a record that fails, nor the rest of its batch', async () => {
    const keys = 'consumer: { enable.auto.commit: true, max.poll.records: 3 }';
    const A = handler(keys, `SELECT 1 / (:offset::int - 1)\\n${store}`);
    expect(await outcomeOf({ A }, '{ run: A }, { stop: A }')).toEqual({
      emails: 'o1',
      offset: 1,
      running: '',
      notes: ['took 3000'],
    });
  });

  test('answers the requests that an endpoint has accepted', async () => {
    const A = `{ program: endpoint, database: shop, code: "${store}" }`;
    const steps = '{ run: A, request: { event_id: r1 }, until: { line: 1 } }, { stop: A }';
    expect(await outcomeOf({ A }, steps)).toEqual({ emails: 'r1', offset: null, running: '', notes: [] });
  });

  test('flushes the records that a relay has buffered', async () => {
    const { runs, warnings } = await runStory(`id: flush
databases: { d: { schema: tickets, rows: { outbox: [{ event_id: e1, ticket_id: t1, payload: '{}' }] } } }
topics: { t: { partitions: 1 } }
processes: { relay: { program: relay, variant: on-enqueue, database: d, topic: t } }
steps: [{ run: relay, until: produce }, { stop: relay }]`);
    expect([runs[0]?.world.partition('t', 0).records.map(({ event }) => event), warnings]).toEqual([['e1'], []]);
  });

  test('goes on when a late reply arrives, and stops a run until idle', async () => {
    const steps = '{ run: A, until: idle, fault: { sql: { late-reply: 5s } } }, { stop: A }';
    const processes = { A: handler(`subscribe: false, ${singlePolls}`) };
    const stopped = { emails: 'o1', offset: 1, running: '', notes: [] };
    expect(await outcomeOf(processes, `${steps}, { advance: 5s }`)).toEqual(stopped);
    expect(await outcomeOf(processes, steps, 'invariants: [drained]')).toEqual(stopped);
    expect(await outcomeOf(processes, `${steps}, { start: A }`)).toEqual({ ...stopped, notes: ['running A'] });
  });

  test.each([
    ['freeze', 'A', 'frozen A'],
    ['stop', '', 'not-started A'],
  ])('is skipped after %s', async (step, running, note) => {
    expect(await outcomeOf({ A: handler('subscribe: false') }, `{ ${step}: A }, { stop: A }`)).toEqual({
      ...untouched,
      running,
      notes: [note],
    });
  });
});

describe('run until idle', () => {
  test.each([
    ['a group that forms', '', 'o1 o2 o3', 'A B', ['took 6000']],
    [
      'a dead member',
      '{ advance: 6s }, { run: A, until: { line: 2 } }, { crash: A },',
      'o1 o1 o2 o3',
      'B',
      ['took 48000'],
    ],
    ['a frozen member', '{ advance: 6s }, { freeze: A },', 'o1 o2 o3', 'A B', ['took 48000']],
    [
      'nothing for a paused member',
      `${pausedA}, { start: B },`,
      'o1 o2 o3',
      'A B',
      ['took 3000', 'waits 300000 for busy A', 'took 3000'],
    ],
  ])('waits out %s', async (_, before, emails, running, notes) => {
    expect(await outcomeOf(members, `${before} ${idle}`)).toEqual({ emails, offset: 3, running, notes });
  });

  test('comes back to an earlier process that a later one gives work to', async () => {
    const B = handler('subscribe: false', 'send to u\\ncommit offset');
    const A = handler('subscribe: false').replace('group: g', 'group: h');
    const { emails, ...rest } = await outcomeOf({ A, B }, idle);
    expect({ emails: emails.split(' ').sort().join(' '), ...rest }).toEqual({ ...finished, running: 'A B', notes: [] });
  });

  test('retries a consumer that a later process unblocks', async () => {
    const A = handler('subscribe: false', `SELECT 1 / count(*) FROM jobs\\n${store}\\ncommit offset`);
    const B = '{ program: poller, database: shop, code: "INSERT INTO jobs VALUES (1) ON CONFLICT DO NOTHING" }';
    expect(await outcomeOf({ A, B }, idle)).toEqual({ ...finished, running: 'A B', notes: [] });
  });

  test('lets a poller finish a long backlog', async () => {
    const code = 'INSERT INTO jobs SELECT count(*) FROM jobs HAVING count(*) < 70 RETURNING id';
    const { runs } = await runStory(story({ A: `{ program: poller, database: shop, code: "${code}" }` }, idle));
    expect([runs[0]?.world.table('shop', 'jobs').size, summarize(runs[0] as Run).notes]).toEqual([70, []]);
  });

  test.each([
    ['', 'endless A', 'inconclusive'],
    ['invariants: [drained]\nend: { violates: [drained] }', 'expected endless A', 'as-expected'],
  ])('stops at a record that always fails: %s', async (rest, note, verdict) => {
    const result = await runStory(story({ A: handler('subscribe: false', 'fail') }, idle, rest));
    expect([summarize(result.runs[0] as Run).notes, result.verdict]).toEqual([[note], verdict]);
  });

  test('stops processes that keep making work for each other', async () => {
    const A = handler('subscribe: false', 'send to u\\ncommit offset');
    const B = handler('subscribe: false', 'send to t\\ncommit offset').replace('group: g', 'group: h');
    expect((await outcomeOf({ A, B }, idle)).notes).toEqual(['all-endless 1075']);
  });

  test('stops if a group takes longer than an hour', async () => {
    const actors = 'actors: { C: { group: g, subscribe: true, consumer: { max.poll.interval.ms: 2h } } }';
    const steps = `{ C: join }, { advance: 3s }, { C: fetch }, { start: A }, ${idle}`;
    expect((await outcomeOf({ A: handler() }, steps, actors)).notes.slice(0, 2)).toEqual([
      'waits 7200000 for busy C',
      'unsettled g',
    ]);
  });
});

describe('reset-offsets', () => {
  const consumed = '{ start: A }, { run: A, times: 2 }, { delete-records: { topic: t, partition: 0, before: 1 } }';

  test.each([
    ['earliest', 1],
    ['latest', 3],
    ['2', 2],
    ['0', 1],
    ['99', 3],
  ])('to %s', async (to, offset) => {
    expect(
      await outcomeOf(
        { A: handler(singlePolls) },
        `${consumed}, { stop: A }, { reset-offsets: { group: g, to: ${to} } }`,
      ),
    ).toEqual({
      emails: 'o1 o2',
      offset,
      running: '',
      notes: ['took 3000'],
    });
  });

  test.each([
    ['a running member', '', '', 2, ['has-members A']],
    ['an expected rejection', '', ', expect: {}', 2, ['expected has-members A']],
    ['a dead member', '{ crash: A },', '', 2, ['has-members A']],
    ['an expired session', `{ crash: A }, ${idle},`, '', 3, ['took 45000']],
  ])('with %s', async (_, before, keys, offset, notes) => {
    const outcome = await outcomeOf(
      { A: handler() },
      `${consumed}, ${before} { reset-offsets: { group: g, to: latest }${keys} }`,
    );
    expect([outcome.offset, outcome.notes.slice(1)]).toEqual([offset, notes]);
  });

  test.each([
    ['latest', ['no-lost-event', 'once-per-fact', 'counter-matches-events']],
    ['earliest', ['once-per-fact', 'counter-matches-events']],
    ['1', []],
  ])('the invariants see what a reset to %s skips or repeats', async (to, violated) => {
    const A = handler(singlePolls, `${store}\\nUPDATE jobs SET id = id + 1\\ncommit offset`);
    const invariants = `invariants:
  - no-lost-event
  - contiguous-checkpoint
  - once-per-fact: { table: shop.emails, fact: event_id, topic: t }
  - counter-matches-events: { counter: shop.jobs.id, topic: t }`;
    const steps = `{ start: A }, { run: A }, { stop: A }, { reset-offsets: { group: g, to: ${to} } }, { start: A }, ${idle}`;
    const text = story({ A }, steps, invariants).replace(
      'KEY)" }',
      'KEY)", roles: { effect: emails }, rows: { jobs: [[0]] } }',
    );
    const [run] = (await runStory(text)).runs;
    expect(run?.invariants.flatMap(({ name, verdict }) => (verdict === 'holds' ? [] : `${name} ${verdict}`))).toEqual(
      violated.map((name) => `${name} violated`),
    );
  });

  test('warns if a consumer outside the group keeps its position', async () => {
    const processes = { A: handler('subscribe: false') };
    const reset = '{ reset-offsets: { group: g, to: earliest } }';
    expect(await outcomeOf(processes, `{ run: A }, ${reset}, { run: A }`)).toEqual({
      emails: 'o1 o2',
      offset: 2,
      running: 'A',
      notes: [],
      warnings: [expect.stringContaining('A keeps its position in memory')],
    });
    expect(await outcomeOf(processes, `{ run: A }, ${reset}, { restart: A }, { run: A }`)).toEqual({
      emails: 'o1 o1',
      offset: 1,
      running: 'A',
      notes: [],
    });
  });
});

test('a rebalance lasts as long as the report says', async () => {
  const random = seededRandom(138);
  const processes = { ...members, C: handler() };
  let checked = 0;
  for (let round = 0; round < 60; round++) {
    const pick = (items: readonly string[]) => items[random(items.length)];
    const steps = Array.from({ length: 5 }, () =>
      random(3) === 0
        ? `{ advance: ${1 + random(7000)}ms }`
        : `{ ${pick(['start', 'stop', 'crash', 'restart', 'freeze', 'run'])}: ${pick(['A', 'B', 'C'])} }`,
    );
    const runWith = async (...more: string[]) =>
      (await runStory(story(processes, [...steps, ...more].join()))).runs[0] as Run;
    const time = eventsOf((await runWith('{ check: {} }')).trace, 'step-ended')
      .at(-1)
      ?.rebalances?.get('g');
    if (!time || time.bound === 'upper') continue;
    const isRebalancingAfter = async (milliseconds: number) =>
      isRebalancing((await runWith(`{ advance: ${milliseconds}ms }`)).world.memberships.get('g'));
    expect(await isRebalancingAfter(time.milliseconds - 1), steps.join()).toBe(true);
    if (time.bound === 'lower') continue;
    expect(await isRebalancingAfter(time.milliseconds), steps.join()).toBe(false);
    checked++;
  }
  expect(checked).toBeGreaterThan(15);
});
