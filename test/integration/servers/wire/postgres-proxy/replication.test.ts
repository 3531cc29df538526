import pg from 'pg';
import { afterAll, beforeEach, describe, expect, it } from 'vitest';
import { openPostgresProxy } from '../../../../../src/servers/wire/postgres-proxy/proxy.ts';
import type { ConfirmRule } from '../../../../../src/servers/wire/postgres-proxy/replication/confirm-rule.ts';
import { type OwnServer, startServer } from '../../../../support/embedded-server.ts';
import { until, useProxy } from '../../../../support/proxied.ts';

let started: Promise<OwnServer> | null = null;
const ownServer = () => (started ??= startServer({ allowsReplication: true }));
afterAll(async () => (await started)?.stop());

const schema = `CREATE TABLE outbox (id int PRIMARY KEY); CREATE TABLE orders (id int PRIMARY KEY);
  CREATE PUBLICATION events FOR TABLE outbox WHERE (id < 100); CREATE PUBLICATION everything FOR ALL TABLES`;
const reset = 'SELECT pg_drop_replication_slot(slot_name) FROM pg_replication_slots; TRUNCATE outbox, orders';
const bench = useProxy(schema, reset, ownServer, true);

let sql: pg.Client;
beforeEach(async () => {
  sql = await bench.client();
});

const ask = async (text: string, ...values: unknown[]) => (await sql.query({ text, values, rowMode: 'array' })).rows;
const create = (plugin: string) => ask('SELECT * FROM pg_create_logical_replication_slot($1, $2)', 'relay', plugin);
const replicator = () => bench.client({ replication: 'database' } as pg.ClientConfig);
const slotEvents = () => bench.events.flatMap((event) => (event.kind === 'slot' ? event : []));
const confirms = () => slotEvents().filter(({ what }) => what === 'confirmed').length;
const expectLag = (unconfirmed: number, unsent = 0) =>
  until(() => expect(slotEvents().at(-1)?.slot).toMatchObject({ unconfirmed, unsent }));
const pgoutput = (publication: string) => `(proto_version '1', publication_names '${publication}')`;

/** `end` is the position after the last message, and `passed` that of the last keepalive. */
async function stream(options = '') {
  const client = await replicator();
  const { connection } = client as unknown as {
    connection: pg.Connection & { sendCopyFromChunk(chunk: Buffer): void };
  };
  const relay = {
    messages: [] as string[],
    end: 0n,
    passed: 0n,
    ended: client.query(`START_REPLICATION SLOT relay LOGICAL 0/0 ${options}`).catch((error) => error.code ?? 'cut'),
    confirm(position: bigint) {
      const update = Buffer.alloc(34);
      update.write('r');
      for (const at of [1, 9, 17]) update.writeBigUInt64BE(position, at);
      connection.sendCopyFromChunk(update);
    },
  };
  connection.on('copyData', ({ chunk }: { chunk: Buffer }) => {
    relay[chunk[0] === 0x77 ? 'end' : 'passed'] = chunk.readBigUInt64BE(1);
    if (chunk[0] === 0x77) relay.messages.push(chunk.toString('latin1', 25));
  });
  await until(() => expect(slotEvents().map(({ what }) => what)).toContain('read'));
  return relay;
}

describe('a replication slot name', () => {
  it('is the same in commands, functions, views and errors', async () => {
    const client = await replicator();
    const command = 'CREATE_REPLICATION_SLOT "relay" LOGICAL pgoutput';
    expect((await client.query(command)).rows).toMatchObject([{ slot_name: 'relay', output_plugin: 'pgoutput' }]);
    await expect(create('pgoutput')).rejects.toThrow('replication slot "relay" already exists');
    expect(await ask("SELECT slot_name FROM pg_copy_logical_replication_slot('relay', 'copy')")).toEqual([['copy']]);
    await client.query('DROP_REPLICATION_SLOT relay');
    for (const database of ["'shop'", 'current_database()'])
      expect(await ask(`SELECT slot_name FROM pg_replication_slots WHERE database = ${database}`)).toEqual([['copy']]);
  });

  it('must leave room for the prefix', async () => {
    const name = 'a'.repeat(57);
    const created = ask("SELECT pg_create_logical_replication_slot($1, 'pgoutput')", name);
    await expect(created).rejects.toThrow('at most 56 characters');
    await expect((await replicator()).query(`DROP_REPLICATION_SLOT ${name}`)).rejects.toThrow('at most 56 characters');
  });

  it('is available in each clone of a template whose setup creates it, and is dropped with the database', async () => {
    const template = await bench.databases().create(null);
    const text = `${schema}; SELECT pg_create_logical_replication_slot('relay', 'test_decoding'); INSERT INTO outbox VALUES (7)`;
    await template.runFiles([{ path: 'a.sql', text }]);
    await template.endSessions();
    const copies = [await bench.databases().create(template), await bench.databases().create(template)];
    for (const { upstream } of copies) {
      const proxy = await openPostgresProxy({ port: 0, upstream, onEvent: () => {} });
      const client = new pg.Client({ ...proxy.address, user: 'anna', ssl: false }).on('error', () => {});
      await client.connect();
      const { rows } = await client.query("SELECT data FROM pg_logical_slot_get_changes('relay', NULL, NULL)");
      expect(rows).toContainEqual({ data: 'table public.outbox: INSERT: id[integer]:7' });
      await proxy.close();
    }
    for (const copy of [template, ...copies]) await copy.drop();
    expect(await (await ownServer()).ask('SELECT slot_name FROM pg_replication_slots')).toEqual([]);
  });
});

it("reports the login's database name only to Debezium, whose snapshot would otherwise be empty", async () => {
  const text = 'SELECT current_catalog, current_database() AS current_database, $$current_catalog$$';
  const debezium = await bench.client({ application_name: 'Debezium General' });
  expect((await debezium.query({ text, rowMode: 'array' })).rows).toEqual([['shop', 'shop', 'current_catalog']]);
  expect(await ask(text)).toEqual([[bench.database.name, bench.database.name, 'current_catalog']]);
});

describe('a stream', () => {
  it('lags by the transactions of its publication, until they are confirmed', async () => {
    await create('pgoutput');
    const relay = await stream(pgoutput('events'));
    await ask('INSERT INTO orders VALUES (1)');
    await ask('INSERT INTO outbox VALUES (100)');
    await until(() => expect(relay.passed).toBeGreaterThan(0n));
    relay.confirm(relay.passed);
    await ask('INSERT INTO outbox VALUES (1), (2)');
    await expectLag(1);
    expect(confirms()).toBe(0);
    await until(() => expect(relay.messages.at(-1)?.[0]).toBe('C'));
    relay.confirm(relay.end);
    await expectLag(0);
    expect(slotEvents().at(-1)).toMatchObject({ what: 'confirmed', slot: { source: 'events', tables: ['outbox'] } });
  });

  it('lags while nobody reads it', async () => {
    await create('pgoutput');
    const relay = await stream(pgoutput('events'));
    bench.proxy.startOutage()();
    expect(await relay.ended).toBe('57P01');
    sql = await bench.client();
    for (const table of ['orders', 'outbox']) await ask(`INSERT INTO ${table} VALUES (1)`);
    await expectLag(1, 1);
  });

  it.each([
    ['pgoutput', pgoutput('everything'), /^B.+,R.+outbox.+,I.+,C[^,]+$/s],
    ['test_decoding', '', /^BEGIN \d+,table public.outbox: INSERT: id\[integer\]:1,COMMIT \d+$/],
  ])("of %s does not expose the proxy's commit gate", async (plugin, options, expected) => {
    await create(plugin);
    const relay = await stream(options);
    await ask('INSERT INTO outbox VALUES (1)');
    await expectLag(1);
    await until(() => expect(relay.messages.map((message) => message.replaceAll(',', ' ')).join()).toMatch(expected));
    const visible = "SELECT DISTINCT schemaname FROM pg_tables WHERE schemaname !~ '^(pg_catalog|information_schema)$'";
    expect(await ask(visible)).toEqual([['public']]);
    expect(relay.messages.join()).not.toMatch(/inbox_sim|commits/);
    expect(await ask('SELECT DISTINCT tablename FROM pg_publication_tables ORDER BY 1')).toEqual([
      ['orders'],
      ['outbox'],
    ]);
  });
});

const peek = "SELECT lsn FROM pg_logical_slot_peek_changes('relay', NULL, NULL)";
const outcomeOf = (reply: Promise<unknown>) =>
  reply.then(
    () => 'done',
    (error) => error.code ?? 'cut',
  );

/** Each reader reads the slot, and returns a way to confirm everything that it received. */
const readers = {
  'a status update': async () => {
    const relay = await stream();
    await until(() => expect(relay.messages.at(-1)).toMatch(/^COMMIT/));
    return () => Promise.resolve(relay.confirm(relay.end)).then(() => relay.ended);
  },
  pg_replication_slot_advance: async () => {
    const [last] = (await ask(peek)).at(-1) ?? [];
    return () => outcomeOf(ask('SELECT * FROM pg_replication_slot_advance($1, $2)', 'relay', last));
  },
  pg_logical_slot_get_changes: async () => () => outcomeOf(ask(peek.replace('peek', 'get'))),
};

describe.each(Object.entries(readers))('%s', (_name, read) => {
  async function confirmWith(fault: ConfirmRule['fault']) {
    await create('test_decoding');
    await ask('INSERT INTO outbox VALUES (1)');
    const confirm = await read();
    bench.proxy.confirmFaults.arm({ fault });
    return { reply: confirm() };
  }

  it.each([
    [{ kind: 'lost-request' }, 'cut', 3],
    [{ kind: 'error', code: '' }, '57P01', 3],
    [{ kind: 'lost-reply' }, 'cut', 0],
  ] as const)('is hit by the fault %j', async (fault, outcome, left) => {
    expect(await (await confirmWith(fault)).reply).toBe(outcome);
    expect(confirms()).toBe(left > 0 ? 0 : 1);
    sql = await bench.client();
    await until(async () => expect(await ask(peek)).toHaveLength(left));
  });

  it.each(['delay', 'late-reply'] as const)('is held by a %s', async (kind) => {
    await confirmWith({ kind, milliseconds: null });
    await until(() => expect(bench.proxy.confirmFaults.heldCount()).toBe(1));
    await expectLag(kind === 'delay' ? 1 : 0);
    bench.proxy.confirmFaults.release();
    await expectLag(0);
    expect(confirms()).toBe(1);
  });
});

it.each([peek, peek.replace('peek', 'get'), "SELECT pg_replication_slot_advance('relay', pg_current_wal_lsn())"])(
  'does not wait for the WAL of an open transaction in %s',
  async (text) => {
    await create('test_decoding');
    await (await bench.client()).query('BEGIN; INSERT INTO orders SELECT generate_series(1, 200)');
    await until(async () => expect(await ask("SELECT (pg_current_wal_flush_lsn() - '0/0') % 8192")).toEqual([['0']]));
    await ask("SET statement_timeout = '10s'");
    await ask(text);
    await ask('INSERT INTO outbox VALUES (1)');
    expect(await ask(peek)).toHaveLength(3);
  },
);

it('reads pgoutput through the binary functions', async () => {
  await create('pgoutput');
  const get = () =>
    ask(`SELECT chr(get_byte(data, 0)) FROM pg_logical_slot_get_binary_changes('relay', NULL, NULL,
      'proto_version', '1', 'publication_names', '"events"')`);
  expect(await get()).toEqual([]);
  await ask('INSERT INTO outbox VALUES (1)');
  await expectLag(1, 1);
  expect([(await get()).join(''), confirms()]).toEqual(['BRIC', 1]);
});
