import { afterAll, expect, test } from 'vitest';
import { defaultFaults } from '../../../../src/common/model/fault.ts';
import { violatedInvariants } from '../../../../src/explore/violations.ts';
import { loadScenario } from '../../../../src/simulator/scenario/load.ts';
import { explored } from '../../../support/explore.ts';
import { play } from '../../../support/play.ts';
import { openServer } from '../../../support/server.ts';
import { commandOn, verdictTexts } from '../../../support/shop.ts';

const server = openServer();
afterAll(() => server.close());

function outbox(column: string, pending: string, steps = '', more = ''): string {
  return `id: outbox
databases:
  db:
    schema: |
      CREATE TYPE state AS ENUM ('new', 'retry', 'sent');
      CREATE TABLE outbox (event_id text PRIMARY KEY, tries int DEFAULT 0, ${column}); ${more}
    roles: { source: { table: outbox, pending: ${pending} } }
topics: { orders: { partitions: 1 } }
actors: { A: { database: db } }
invariants: [no-lost-event]
steps:
  - A: INSERT INTO outbox (event_id) VALUES ('e1')
${steps}`;
}

test.each([
  ['s smallint NOT NULL DEFAULT 0', '{ s: 0 }', '1'],
  ['s boolean NOT NULL DEFAULT false', '{ s: false }', 'true'],
  ['s boolean NOT NULL DEFAULT true', '{ s: yes }', 'false'],
  ['s boolean', '{ s: [null, 0] }', 'true'],
  ['s numeric(4, 2) DEFAULT 10', '{ s: 10 }', '1'],
  ["s text DEFAULT 'retry'", '{ s: [new, retry] }', "'NEW'"],
  ["s text DEFAULT 'false'", '{ s: false }', "'f'"],
  ["s text DEFAULT ''", '{ s: "" }', 'NULL'],
  ["s text DEFAULT 'it''s'", `{ s: "it's" }`, "'it'"],
  ["s char(8) DEFAULT 'NEW'", '{ s: NEW }', "'SENT'"],
  ["s state DEFAULT 'new'", '{ s: [new, retry] }', "'sent'"],
  ["s timestamptz DEFAULT '1970-01-01Z'", '{ s: 1970-01-01T00:00:00Z }', 'now()'],
  ['s timestamptz', '{ s: null, tries: [0, 1, 2] }', 'now()'],
])('a row with %s waits for pending: %s, and not with %s', async (column, pending, sent) => {
  expect(loadScenario(outbox(column, pending))).toMatchObject({ warnings: [] });
  expect(await verdictTexts(server, outbox(column, pending))).toEqual(['holds']);
  expect(await verdictTexts(server, outbox(column, pending, `  - A: UPDATE outbox SET s = ${sent}`))).toEqual([
    'violated',
    'e1 counts as published in db.outbox, but it is not in Kafka.',
  ]);
});

test('drained, show and explore know the values too', async () => {
  const steps = `  - { A: "SELECT event_id FROM outbox WHERE NOT s", as: row }
  - { A: { produce: { topic: orders, value: { event_id: "\${each.event_id}" } } }, each: row }
  - { A: "UPDATE outbox SET s = true WHERE event_id = \${each.event_id}", each: row }`;
  const text = (more: string) => outbox('s boolean DEFAULT false', '{ s: false }', more);
  expect(await verdictTexts(server, text('').replace('no-lost-event', 'drained'))).toEqual([
    'violated',
    'e1 is still unpublished in db.outbox.',
  ]);
  expect((await commandOn('show', text(''))).out).toContain('source outbox (event_id), pending {s: [false]}');
  const bound = { faults: defaultFaults, maxFaults: 1, crashes: 1 };
  expect(violatedInvariants(await explored(server, text(steps), { bound }))).not.toContain('no-lost-event');
});

test.each([
  ['s state', '{ s: [new, retyr] }', 'roles: pending: s: invalid input value for enum state: "retyr"'],
  ['s smallint', '{ s: false }', 'roles: pending: s: invalid input syntax for type smallint: "false"'],
  ['s smallint', '{ z: 0 }', 'roles: no-column'],
])('%s cannot have pending: %s', async (column, pending, message) => {
  await expect(play(server, outbox(column, pending))).rejects.toThrow(message);
});

test.each(['{}', '{ s: [] }', '{ s: { not: 1 } }', '[{ s: 0 }]'])('pending: %s is one error', (pending) => {
  expect(loadScenario(outbox('s int', pending))).toMatchObject({ kind: 'diagnostics', diagnostics: [{}] });
});

test.each([
  ['s smallint NOT NULL DEFAULT 0', '', 'not-null 0'],
  ["s text DEFAULT 'new'::text NOT NULL", '', 'not-null new'],
  ['"s" numeric(3, 1) CONSTRAINT c NOT NULL', '', 'not-null VALUE'],
  ['s boolean DEFAULT FALSE', '', 'default false'],
  ['s timestamptz DEFAULT now()', '', 'default VALUE'],
  [
    'x int',
    'ALTER TABLE ONLY public.outbox ADD y int, ADD COLUMN IF NOT EXISTS s int NOT NULL DEFAULT -1',
    'not-null -1',
  ],
  ['s int', 'ALTER TABLE outbox ALTER COLUMN s SET NOT NULL, ALTER s SET DEFAULT 2', 'not-null 2'],
  ['x int NOT NULL', 'ALTER TABLE outbox RENAME x TO s', 'not-null VALUE'],
  ['s int NOT NULL DEFAULT 0', 'ALTER TABLE outbox ALTER s DROP NOT NULL, ALTER s DROP DEFAULT', null],
  ['s int NOT NULL', 'ALTER TABLE outbox DROP s; ALTER TABLE outbox ADD s date', null],
  ['s int DEFAULT NULL CHECK (s IS NOT NULL OR tries = 0), x int NOT NULL', '', null],
  ['s int REFERENCES other ON DELETE SET DEFAULT', '', null],
  ['s int', 'CREATE TABLE other (s int NOT NULL)', null],
])('pending: s with %s; %s warns: %s', (column, more, warning) => {
  const loaded = loadScenario(outbox(column, 's', '', more));
  const found = loaded.kind === 'scenario' ? loaded.warnings : loaded.diagnostics;
  const said = found.flatMap((diagnostic) =>
    diagnostic.code === 'never-pending' ? `${diagnostic.args.why} ${diagnostic.args.value}` : [],
  );
  expect(said).toEqual(warning === null ? [] : [warning]);
});
