// `send` in a handler and `respond` in an endpoint.

import { afterAll, describe, expect, test } from 'vitest';
import { limits } from '../../../../../src/common/base/limits.ts';
import { responseText } from '../../../../../src/common/model/response.ts';
import type { Run } from '../../../../../src/simulator/engine/run.ts';
import { buildPicture } from '../../../../../src/simulator/report/picture/picture.ts';
import { loadScenario } from '../../../../../src/simulator/scenario/load.ts';
import { receivedResponse } from '../../../../../src/simulator/trace/step-facts.ts';
import { eventsOf } from '../../../../../src/simulator/trace/steps.ts';
import { loadValidScenario, operationLines, outcomes, play } from '../../../../support/play.ts';
import { openServer } from '../../../../support/server.ts';

const server = openServer();
afterAll(() => server.close());

function listErrors(text: string) {
  const loaded = loadScenario(text);
  return loaded.kind === 'diagnostics' ? loaded.diagnostics : [];
}

const withHandler = (code: string, keys = 'topic: out') => `id: send
databases: { d: { schema: "CREATE TABLE t (event_id text, n int)" } }
topics: { in: { partitions: 1 }, out: { partitions: 1 }, Bad.orders-v1: { partitions: 1 } }
groups: { g: { topic: in, reset: earliest, dead-letter: Bad.orders-v1 } }
processes:
  p:
    program: handler
    database: d
    group: g
    ${keys}
    code: |
      ${code.replaceAll('; ', '\n      ')}
invariants: [drained]
steps:
  - shop: { produce: { topic: in, key: k, headers: [{ trace: t1 }], value: { event_id: e1, n: many } } }
  - run: p`;

function listSent({ trace }: Run) {
  const records = eventsOf(trace, 'record-appended').slice(1);
  return records.map(({ record: { topic, key, value, headers } }) => ({ topic, key, value, headers: headers.length }));
}

const original = { key: 'k', value: '{"event_id":"e1","n":"many"}', headers: 1 };

describe('send in a handler', () => {
  test('forwards the record unchanged, or sends the rows of a loop', async () => {
    const code =
      'send; SELECT :event_id AS event_id, 7 AS n; for each row; send; send to out key :key; end; commit offset';
    const run = await play(server, withHandler(code));
    expect({ sent: listSent(run), outcomes: outcomes(run), verdict: run.verdict }).toEqual({
      sent: [
        { topic: 'out', ...original },
        { topic: 'out', key: null, value: '{"event_id":"e1","n":7}', headers: 0 },
        { topic: 'out', key: 'k', value: '{"event_id":"e1","n":7}', headers: 0 },
      ],
      outcomes: ['applied'],
      verdict: 'as-expected',
    });
  });

  test('rejects a record that an error handler sends to the dead-letter topic', async () => {
    const code =
      'INSERT INTO t VALUES (:event_id, :n); commit offset; on bad data; send to Bad.orders-v1; commit offset';
    const run = await play(server, withHandler(code, ''));
    expect({ sent: listSent(run), outcomes: outcomes(run), verdict: run.verdict }).toEqual({
      sent: [{ topic: 'Bad.orders-v1', ...original }],
      outcomes: ['rejected'],
      verdict: 'as-expected',
    });
  });

  test('stops if it feeds its own topic forever', async () => {
    const { invariants } = await play(server, withHandler('send to in; commit offset'));
    expect(invariants).toMatchObject([{ name: 'drained', verdict: 'violated' }]);
  });

  test('a drain ends although a poller sends a record and then fails on every pass', async () => {
    const code = 'SELECT 1 AS n; send; SELECT 1/0';
    const poller = `processes:\n  relay: { program: poller, database: d, topic: in, code: "${code}" }`;
    const run = await play(server, withHandler('commit offset').replace('processes:', poller));
    expect(listSent(run)).toHaveLength(limits.drainRounds + 1);
  });

  test('treats a record without a field as bad data', async () => {
    const code = 'SELECT :amount; commit offset; on bad data; send to Bad.orders-v1; commit offset';
    const run = await play(server, `${withHandler(code, '')}\nevents: { e2: { topic: in, value: { amount: 1 } } }`);
    expect([run.verdict, ...outcomes(run)]).toEqual(['as-expected', 'rejected']);
  });

  test.each([
    ['send', 'this process has no default topic; write "send to in" or "send to out" or "send to Bad.orders-v1"'],
    ['send to nowhere', 'there is no topic "nowhere"; the topics are: in, out, Bad.orders-v1'],
    ['send out', 'write only this on the line: "send", "send to TOPIC", "send to TOPIC key :name"'],
    ['respond 200', 'only an endpoint has a client to respond to'],
  ])('%j is an error at its own line', (line, why) => {
    const text = withHandler(`SELECT 1; ${line}; commit offset`, '');
    const found = listErrors(text).map(({ code, args, span }) => ({
      code,
      args,
      source: text.slice(span.start, span.end),
    }));
    expect(found).toMatchObject([{ code: 'wrong-code', args: { line: 2, why: { en: why } }, source: line }]);
  });
});

const withEndpoint = (code: string, step = '', rest = '') => `id: respond
databases: { d: { schema: CREATE TABLE t (n int PRIMARY KEY) } }
processes: { api: { program: endpoint, database: d, code: "${code}" } }
${rest}
steps:
  - run: api
    request: { n: 1 }
    ${step}`;

describe('respond', () => {
  test.each([
    ['respond', ['200'], 0],
    ['INSERT INTO t VALUES (:n) RETURNING n; respond 201', ['201 {"n":1}'], 1],
    ['BEGIN; INSERT INTO t VALUES (:n) RETURNING n; COMMIT; respond 201', ['201 {"n":1}'], 1],
    ['SELECT FROM t; if no row; respond 404; end; INSERT INTO t VALUES (:n); respond', ['404'], 0],
    ['respond 202; INSERT INTO t VALUES (:n)', ['202'], 1],
    ['respond 202; SELECT 1/0; on any error; respond 500', ['202'], 0],
    ['SELECT 1/0; respond', ['500'], 0],
    ['SELECT 1/0; respond; on bad data; respond 400', ['400'], 0],
    ['SELECT 1/0', [], 0],
    ['SELECT 1 AS a,\\nrespond\\nFROM (SELECT 2 AS respond) x\\nrespond', ['200 {"a":1,"respond":2}'], 0],
  ])('%j', async (code, responses, rows) => {
    const { trace, world } = await play(server, withEndpoint(code));
    const received = eventsOf(trace, 'operation').flatMap((operation) => receivedResponse(operation) ?? []);
    expect({ responses: received.map(responseText), rows: world.table('d', 't').size }).toEqual({ responses, rows });
  });

  const insert = 'INSERT INTO t VALUES (:n) RETURNING n; respond 201';

  test('can be lost, and the endpoint does not notice', async () => {
    const step = 'fault: { respond: lost-reply }\n    expect: { response: none }';
    const { trace, verdict } = await play(server, withEndpoint(`${insert}; SELECT 1`, step));
    expect([verdict, ...operationLines(trace)]).toEqual([
      'as-expected',
      'sql ok/done',
      'respond no-reply/done',
      'sql ok/done',
    ]);
  });

  test('is one arrow to the client in a picture', async () => {
    const text = `${withEndpoint(insert, 'fault: { respond: lost-reply }')}\n  - { run: api, request: { n: 2 } }`;
    const run = await play(server, text, { withPicture: true });
    const options = { target: 'respond', variant: null, lang: 'en' } as const;
    const report = { scenario: loadValidScenario(text), runs: [run], options };
    const { cast, moments } = buildPicture(report, run, run.sessions!);
    expect(cast.map(({ id }) => id)).toEqual([':client', 'api', 'db:d']);
    expect(moments.filter(({ message }) => message?.to === ':client')).toMatchObject([
      { label: { en: 'respond 201' }, message: { oneWay: true, server: 'nothing', differs: true } },
      { message: { oneWay: true, server: 'done', serverHas: { en: 'Got 201 {"n":2}' } } },
    ]);
  });

  test.each([
    ['201', []],
    ['2xx', []],
    ['{ status: 201, body: { n: 1 } }', []],
    ['none', [['none', '201']]],
    ['4xx', [['4xx', '201']]],
    ['{ status: 201, body: { n: 2 } }', [['{"n":2}', '{"n":1}']]],
    ['{ status: 201, body: { m: 1 } }', [['{"m":1}', '{}']]],
  ])('is compared with %s', async (expected, differences) => {
    const { trace } = await play(server, withEndpoint(insert, `expect: { response: ${expected} }`));
    const unmet = eventsOf(trace, 'expectation').filter(({ met }) => !met);
    expect(unmet.map(({ expected, found }) => [...expected, ...found])).toEqual(differences);
  });

  test.each(['lost-request', 'crash-after', '{ error: 53300 }', '{ delay: 1s }'])(
    'cannot have the fault %s',
    (fault) => {
      const diagnostics = listErrors(withEndpoint(insert, `fault: { respond: ${fault} }`));
      expect(diagnostics).toMatchObject([{ code: 'impossible-fault', args: { why: 'response' } }]);
    },
  );

  test.each([
    [insert, '', 'holds'],
    ['respond 201', '', 'violated'],
    ['respond 201', 'fault: { respond: lost-reply }', 'not-exercised'],
    ['respond 409', '', 'not-exercised'],
    ['respond 202; INSERT INTO t VALUES (:n)', 'fault: { sql: crash-before }', 'violated'],
  ])('once-per-fact requires a row for a 2xx response: %j %s', async (code, step, verdict) => {
    const invariant = 'invariants: [once-per-fact: { table: d.t, fact: n, endpoint: api }]';
    expect((await play(server, withEndpoint(code, step, invariant))).invariants).toMatchObject([{ verdict }]);
  });
});
