import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { limits } from '../../../../../src/common/base/limits.ts';
import type { PgliteServer } from '../../../../../src/servers/postgres/pglite/pglite-server.ts';
import type { Run } from '../../../../../src/simulator/engine/run.ts';
import { operationLines, play } from '../../../../support/play.ts';
import { openServer } from '../../../../support/server.ts';

let server: PgliteServer;
beforeAll(() => {
  server = openServer();
});
afterAll(() => server.close());

/** Outbox rows that are pending from the start. */
function waiting(count: number): string {
  const row = (n: number) => `{event_id: e${n}, ticket_id: k, payload: '{"event_id": "e${n}"}'}`;
  return Array.from({ length: count }, (_, index) => row(index + 1)).join(', ');
}

/** An outbox relay `r` with the given options. `rest` adds other participants. */
function world(programOptions: string, steps: string, { rows = 2, rest = '' } = {}): string {
  return `id: small
title: small
teaches: small
databases: {tickets: {schema: tickets, rows: {outbox: [${waiting(rows)}]}}}
topics: {t: {partitions: 1}}
processes:
  r: {program: relay, database: tickets, topic: t${programOptions}}
${rest}
steps:
${steps}`;
}

const another = '  q: {program: relay, database: tickets, topic: t, strategy: claim, batch: 1}';

function log({ world: state }: Run): (string | null)[] {
  return state.partition('t', 0).records.map(({ event }) => event);
}

function publishedAt({ world: state }: Run): (string | null | undefined)[] {
  const table = state.table('tickets', 'outbox');
  return [...table.rows()].map(({ values }) => values[table.info.columns.indexOf('published_at')]);
}

const nine = '2026-10-03 09:00:00+00';

describe('a relay that polls', () => {
  test('polls at its interval on the virtual clock, one batch at a time', async () => {
    const run = await play(
      server,
      world(', batch: 1, interval: 10s', '  - run: {process: r, until: idle}', { rows: 3 }),
    );
    expect(log(run)).toEqual(['e1', 'e2', 'e3']);
    expect(publishedAt(run)).toEqual([nine, '2026-10-03 09:00:10+00', '2026-10-03 09:00:20+00']);
  });

  test.each([
    ['lost-request', ['e1', 'e1', 'e2'], 'the mark never came: the row is published again'],
    ['lost-reply', ['e1', 'e2'], 'the mark came: the row is not found again'],
  ])('does not know whether a mark was applied (%s)', async (fault, records) => {
    const steps = `  - run: r\n    fault: {mark: ${fault}}\n  - run: {process: r, until: idle}`;
    const run = await play(server, world('', steps));
    expect(log(run)).toEqual(records);
    expect(publishedAt(run)).toEqual(
      fault === 'lost-reply' ? [nine, '2026-10-03 09:00:01+00'] : Array(2).fill('2026-10-03 09:00:01+00'),
    );
  });

  test("runs until idle after another participant's unknown outcome", async () => {
    const steps = '  - run: r\n  - A: fetch\n    concludes: unknown\n  - run: {process: r, until: idle}';
    const rest = 'groups: {g: {topic: t, reset: earliest}}\nactors: {A: {group: g}}';
    const rows = limits.attemptsPerRecord + 2;
    const run = await play(server, world(', batch: 1', steps, { rows, rest }));
    expect(run.trace.filter(({ kind }) => kind === 'step-skipped')).toEqual([]);
    expect(log(run)).toHaveLength(rows);
  });

  test('polls in a new session after the server ends its old one', async () => {
    const run = await play(server, world(', batch: 1', '  - run: r\n  - kill-session: r\n  - run: r\n  - run: r'));
    expect(operationLines(run.trace)).toEqual([
      'poll ok/done',
      'produce ok/done',
      'mark ok/done',
      'poll error/refused 57P01',
      'poll ok/done',
      'produce ok/done',
      'mark ok/done',
    ]);
  });

  test('locks the rows that it claims, so another relay skips them and overtakes it', async () => {
    const steps = `  - run: {process: r, until: produce}\n  - run: q\n  - run: r`;
    const run = await play(server, world(', strategy: claim, batch: 1', steps, { rest: another }));
    expect(log(run)).toEqual(['e2', 'e1']);
    expect(publishedAt(run)).toEqual([nine, nine]);
  });

  test('releases the rows that it has claimed when it crashes', async () => {
    const steps = `  - run: r\n    fault: {produce: crash-after}\n  - run: q\n  - run: q`;
    const run = await play(server, world(', strategy: claim, batch: 1', steps, { rest: another }));
    expect(log(run)).toEqual(['e1', 'e1', 'e2']);
  });

  test('with an id cursor keeps it in the database, so it survives a crash', async () => {
    const steps = `  - run: r\n    fault: {mark: {kind: crash-after, occurrence: 2}}\n  - restart: r\n  - run: {process: r, until: idle}`;
    const run = await play(server, world(', strategy: id-cursor, batch: 2', steps, { rows: 3 }));
    expect(log(run)).toEqual(['e1', 'e2', 'e3']);
    expect([...run.world.table('tickets', 'relay_cursor').rows()].map(({ values }) => values)).toEqual([['3']]);
  });

  test('with a timestamp cursor skips rows of the same instant after a crash', async () => {
    const steps = `  - run: r\n    fault: {mark: crash-after}\n  - restart: r\n  - run: {process: r, until: idle}`;
    const run = await play(server, world(', strategy: timestamp-cursor', steps));
    expect(log(run)).toEqual(['e1']);
  });

  test('with xmin waits only for open transactions that have written', async () => {
    const actors = 'actors: {W: {database: tickets}, R: {database: tickets}}';
    const steps = `  - R: BEGIN
  - R: SELECT count(*) FROM tickets
  - run: {process: r, until: idle}
    expect: {log: {t: {0: [e1, e2]}}}
  - R: COMMIT
  - W: BEGIN
  - W: INSERT INTO tickets VALUES ('k', 'open')
  - R: INSERT INTO outbox (event_id, ticket_id, payload) VALUES ('e3', 'k', '{"event_id":"e3"}')
  - run: {process: r, until: idle}
    expect: {log: {t: {0: [e1, e2]}}}
  - W: ROLLBACK
  - run: {process: r, until: idle}
    expect: {log: {t: {0: [e1, e2, e3]}}}`;
    const run = await play(server, world(', strategy: xmin', steps, { rest: actors }));
    expect(run.trace.filter((event) => event.kind === 'expectation' && !event.met)).toEqual([]);
  });
});

describe('a relay that streams', () => {
  const actors = 'actors: {W: {database: tickets}}';
  const writes = (...events: string[]) =>
    `  - W: INSERT INTO outbox (event_id, ticket_id, payload) VALUES ${events.map((event) => `('${event}', 'k', '{"event_id":"${event}"}')`).join(', ')}`;

  test('reads whole transactions whatever its batch size, and skips other tables', async () => {
    const steps = [
      writes('e1', 'e2'),
      "  - W: INSERT INTO tickets VALUES ('k', 'open')",
      writes('e3'),
      '  - run: r',
      '  - run: r',
    ].join('\n');
    const run = await play(server, world(', strategy: cdc, batch: 1', steps, { rows: 0, rest: actors }));
    expect(operationLines(run.trace).filter((line) => !line.startsWith('sql'))).toEqual([
      'read-changes ok/done',
      'produce ok/done',
      'produce ok/done',
      'confirm ok/done',
      'read-changes ok/done',
      'confirm ok/done',
      'produce ok/done',
      'confirm ok/done',
    ]);
    expect(log(run)).toEqual(['e1', 'e2', 'e3']);
  });

  test('sees neither rolled-back rows nor updates', async () => {
    const steps = [
      '  - W: BEGIN',
      writes('e1'),
      '  - W: ROLLBACK',
      writes('e2'),
      '  - W: UPDATE outbox SET published_at = now()',
      '  - run: {process: r, until: idle}',
    ].join('\n');
    expect(log(await play(server, world(', strategy: cdc', steps, { rows: 0, rest: actors })))).toEqual(['e2']);
  });

  test.each([
    ['read-changes: lost-reply', ['e1', 'e2']],
    ['read-changes: {error: "57P01"}', ['e1', 'e2']],
    ['produce: {error: NOT_ENOUGH_REPLICAS, occurrence: 2}', ['e1', 'e1', 'e2']],
    ['produce: {kind: lost-reply, retries: fail, occurrence: 2}', ['e1', 'e2', 'e1', 'e2']],
    ['confirm: lost-request', ['e1', 'e2', 'e1', 'e2']],
    ['confirm: lost-reply', ['e1', 'e2']],
    ['confirm: crash-after', ['e1', 'e2']],
  ])('continues from the confirmed position (%s)', async (fault, records) => {
    const steps = [writes('e1', 'e2'), `  - run: r\n    fault: {${fault}}`, '  - restart: r', '  - run: r'].join('\n');
    const run = await play(server, world(', strategy: cdc', steps, { rows: 0, rest: actors }));
    expect(log(run)).toEqual(records);
  });

  test('streams the initial rows, unless its slot is recreated', async () => {
    const text = (steps: string) => world(', strategy: cdc', steps);
    expect(log(await play(server, text('  - run: r')))).toEqual(['e1', 'e2']);
    expect(log(await play(server, text('  - recreate-slot: r\n  - run: r')))).toEqual([]);
  });
});

test.each(['flag', 'id-cursor', 'timestamp-cursor', 'xmin', 'claim', 'cdc'])(
  'every strategy works on the outbox of the order service (%s)',
  async (strategy) => {
    const run = await play(
      server,
      `id: small
title: small
teaches: small
databases: {orders: {schema: orders}}
topics: {t: {partitions: 1}}
processes:
  s: {program: order-service, database: orders, topic: t}
  r: {program: relay, database: orders, topic: t, strategy: ${strategy}}
steps:
  - run: {process: s, request: {order_id: o1, customer_id: anna}}
  - advance: 1s
  - run: {process: s, request: {order_id: o2, customer_id: anna}}
  - run: {process: r, until: idle}`,
    );
    expect(run.world.partition('t', 0).records.map(({ record: { key, value } }) => [key, value])).toEqual([
      [
        'o1',
        '{"event_type":"OrderPlaced","order_id":"o1","customer_id":"anna","event_id":"c4ca4238-a0b9-4382-8dcc-509a6f75849b"}',
      ],
      [
        'o2',
        '{"event_type":"OrderPlaced","order_id":"o2","customer_id":"anna","event_id":"c81e728d-9d4c-4f63-8f06-7f89cc14862c"}',
      ],
    ]);
  },
);
