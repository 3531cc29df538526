import { afterAll, expect, test } from 'vitest';
import { stringify } from 'yaml';
import { findRecoveryStart, measureRecovery } from '../../../../src/simulator/trace/recovery-events.ts';
import { eventsOf } from '../../../../src/simulator/trace/steps.ts';
import { explored } from '../../../support/explore.ts';
import { play } from '../../../support/play.ts';
import { openServer } from '../../../support/server.ts';

const server = openServer();
afterAll(() => server.close());

const poller = (...code: string[]) => ({ program: 'poller', database: 'q', code: code.join('\n') });
const allDone = {
  name: 'all-done',
  when: 'eventually',
  sql: 'SELECT id FROM jobs WHERE NOT done',
  message: 'Not done.',
};
const runsOnce = { 'once-per-fact': { table: 'q.runs', fact: 'id' } };
const runsOnceQuery = { name: 'once', sql: 'SELECT id FROM runs GROUP BY id HAVING count(*) > 1', message: 'Twice.' };
const finishOne = 'UPDATE jobs SET done = true WHERE id = (SELECT min(id) FROM jobs WHERE NOT done AND due <= now())';
const claim = "UPDATE jobs SET due = now() + interval '30s' WHERE NOT done AND due <= now() RETURNING id";
const oneCrash = { faults: ['crash-after'], maxFaults: 1, crashes: 1 } as const;

function queue(jobs: number, delay: string, keys: object): string {
  const schema = `CREATE TABLE jobs (id int, done boolean DEFAULT false, due timestamptz DEFAULT now() + interval '${delay}');
    CREATE TABLE runs (id int, at timestamptz DEFAULT now());
    INSERT INTO jobs SELECT generate_series(1, ${jobs});`;
  return stringify(
    { id: 'queue', databases: { q: { schema } }, invariants: [allDone], steps: [{ run: 'worker' }], ...keys },
    { aliasDuplicateObjects: false },
  );
}

async function summarize(source: string) {
  const { invariants, trace } = await play(server, source);
  const seconds = findRecoveryStart(trace) < 0 ? null : measureRecovery(trace) / 1000;
  return [invariants.map(({ verdict }) => verdict).join(), seconds];
}

const worker = { processes: { worker: poller(finishOne) } };

test.each([
  ['does not start if nothing is missing', queue(1, '0s', worker), ['holds', null]],
  ['doubles its steps until the work is done', queue(1, '30s', worker), ['holds', 31]],
  ['lasts a whole day', queue(1, '24h', worker), ['holds', 86_400]],
  ['ends after a day', queue(1, '25h', worker), ['violated', 86_400]],
  ['lasts as long as the scenario says', queue(1, '30s', { ...worker, recovery: '10s' }), ['violated', 10]],
  ['needs a key', queue(1, '30s', { ...worker, invariants: [{ ...allDone, when: undefined }] }), ['violated', null]],
  ['keeps a poller running while it makes progress', queue(101, '0s', worker), ['holds', 0]],
  [
    'gives a rate-limited worker a step for each job',
    queue(30, '0s', {
      processes: { worker: poller(finishOne, 'if row', "UPDATE jobs SET due = now() + interval '1s'", 'end') },
    }),
    ['holds', 29],
  ],
  [
    'allows twenty retries with a fixed delay',
    queue(1, '0s', {
      processes: {
        worker: poller(
          "UPDATE jobs SET id = id + 1, done = id = 20, due = now() + interval '1 min' WHERE due <= now()",
        ),
      },
    }),
    ['holds', 36_495],
  ],
  [
    'does not skip from a delay to a later deadline',
    queue(1, '10 min', { processes: { worker: poller(`${finishOne} AND now() < due + interval '5 minutes'`) } }),
    ['holds', 601],
  ],
  [
    'ends although a poller is never idle',
    queue(1, '0s', { processes: { worker: poller('INSERT INTO runs VALUES (1)') } }),
    ['violated', 86_400],
  ],
])('recovery %s', async (_, source, expected) => {
  expect(await summarize(source)).toEqual(expected);
});

test('a relay with LIMIT 1 sends all of 101 rows', async () => {
  const relay = poller(
    'SELECT id FROM jobs WHERE NOT done LIMIT 1',
    'if row',
    'send to out',
    'UPDATE jobs SET done = true WHERE id = :id',
    'end',
  );
  const { trace } = await play(
    server,
    queue(101, '0s', { topics: { out: { partitions: 1 } }, processes: { worker: relay } }),
  );
  expect(eventsOf(trace, 'record-appended')).toHaveLength(101);
});

const cleaner = poller("DELETE FROM runs WHERE at < now() - interval '10s' AND EXISTS (SELECT FROM jobs WHERE done)");

test.each([
  ['once-per-fact', runsOnce],
  ['once', runsOnceQuery],
])('a cleanup job that deletes a duplicate does not repair %s', async (name, invariant) => {
  const processes = {
    worker: poller(claim, 'if row', 'INSERT INTO runs VALUES (:id)', 'UPDATE jobs SET done = true', 'end'),
    cleaner,
  };
  const { ends, counterexample } = await explored(
    server,
    queue(1, '0s', { processes, invariants: [allDone, invariant] }),
    { bound: oneCrash },
  );
  expect([
    ends.map(({ violated }) => violated),
    counterexample?.violated,
    counterexample?.run.world.table('q', 'runs').size,
  ]).toEqual([[[], [name]], [name], 1]);
});

test.each([
  ['an unsent row', ['SELECT 1'], 'violated'],
  ['a row that was sent', ['SELECT event_id FROM outbox', 'for each row', 'send to out', 'end'], 'holds'],
])('drained after a cleanup job deletes %s', async (_, relayCode, verdict) => {
  const schema = `CREATE TABLE outbox (event_id text, at timestamptz DEFAULT now(), sent timestamptz);`;
  const source = queue(0, '0s', {
    databases: { q: { schema, roles: { source: { table: 'outbox', event: 'event_id', pending: 'sent' } } } },
    topics: { out: { partitions: 1 } },
    actors: { shop: { database: 'q' } },
    processes: { relay: poller(...relayCode), cleaner: poller("DELETE FROM outbox WHERE at < now() - interval '2s'") },
    invariants: ['drained'],
    recovery: '3s',
    steps: [{ shop: "INSERT INTO outbox VALUES ('e1')" }],
  });
  expect(await summarize(source)).toEqual([verdict, 3]);
});

test('retention does not finish the record that a consumer is stuck on', async () => {
  const source = queue(0, '0s', {
    topics: { t: { partitions: 1, config: { 'retention.ms': 60_000 }, records: [{ value: { event_id: 'e1' } }] } },
    groups: { g: { topic: 't', reset: 'earliest' } },
    processes: { worker: { program: 'handler', database: 'q', group: 'g', code: 'fail\ncommit offset' } },
    invariants: ['drained'],
    recovery: '1d',
  });
  expect(await summarize(source)).toEqual(['violated', 86_400]);
});

test('a counterexample includes what an actor does during recovery', async () => {
  const source = queue(1, '0s', {
    actors: { relay: { database: 'q' } },
    topics: { out: { partitions: 1 } },
    invariants: [allDone, runsOnce],
    steps: [
      { relay: claim, as: 'batch' },
      { relay: { produce: { topic: 'out', value: `\${each.id}` } }, each: 'batch' },
      { relay: `INSERT INTO runs VALUES (\${each.id})`, each: 'batch' },
      { relay: `UPDATE jobs SET done = true WHERE id = \${each.id}`, each: 'batch' },
    ],
  }).replaceAll('jobs', 'outbox');
  const { ends, counterexample } = await explored(server, source, { bound: oneCrash });
  expect([
    ends.map(({ violated }) => violated),
    counterexample?.violated,
    counterexample?.text.match(/advance: .*/g),
  ]).toEqual([[[], ['once-per-fact']], ['once-per-fact'], ['advance: 31s']]);
});

const twice = 'INSERT INTO runs VALUES (1), (1)';

test.each([
  ['sees a commit that a later one undoes', [{ A: twice }, { A: 'DELETE FROM runs' }], 'violated'],
  ['ignores uncommitted rows', [{ A: 'BEGIN' }, { A: twice }, { B: 'DELETE FROM jobs' }, { A: 'ROLLBACK' }], 'holds'],
  [
    'works beside an open transaction',
    [{ B: 'BEGIN' }, { B: 'DELETE FROM jobs' }, { A: twice }, { A: 'DELETE FROM runs' }],
    'violated',
  ],
  [
    'does not wait for a locked table',
    [{ A: 'BEGIN' }, { A: 'LOCK runs' }, { B: 'DELETE FROM jobs' }, { A: 'COMMIT' }],
    'holds',
  ],
])('when: always %s', async (_, steps, verdict) => {
  const source = queue(1, '0s', {
    actors: { A: { database: 'q' }, B: { database: 'q' } },
    invariants: [{ ...runsOnceQuery, when: 'always' }],
    steps,
  });
  expect(await summarize(source)).toEqual([verdict, null]);
  const { ends } = await explored(server, source, { bound: { faults: [], maxFaults: 0, crashes: 0 } });
  expect(ends.some(({ violated }) => violated.includes('once'))).toBe(verdict === 'violated');
});
