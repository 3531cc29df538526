// A replay tests a consumer against every redelivery that at-least-once delivery allows within 25 hours.

import { afterAll, describe, expect, test } from 'vitest';
import { assertDefined } from '../../../../src/common/base/assert.ts';
import { applyPartTexts, type PartTexts } from '../../../../src/course/challenge/edited-challenge.ts';
import { type GradingResult, gradeCode } from '../../../../src/course/challenge/grade-code.ts';
import { solutionTexts } from '../../../../src/course/challenge/soundness.ts';
import { chooseBacklogLength } from '../../../../src/explore/conditions/runs/replay.ts';
import { loadFile } from '../../../../src/simulator/load/load.ts';
import { readScenario } from '../../../../src/simulator/load/scenario-files.ts';
import { fetchedRecords } from '../../../../src/simulator/trace/fetched-records.ts';
import { play } from '../../../support/play.ts';
import { openServer } from '../../../support/server.ts';
import { withSlowRows } from '../../../support/slow.ts';
import { gradePart } from './grade-part.ts';

const server = openServer();
afterAll(() => server.close());

const lines = (...all: string[]) => all.join('\n');
const onlyReplay = { 'max-faults': 0, outage: undefined };
const grade = (texts: PartTexts, changes = {}) =>
  gradePart(server, 'build-it-all', texts, ['main'], { ...onlyReplay, ...changes });
const summarize = (result: GradingResult) => (result.kind === 'won' ? 'won' : `${result.kind}: ${result.why.en}`);

const accounts = 'CREATE TABLE accounts (customer text PRIMARY KEY, balance integer, last text);';
const inbox = 'CREATE TABLE inbox (event_id text PRIMARY KEY, seq serial, seen timestamptz DEFAULT now());';
const debit = 'UPDATE accounts SET balance = balance - :amount WHERE customer = :customer';
const mark = 'INSERT INTO inbox VALUES (:event_id) ON CONFLICT DO NOTHING';
const billing = (code: string[], tables = inbox) => ({
  'schema:billing': `${accounts} ${tables}`,
  'code:billing': lines('BEGIN', ...code, 'COMMIT', 'commit offset'),
});
const expire = (age: string) => `DELETE FROM inbox WHERE seen < now() - interval '${age}'`;
/** The cleanup comes last, so only the next input makes the inbox forget. */
const keeping = (age: string) => billing([mark, 'if row', debit, expire(age), 'end']);
const keepingLast = (count: number) =>
  billing([
    mark,
    'if row',
    debit,
    'end',
    `DELETE FROM inbox WHERE seq NOT IN (SELECT seq FROM inbox ORDER BY seq DESC LIMIT ${count})`,
  ]);

function slowRelay(condition: string, rows = 'ALL'): PartTexts {
  return {
    'schema:shop': `CREATE TABLE orders (event_id text PRIMARY KEY, customer text, amount integer);
      CREATE TABLE outbox (event_id text, customer text, amount integer, created timestamptz DEFAULT now());
      CREATE TABLE pace AS SELECT timestamptz '2000-01-01' AS sent;`,
    'code:relay': lines(
      `SELECT event_id, customer, amount FROM outbox, pace WHERE ${condition} LIMIT ${rows}`,
      'for each row',
      'send',
      'DELETE FROM outbox WHERE event_id = :event_id',
      'UPDATE pace SET sent = now()',
      'end',
    ),
  };
}
const delayedRelay = slowRelay("created < now() - interval '3 hours'");
const sleepingRelay = {
  'code:relay': lines(
    'SELECT * FROM outbox LIMIT 24',
    'for each row',
    'send',
    'DELETE FROM outbox WHERE event_id = :event_id',
    'end',
    'wait for notification or 5s',
  ),
};
const pacedRelay = slowRelay("sent < now() - interval '10 minutes'", '1');

const atOnce = 'Right after the first delivery, the offsets were reset, so Kafka delivered all records again.';
const dayLater = 'A day later, after a new event, the offsets were reset, so Kafka delivered all records again.';
const lost = (...sentences: string[]) =>
  expect.stringContaining(`lost: Failed condition: replay. ${sentences.join(' ')}`);

withSlowRows(test, { except: ['keeps a day', 'keeps 25 hours'] }).each<[string, PartTexts, string]>([
  ['has no inbox', billing([debit]), lost(atOnce)],
  ['keeps a day', keeping('1 day'), lost(dayLater)],
  ['keeps 25 hours', keeping('25 hours'), 'won'],
  ['keeps two days', keeping('2 days'), 'won'],
  [
    'keeps the last id of each customer',
    billing([`${debit.replace(' WHERE', ', last = :event_id WHERE')} AND last IS DISTINCT FROM :event_id`]),
    lost(dayLater),
  ],
  [
    'forgets an id after its first duplicate',
    billing([mark, 'if row', debit, 'else', 'DELETE FROM inbox WHERE event_id = :event_id', 'end']),
    lost('The offsets were reset twice'),
  ],
  ['keeps ten ids', keepingLast(10), lost('This run began with a backlog of 25 events.', atOnce)],
  ['keeps a hundred ids', keepingLast(100), lost('This run began with a backlog of 101 events.', atOnce)],
  [
    'stores its offsets',
    billing(
      ['UPDATE progress SET next = :offset + 1 WHERE next <= :offset', 'if row', debit, 'end'],
      'CREATE TABLE progress AS SELECT 0 AS next;',
    ),
    'won',
  ],
  [
    'fails on an event that it has forgotten',
    billing(
      [expire('1 hour'), mark, 'if row', 'INSERT INTO ledger VALUES (:event_id)', debit, 'end'],
      `${inbox} CREATE TABLE ledger (event_id text PRIMARY KEY);`,
    ),
    expect.stringMatching(/^lost: Failed condition: replay. A day later.* Line 5 in \w+ fails again on every retry/),
  ],
  [
    'logs every delivery',
    billing(['INSERT INTO log DEFAULT VALUES', mark, 'if row', debit, 'end'], `${inbox} CREATE TABLE log (id serial);`),
    'won',
  ],
  ['keeps a day behind a relay with a delay', { ...keeping('1 day'), ...delayedRelay }, lost(dayLater)],
  ['keeps 25 hours behind a relay with a delay', { ...keeping('25 hours'), ...delayedRelay }, 'won'],
  ['keeps a day behind a relay that sleeps', { ...keeping('1 day'), ...sleepingRelay }, lost(dayLater)],
  ['keeps 25 hours behind a relay that sleeps', { ...keeping('25 hours'), ...sleepingRelay }, 'won'],
  [
    'keeps 24 ids behind a relay that sleeps after 24',
    { ...keepingLast(24), ...sleepingRelay },
    lost('This run began with a backlog of 25 events.', atOnce),
  ],
  ['keeps 25 hours behind a rate-limited relay', { ...keeping('25 hours'), ...pacedRelay }, 'won'],
  [
    'keeps ten ids behind a relay that sends one row per poll',
    { ...keepingLast(22), ...slowRelay('true', '1') },
    lost('This run began with a backlog of 25 events.', atOnce),
  ],
])('a consumer that %s', async (_, texts, expected) => {
  expect(summarize(await grade(texts))).toEqual(expected);
});

test('a loss is an ordinary scenario, in which no record returns after more than 25 hours', {
  tags: 'slow',
}, async () => {
  const result = await grade({ ...keeping('1 day'), ...delayedRelay });
  const { trace, invariants } = await play(server, result.kind === 'lost' ? result.source : '');
  const clocks: Record<string, number[]> = {};
  let clock = 0;
  for (const event of trace) {
    if (event.kind === 'clock-advanced') clock = event.clock;
    for (const record of fetchedRecords(event))
      clocks[`${record.event}`] = [...(clocks[`${record.event}`] ?? []), clock];
  }
  const start = clocks['order-2']?.[0] ?? 0;
  const hours = Object.entries(clocks).map(([id, times]) => [id, times.map((time) => (time - start) / 3_600_000)]);
  expect(Object.fromEntries(hours)).toEqual({ 'order-2': [0, 25], 'order-9': [24.5, 25] });
  expect(invariants.filter(({ verdict }) => verdict === 'violated').map(({ name }) => name)).toEqual([
    'never-overcharged',
  ]);
});

test('a win claims only the duplicates that the consumer saw', { tags: 'slow' }, async () => {
  const describeWin = async (texts: PartTexts, changes = {}) => {
    const result = await gradePart(server, 'build-it-all', texts, ['main', 'many-orders'], {
      ...onlyReplay,
      ...changes,
    });
    return result.kind === 'won' ? result.tried.en : result.kind;
  };
  expect([
    await describeWin(keeping('30 minutes'), { replay: undefined }),
    await describeWin({}),
  ]).toMatchInlineSnapshot(`
    [
      "Your code survived every order of operations, a backlog, ids out of order, and a repeated request a day later; it was not tested with faults, a late duplicate, or a second instance.",
      "Your code survived every order of operations, a backlog, ids out of order, a repeated request a day later, and a replay of all records (at once and up to 25 hours later, also after a backlog of 25); it was not tested with faults, a late duplicate in a new record, or a second instance.",
    ]
  `);
});

test.each<[string, PartTexts, number]>([
  ['no number', {}, 25],
  ['a limit in the code', keepingLast(500), 501],
  ['a limit beyond the longest backlog', keepingLast(4096), 1000],
  ['a column length and a default', billing([debit], 'CREATE TABLE t (id varchar(255), n int DEFAULT 900);'), 25],
  [
    'a limit in a function',
    billing([debit], 'CREATE FUNCTION size() RETURNS int LANGUAGE sql AS $$ SELECT 64 $$;'),
    65,
  ],
  ["the relay's batch", slowRelay('true', '100'), 25],
])('the replayed backlog with %s', (_, texts, length) => {
  const { scenario } = applyPartTexts(loadFile(readScenario('build-it-all'), 'en'), texts);
  expect(chooseBacklogLength(scenario)).toBe(length);
});

describe("in an instructor's challenge", () => {
  const reference = lines(
    'INSERT INTO inbox VALUES (:id) ON CONFLICT DO NOTHING',
    'if row',
    'INSERT INTO done VALUES (:id)',
    'end',
    'commit offset',
  );
  const text = ({
    topics = 't: { partitions: 1 }',
    group = 'topic: t, reset: earliest',
    keys = '',
    more = '',
  }) => `id: own
databases: { d: { schema: "CREATE TABLE inbox (id int PRIMARY KEY, seen timestamptz DEFAULT now()); CREATE TABLE done (id int)" } }
topics: { ${topics} }
groups: { g.1: { ${group} } }
processes: { h: { program: handler, database: d, group: g.1, code: commit offset, ${keys} }, ${more} }
invariants:
  - drained
  - { name: once, when: always, sql: SELECT id FROM done GROUP BY id HAVING count(*) > 1 OR id = 0, message: Twice. }
challenge: { goal: Once., max-faults: 0, replay: { id: 2 }, solution: { code: { h: ${JSON.stringify(reference)} } } }
steps: [{ admin: { produce: { topic: t, value: { id: 1 } } } }, { run: h }]
`;
  const load = (source: string) => loadFile({ ...readScenario('save-boris'), text: source }, 'en');
  async function gradeOwn(source: string, code?: string): Promise<string> {
    const loaded = load(source);
    const texts = code ? { 'code:h': code } : solutionTexts(assertDefined(loaded.scenario.challenge, 'challenge'));
    return (await gradeCode(loaded, texts, server)).kind;
  }

  test.each<[string, Parameters<typeof text>[0]]>([
    ['several partitions', { topics: 't: { partitions: 3 }' }],
    [
      'several topics',
      { topics: 'u: { partitions: 2 }, t: { partitions: 1 }', group: 'topics: [u, t], reset: earliest' },
    ],
    ['auto-commit', { keys: 'consumer: { enable.auto.commit: true }' }],
    ['a subscription', { keys: 'subscribe: true' }],
    [
      'records from before its first offset',
      {
        topics: 't: { partitions: 1, records: [{ value: { id: 0 } }] }',
        group: 'topic: t, reset: earliest, committed: { 0: 1 }',
      },
    ],
  ])('a group with %s gets its records again', { tags: 'slow' }, async (_, options) => {
    const forgetful = lines(expire('1 day'), reference);
    expect([await gradeOwn(text(options)), await gradeOwn(text(options), forgetful)]).toEqual(['won', 'lost']);
  });

  test('a cleanup job runs before the replay', { tags: 'slow' }, async () => {
    const withJob = (age: string) => text({ more: `job: { program: poller, database: d, code: "${expire(age)}" }` });
    expect([await gradeOwn(withJob('2 days')), await gradeOwn(withJob('1 day'))]).toEqual(['won', 'lost']);
  });

  test('there is no replay without the key', async () => {
    const source = text({}).replace('replay: { id: 2 }, ', '');
    expect(await gradeOwn(source, lines('INSERT INTO done VALUES (:id)', 'commit offset'))).toBe('won');
  });

  test.each([
    ['replay: { id: 2 }', 'replay: { id: 1 }', 'the new input of a replay must differ'],
    ['replay: { id: 2 }', 'replay: { di: 2 }', 'unknown key "di"'],
    [
      'goal: Once.',
      'goal: Once., break: once',
      'cannot have "scripted", "sleeps", "losses", "outage", "backlog" or "replay"',
    ],
    [
      'handler, database: d, group: g.1, code: commit offset',
      'poller, database: d, code: SELECT 1',
      '"replay" needs a process that reads a topic',
    ],
  ])('%s cannot become %s', (original, changed, message) => {
    expect(() => load(text({}).replace(original, changed))).toThrow(message);
  });
});
