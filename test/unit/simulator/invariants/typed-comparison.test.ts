import { readFileSync } from 'node:fs';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { nodeHost } from '../../../../src/common/platform/node/host.ts';
import type { DatabaseServer } from '../../../../src/servers/postgres/database.ts';
import { openPostgres } from '../../../../src/servers/postgres/server/open-postgres.ts';
import {
  allowsOutcome,
  findNewRowEvents,
  newHandlerProgress,
} from '../../../../src/simulator/invariants/handler-contract.ts';
import { compareWithBuiltIn, recordContentKey } from '../../../../src/simulator/invariants/matches-built-in.ts';
import { locateViolations } from '../../../../src/simulator/invariants/violations/locate-violations.ts';
import { eventsOf } from '../../../../src/simulator/trace/steps.ts';
import { sharedServer } from '../../../support/embedded-server.ts';
import { play } from '../../../support/play.ts';
import { openServer } from '../../../support/server.ts';

const uuid = 'A0EEBC99-9C0B-4EF8-BB6D-6BB9BD380A11';
const otherUuid = uuid.replace('A11', 'A12');

/** The column `v` has the first type in the table `a`, and the second in `b`. */
function scenario([one, other = one]: string[], invariants: string, steps: readonly unknown[], roles = ''): string {
  return `id: typed
invariants: [${invariants}]
databases:
  d:
    schema: CREATE DOMAIN own AS ${one}; CREATE TABLE a (v own, id int DEFAULT 1); CREATE TABLE b (v ${other}, id int DEFAULT 1)
    ${roles && `roles: { ${roles} }`}
topics: { t: { partitions: 1 }, out: { partitions: 1 } }
groups: { g: { topic: t, reset: earliest } }
actors: { C: { database: d, group: g } }
steps: ${JSON.stringify(steps.map((step) => ({ C: step })))}`;
}

const insert = (table: string, value: string) => `INSERT INTO ${table} VALUES ('${value}')`;
const send = (json: string, event = 'e1', topic = 't') => ({
  produce: { topic, key: 'k', value: `{"event_id":"${event}","id":1,"v":${json}}` },
});
const commit = { 'commit-offset': 1 };
const role = (name: string, table: string) => `${name}: { table: ${table}, event: v }`;

let server: DatabaseServer;
const verdicts = async (text: string) => (await play(server, text)).invariants.map(({ verdict }) => verdict);

function testData(): void {
  test.each([
    ['numeric(10,2)', '500', '500', 'holds'],
    ['numeric(10,2)', '1.005', '1.005', 'violated'],
    ['numeric', '0.10000000000000000001', '0.100000000000000000010', 'holds'],
    ['numeric', '0.1', '0.10000000000000000001', 'violated'],
    ['numeric', '0', '1e-400', 'violated'],
    ['bigint', '9007199254740992', '9007199254740993', 'violated'],
    ['float8', '9007199254740993', '9007199254740993', 'violated'],
    ['int', '7', '"007"', 'holds'],
    ['text', '7', '"007"', 'violated'],
    ['text', '007', '7', 'violated'],
    ['text', '1.1', '"1.10"', 'violated'],
    ['text', '7', '7', 'holds'],
    ['boolean', 'true', 'true', 'holds'],
    ['uuid', uuid, `"${uuid}"`, 'holds'],
    ['timestamptz', '2026-10-03 09:00', '"2026-10-03T12:00:00+03:00"', 'holds'],
    ['jsonb', '{"a":9007199254740993,"b":1}', '{"b":1.0,"a":9007199254740993}', 'holds'],
    ['jsonb', '["9007199254740993"]', '[9007199254740993]', 'violated'],
  ])('%s %s against the field %s: %s', async (type, stored, field, verdict) => {
    const invariants = `once-per-fact: { table: d.a, fact: v, topic: t },
  copy-matches-source: { copy: d.a, topic: t, key: id },
  copy-matches-source: { name: by-key, copy: d.a, topic: t, key: v },
  counter-matches-events: { counter: d.a.id, topic: t, key: v }`;
    const text = scenario([type], invariants, [send(field), insert('a', stored), commit]);
    expect(await verdicts(text)).toEqual(Array(4).fill(verdict));
  });

  test.each([
    ['numeric(10,2)', 'int', '500', 'holds'],
    ['money', 'int', '1500', 'holds'],
    ['uuid', 'text', uuid, 'holds'],
    ['char(9)', 'text', 'e1', 'holds'],
    ['timestamptz', 'date', '2026-10-03', 'holds'],
    ['json', 'jsonb', '{"b":1,"a":2}', 'holds'],
    ['int', 'text', '007', 'violated'],
  ])('%s and %s columns that store %s: %s', async (one, other, value, verdict) => {
    const invariants = `marker-with-row, copy-matches-source: { copy: d.a, source: d.b, key: id },
  copy-matches-source: { name: by-key, copy: d.b, source: d.a, key: v }`;
    const roles = `${role('marker', 'a')}, ${role('effect', 'b')}`;
    const text = scenario([one, other], invariants, [insert('a', value), insert('b', value)], roles);
    expect(await verdicts(text)).toEqual(Array(3).fill(verdict));
  });

  test('records are compared as JSON', async () => {
    const steps = [send('{"a":1.5,"b":2}'), send('{"b":2,"a":1.50000000000000000}', 'e2', 'out'), commit];
    expect(await verdicts(scenario(['text'], 'once-per-fact: { output: out, fact: v, topic: t }', steps))).toEqual([
      'holds',
    ]);
  });
}

function testEventIds(): void {
  test.each([
    ['uuid', uuid, uuid, 'holds'],
    ['numeric(9,2)', '7', '7', 'holds'],
    ['text', uuid.toLowerCase(), uuid, 'violated'],
  ])('the %s id %s against the event %s: %s', async (type, stored, event, verdict) => {
    const steps = [insert('a', stored), send('1', event), insert('b', stored), commit];
    const roles = `${role('source', 'a')}, ${role('effect', 'b')}`;
    expect(await verdicts(scenario([type], 'no-lost-event, no-phantom-event', steps, roles))).toEqual([
      verdict,
      verdict,
    ]);
  });

  test.each([
    ['sent', [send('1', otherUuid), send('1', uuid)], 'violated'],
    ['repeated', [send('1', uuid), send('1', otherUuid), send('1', uuid.toLowerCase())], 'holds'],
  ])('key-order recognizes a UUID that is %s late', async (_, sends, verdict) => {
    const steps = [insert('a', uuid), insert('a', otherUuid), ...sends];
    expect(await verdicts(scenario(['uuid'], 'key-order', steps, role('source', 'a')))).toEqual([verdict]);
  });

  test('key-order recognizes a UUID that went through a retry topic', async () => {
    const steps = [
      send('1', uuid),
      send('1', otherUuid),
      send('1', uuid, 'out'),
      insert('a', otherUuid),
      insert('a', uuid),
    ];
    expect(await verdicts(scenario(['uuid'], 'key-order', steps, role('effect', 'a')))).toEqual(['violated']);
  });

  test('two spellings of a value are a duplicate, and are printed as stored', async () => {
    const invariants = 'one-row-per-event, once-per-fact: { table: d.a, fact: v }';
    const text = scenario(['numeric'], invariants, [insert('a', '7.0'), insert('a', '7')], role('effect', 'a'));
    const violations = locateViolations(await play(server, text));
    expect(violations.map(({ evidence, rows }) => [evidence.args, ...rows.map(({ values }) => values[0])])).toEqual([
      [{ table: 'd.a', event: '7.0', count: '2' }, '7.0', '7'],
      [{ table: 'd.a', fact: 'v=7.0', count: '2', events: '7.0, 7' }, '7.0', '7'],
    ]);
  });
}

function testOn(open: () => Promise<DatabaseServer>): void {
  beforeAll(async () => {
    server = await open();
  });
  afterAll(() => server.close());
  testData();
  testEventIds();
}

describe('on PGlite', () => {
  testOn(async () => openServer());

  test.each([
    ['matches', '7', 'holds', true],
    ['does not match', '8', 'violated', false],
  ])(
    "an external handler's row 7.0 %s the event and the built-in variant's row %s",
    async (_, event, verdict, isAllowed) => {
      const steps = [send('1', '7'), 'fetch', insert('a', '7.0')];
      const { trace, world } = await play(server, scenario(['numeric'], '', steps, role('effect', 'a')));
      const newRows = findNewRowEvents(eventsOf(trace, 'rows-committed').at(-1)!, world);
      const progress = {
        ...newHandlerProgress(),
        commits: [{ operation: 1, newRows, isKnown: true, isConfirmed: true }],
      };
      const rows = [{ table: 'a', event, columns: ['v'], values: [event] }];
      const resultsByRecord = new Map([[recordContentKey(world.recordsOf('7')[0]!), { kind: 'valid', rows } as const]]);
      const comparison = compareWithBuiltIn([{ processes: ['C'], database: 'd', resultsByRecord }], trace, world);
      expect(comparison?.verdict).toBe(verdict);
      expect(allowsOutcome(progress, 'applied', event, ['effect'])).toBe(isAllowed);
    },
  );

  test('the trace does not depend on the OID of an enum', async () => {
    const text = scenario(['mood'], '', [insert('a', 'ok')]).replace(
      'schema:',
      "schema: CREATE TYPE mood AS ENUM ('ok');",
    );
    expect((await play(server, text)).trace).toEqual((await play(server, text)).trace);
  });

  const challenge = readFileSync(
    new URL('../../../../scenarios/challenges/keep-every-order.yaml', import.meta.url),
    'utf8',
  );
  const challengeWith = (type: string) => challenge.replace(/amount +int\w*/g, `amount ${type}`);

  test.each([
    ['a challenge accepts an expected amount that is stored with decimals', challengeWith('numeric(10,2)'), true],
    ['a challenge rejects an amount that the column type rounds', challengeWith('numeric(10,-3)'), false],
    [
      'another scenario compares expected tables as text, so 5.00 is not 5',
      `${scenario(['numeric(10,2)'], '', [insert('a', '5')])}\nend: { tables: { d.a: [[5, 1]] } }`,
      false,
    ],
  ])('%s', async (_, text, isMet) => {
    const expectations = eventsOf((await play(server, text)).trace, 'expectation');
    expect(expectations.flatMap(({ subject, met }) => (subject.includes('.') ? met : []))).toEqual([isMet]);
  });
});

describe('on a server', { tags: 'slow' }, () => {
  testOn(async () => openPostgres((await sharedServer()).url, { host: nodeHost }));
});
