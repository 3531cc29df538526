import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { nodeHost } from '../../../../../src/common/platform/node/host.ts';
import { applyReplayToken, encodeReplayToken } from '../../../../../src/explore/replay.ts';
import { CachingServerPool } from '../../../../../src/explore/reply-cache/caching-server-pool.ts';
import type { DatabaseServer } from '../../../../../src/servers/postgres/database.ts';
import { openPostgres } from '../../../../../src/servers/postgres/server/open-postgres.ts';
import { eventsOf } from '../../../../../src/simulator/trace/steps.ts';
import { sharedServer } from '../../../../support/embedded-server.ts';
import { codeScenario, exploreCode, listReplies, requestStep, runCode } from '../../../../support/inline-code.ts';
import { loadValidScenario } from '../../../../support/play.ts';
import { openServer } from '../../../../support/server.ts';

const uuid = '00000000-0000-4000-8000-000000000001';
const record = { n: 2, half: 0.5, big: 3e9, yes: true, no: null, doc: { a: 1 }, list: [7], price: '1.50', uuid };
const recordSteps = [`{ x: { produce: { topic: t, value: '${JSON.stringify(record)}' } } }`, '{ run: h }'];

const exactRecord =
  '{"id":1234567890123456789,"nine":9,"ten":10.0,"more":10.50,"kilo":1e3,"word":"e1","price":"10.50","doc":{"9":1.50}}';
const exactSteps = [`{ x: { produce: { topic: t, value: '${exactRecord}' } } }`, '{ run: h }'];

const exactCases = [
  ['SELECT :id, :ten, :more, :doc', '1234567890123456789|10.0|10.50|{"9":1.50}'],
  ['SELECT :nine > :ten, :nine > :more, :ten = :offset + 10, :nine BETWEEN :offset AND :id', 'f|f|t|t'],
  ['SELECT greatest(:nine, :more), :nine < :price, :nine = :word', '10.50|t|f'],
  ['SELECT -:nine, greatest(:nine, :more), :nine < :price, :nine = :word', '-9|10.50|t|f'],
  ['SELECT :more > 10, 0 < :id, :more BETWEEN 1 AND 11, :more IN (10, 11)', 't|t|t|f'],
  ['WITH x AS (SELECT :nine AS a, :ten AS b) SELECT a < b FROM x, accounts WHERE id <> :id', 't'],
  ['SELECT :nine AS a, count(*) + 9 AS b FROM accounts; SELECT :a < :b', '9|10', 't'],
  ["SELECT :doc::jsonb ->> :nine, :nine || :ten, :nine = '09'", '1.50|910.0|f'],
  [
    'INSERT INTO accounts VALUES (:kilo, :kilo); SELECT * FROM accounts WHERE id = :kilo',
    'INSERT 0 1',
    '1e3|1000|null',
  ],
  ['UPDATE accounts SET id = :ten, balance = :ten RETURNING id, balance, :ten::int', '10.0|10|10'],
  ['SELECT :ten AS n; UPDATE accounts SET balance = :n RETURNING balance', '10.0', '10'],
  ['SELECT :ten::information_schema.cardinal_number, repeat(:word, - -:ten)', `10|${'e1'.repeat(10)}`],
  ['UPDATE accounts SET balance = :more', '22P02'],
  ["SELECT '10.0' AS n; UPDATE accounts SET balance = :n", '10.0', '22P02'],
];

const requestCases = [
  ['SELECT jsonb_build_array(:id, :amount, :rate, :digits, :zip, :paid)', '["e1", 500, 1.50, "500", "007", true]'],
  ['SELECT -:amount, to_jsonb(:amount), to_jsonb(:digits)', '-500|500|"500"'],
  ["SELECT concat(:id, :amount), format('%s/%s', :id, :rate)", 'e1500|e1/1.50'],
  ['SELECT :amount * :rate, :rate * :amount, :amount * :amount * :rate', '750.00|750.00|375000.00'],
  ['SELECT :amount - :digits, :digits - :amount, :digits - :digits', '0|0|0'],
  ["SELECT now() + :amount * interval '1s' - now(), -:amount", '00:08:20|-500'],
  ['INSERT INTO accounts SELECT :amount, -:amount RETURNING *', '500|-500|null'],
  [
    'WITH x AS (SELECT :amount AS amount) UPDATE accounts SET balance = balance - x.amount FROM x RETURNING balance',
    '400',
  ],
  [
    'UPDATE accounts SET balance = balance - n FROM (VALUES (:id, :amount)) v (k, n) WHERE id = k RETURNING balance',
    '400',
  ],
  ['UPDATE accounts SET balance = CASE WHEN :paid THEN :amount ELSE :amount END RETURNING balance', '500'],
  ['SELECT 1 + COALESCE(:amount, :rate), :amount IS NULL', '501|f'],
  ['SELECT -:amount FROM accounts WHERE id <> :amount AND balance > :digits', '-500'],
  ['UPDATE accounts SET id = concat(:id), balance = :rate', '22P02'],
  ['SELECT -:id', '22P02'],
  ['SELECT balance * :amount IS NULL, balance = :digits IS NOT NULL, :id IS NULL FROM accounts', 'f|t|f'],
  ['SELECT -:amount IS NULL, :amount * :rate IS NULL, 1 BETWEEN 0 AND :amount IS NULL', 'f|f|f'],
  ['SELECT 1000 AS balance; SELECT :balance - :amount WHERE :balance >= :amount', '1000', '500'],
  [
    `SELECT '${uuid}'::uuid AS u, ARRAY[1, 2] AS a, 'glad'::mood AS m, 'ab'::char(2) AS c, NULL::date AS d
     SELECT pg_typeof(:u), to_jsonb(:a), :a[2], enum_first(:m), concat(:c), pg_typeof(:d)`,
    `${uuid}|{1,2}|glad|ab|null`,
    'uuid|[1, 2]|2|sad|ab|date',
  ],
  [
    "SELECT timestamptz '2020-01-02Z' AS at, interval '1 day' AS span; SELECT :at - :span, extract(year FROM :at)",
    '2020-01-02 00:00:00+00|1 day',
    '2020-01-01 00:00:00+00|2020',
  ],
  ['SELECT -:amount AS id; for each row; SELECT to_jsonb(:id); end', '-500', '-500'],
  [
    `BEGIN; LOCK TABLE accounts; SELECT balance FROM balances
     INSERT INTO accounts VALUES (:id) ON CONFLICT ON CONSTRAINT accounts_pkey
     DO UPDATE SET balance = :balance - :amount RETURNING balance; COMMIT`,
    'LOCK TABLE',
    '900',
    '400',
  ],
];

function testOn(open: () => Promise<DatabaseServer>): void {
  let server: DatabaseServer;
  beforeAll(async () => {
    server = await open();
  });
  afterAll(() => server.close());

  test.for(requestCases)('an endpoint runs %s', async ([code = '', ...replies]) => {
    expect(await listReplies(server, codeScenario(code))).toEqual(replies);
  });

  test.each([
    ['SELECT jsonb_build_array(:n, :half, :yes, :no, :doc, :list, :offset)', '[2, 0.5, true, null, {"a": 1}, [7], 0]'],
    ['SELECT :n * :big, :n - :no, -:no, -:price', '6000000000|null|null|-1.50'],
    ["SELECT :doc ->> 'a', :list ->> :offset, :value ->> 'n'", '1|7|2'],
    ['SELECT :list ->> :offset IS NULL, :n * :no IS NULL, :no IS NULL', 'f|t|t'],
    ['UPDATE accounts SET token = :uuid, id = concat(:uuid) RETURNING *', `${uuid}|900|${uuid}`],
    ['UPDATE accounts SET token = u FROM (VALUES (:uuid)) v (u) RETURNING token', uuid],
  ])('a handler runs %s', async (code, reply) => {
    expect(await listReplies(server, codeScenario('send', recordSteps, `${code}; commit offset`))).toEqual([reply]);
  });

  test.for(exactCases)('numbers stay exact in %s', async ([code, ...replies]) => {
    expect(await listReplies(server, codeScenario('send', exactSteps, `${code}; commit offset`))).toEqual(replies);
  });

  test("send keeps a request's numbers and strings", async () => {
    const steps = ['{ run: p, request: { id: 1234567890123456789, price: 10.50, digits: "9" } }', '{ run: h }'];
    const scenario = codeScenario('send', steps, 'SELECT jsonb_build_array(:id, :price, :digits); commit offset');
    expect(await listReplies(server, scenario)).toEqual(['[1234567890123456789, 10.50, "9"]']);
  });

  test('numbers stay exact in the statement of an actor', async () => {
    const update = 'UPDATE accounts SET id = ${r.value.more}, balance = ${r.value.ten} RETURNING id, balance';
    const steps = [`{ a: { produce: { topic: t, value: '${exactRecord}' } }, as: r }`, `{ a: "${update}" }`];
    const { trace } = await runCode(server, codeScenario('send', steps));
    expect(eventsOf(trace, 'operation').at(-1)?.result).toEqual({
      kind: 'sql',
      tag: 'UPDATE 1',
      columns: ['id', 'balance'],
      rows: [['10.50', '10']],
    });
  });

  test('an integer column stays a number in a sent record', async () => {
    const relay = 'SELECT balance FROM accounts; for each row; send; end';
    const handler = 'SELECT :value, to_jsonb(:balance); commit offset';
    const source = codeScenario(relay, [requestStep, '{ run: h }'], handler);
    expect(await listReplies(server, source)).toEqual(['900', '{"balance":900}|900']);
  });

  test.each([
    ['LOCK TABLE accounts', '1'],
    ['LOCK TABLE accounts IN SHARE MODE', '2'],
    ['SELECT FROM accounts FOR UPDATE', '3'],
  ])('a statement waits after %s', async (lock, mark) => {
    const steps = ['{ a: BEGIN }', `{ a: ${lock} }`, requestStep, '{ a: COMMIT }'];
    const source = codeScenario(`UPDATE accounts SET balance = -:amount RETURNING balance, ${mark}`, steps);
    expect(await listReplies(server, source)).toEqual(['waiting', `-500|${mark}`]);
  });

  test('the snapshot is not taken before the statement is sent', async () => {
    const code = 'BEGIN ISOLATION LEVEL REPEATABLE READ; SELECT balance, -:n FROM accounts; COMMIT';
    const pause = '{ run: { process: p, request: { n: 1 }, until: { operation: sql, occurrence: 2 } } }';
    const steps = [pause, '{ a: UPDATE accounts SET balance = 0 }', '{ run: p }'];
    expect(await listReplies(server, codeScenario(code, steps))).toEqual(['SET', '0|-1']);
  });

  test.each([
    ['SELECT 2 * :amount IS NULL, :id IS NULL, nope', 'column "nope" does not exist'],
    ['SELECT -:amount, nope', 'column "nope" does not exist'],
    ['SELECT to_jsonb(:amount), nope(1)', 'function nope(integer) does not exist'],
    ['SELECT -:amount, id + 1 FROM accounts WHERE id = :rate', 'operator does not exist: text + integer'],
    ['SELECT id + 1 FROM accounts JOIN balances ON id = :rate', 'operator does not exist: text + integer'],
    ['SELECT :amount FROM :id', 'syntax error at or near ":id"'],
    ['SELECT :amount FROM $1', 'syntax error at or near "$1"'],
  ])('%s reports the error of its author', async (code, message) => {
    const { notes } = await runCode(server, codeScenario(code));
    expect(notes.map((note) => note.message)).toEqual([message]);
  });
}

describe('the embedded engine', () => testOn(async () => openServer()));

describe('a server', { tags: 'slow' }, () => {
  testOn(async () => openPostgres((await sharedServer()).url, { host: nodeHost }));
});

describe('the simulator', () => {
  const server = openServer();
  afterAll(() => server.close());

  test('sends only the needed casts, traces none, and does not describe a statement again', async () => {
    const source = codeScenario('SELECT :amount, :rate + 1.0; SELECT -:amount, :amount + 1, :id');
    const caching = new CachingServerPool(server).serverFor(loadValidScenario(source));
    const { trace } = await runCode(caching, source);
    expect(eventsOf(trace, 'operation').flatMap(({ sql }) => sql?.text ?? [])).toEqual([
      'SELECT $1, $2 + 1.0',
      'SELECT -$1, $2 + 1, $3',
    ]);
    // Without its databases, the server would reject every request.
    await server.reset();
    expect((await runCode(caching, source)).trace).toEqual(trace);
    const echo = 'SELECT current_query(), :amount; SELECT current_query(), -:amount, :amount + 1, :id';
    expect(await listReplies(server, codeScenario(echo))).toEqual([
      'SELECT current_query(), ($1::numeric)|500',
      'SELECT current_query(), -($1::integer), $2 + 1, $3|-500|501|e1',
    ]);
  });

  test('traces a cast before IS NULL only where it changes nothing', async () => {
    const { trace } = await runCode(
      server,
      codeScenario("SELECT :amount IS NULL, 'a' || :id IS NULL, 2 * :amount IS NULL"),
    );
    expect(eventsOf(trace, 'operation').flatMap(({ sql }) => sql?.text ?? [])).toEqual([
      "SELECT $1::text IS NULL, 'a' || $2::text IS NULL, 2 * $3 IS NULL",
    ]);
  });

  test('does not wait to describe a locked table with a qualified name', async () => {
    const code = 'BEGIN; LOCK accounts; SELECT balance FROM d.accounts WHERE id = :id; SELECT -:amount; COMMIT';
    expect(await listReplies(server, codeScenario(code))).toEqual(['LOCK TABLE', '900', '-500']);
  });

  test('keeps the types of a request in a replay token', async () => {
    const source = codeScenario('SELECT jsonb_build_array(:amount, :rate, :digits, :zip, :paid)');
    const scenario = loadValidScenario(source);
    const steps = scenario.branches[0]!.steps.flatMap((step) =>
      step.action === 'run' && step.request ? { run: step.actor, request: step.request } : [],
    );
    const base = { source, scenario, branch: null, variant: null, processes: 1 };
    const token = encodeReplayToken(base, { schedule: { steps, without: {} }, violated: [] });
    const replay = applyReplayToken(source, scenario, token);
    expect('text' in replay && (await listReplies(server, replay.text))).toEqual(['[500, 1.50, "500", "007", true]']);
  });

  test('explores with the types of the request, also under a table lock', async () => {
    const code = 'BEGIN; LOCK accounts; UPDATE accounts SET id = jsonb_build_array(:rate, :digits); COMMIT';
    const source = `${codeScenario(code)}invariants:
  - name: typed
    sql: SELECT id FROM accounts WHERE id NOT IN ('e1', '[1.50, "500"]')
    message: A type was lost.`;
    expect(await exploreCode(server, source)).toEqual({ complete: true, violated: [] });
  });

  test('quotes the code as it was written when a search stops', async () => {
    const text = 'SELECT -:amount, :id IS NULL, nope';
    const error = await exploreCode(server, codeScenario(text)).catch((thrown) => thrown);
    expect(error.statement).toEqual({ text, position: text.indexOf('nope') + 1 });
  });
});
