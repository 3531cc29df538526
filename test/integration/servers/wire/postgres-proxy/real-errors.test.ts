// Each injected error is compared with the error that the server sends for a real failure.

import pg from 'pg';
import { describe, expect, it } from 'vitest';
import { encodeMessage } from '../../../../../src/servers/wire/postgres-framing/messages.ts';
import { execute, flush, query, type RawClient, sync, text, until, useProxy } from '../../../../support/proxied.ts';

const bench = useProxy(
  `CREATE TABLE payments (id int PRIMARY KEY); CREATE TABLE notes (id int); CREATE TABLE loud (id int);
   CREATE FUNCTION pay() RETURNS int LANGUAGE sql AS 'INSERT INTO payments VALUES (1) RETURNING id';
   CREATE PROCEDURE pay_and_commit() LANGUAGE plpgsql AS 'BEGIN PERFORM pay(); COMMIT; END';
   CREATE FUNCTION say() RETURNS trigger LANGUAGE plpgsql AS 'BEGIN RAISE NOTICE ''said''; RETURN NULL; END';
   CREATE TRIGGER say AFTER INSERT ON loud EXECUTE FUNCTION say()`,
  'DELETE FROM payments; DELETE FROM notes; INSERT INTO notes VALUES (1)',
);

const insert = 'INSERT INTO payments VALUES (1) RETURNING id';
const arm = (code: 'passing' | 'lasting') =>
  bench.proxy.faults.arm({ operation: 'commit', fault: { kind: 'error', code } });
const codes = () => bench.events.flatMap((event) => (event.kind === 'fault' ? [event.code] : []));

async function clientAt(isolation: string): Promise<RawClient> {
  const client = await bench.raw({ default_transaction_isolation: isolation });
  client.unlisted = 'S';
  return client;
}

async function replyOf(client: RawClient, last = 'Z') {
  return { lines: await client.take(last), errors: client.errors.splice(0) };
}

/** Sends `sent` while another session's transaction has run `blocker`, and lets `trouble` end the wait. */
async function provoked(client: RawClient, blocker: string, sent: readonly Buffer[], trouble: string) {
  const other = await bench.client();
  await other.query(`BEGIN; ${blocker}`);
  client.send(...sent);
  const waiting = `SELECT FROM pg_locks WHERE NOT granted AND pid = ${client.key.readInt32BE()}`;
  await until(async () => expect((await other.query(waiting)).rowCount).toBe(1));
  await other.query(trouble);
  const reply = await replyOf(client);
  await other.query('ROLLBACK');
  return reply;
}

describe.each([
  ['a Query', [query(insert)]],
  ['an Execute', [execute(insert), sync]],
  ['a function in a SELECT', [query('SELECT pay()')]],
  ['a procedure that commits', [query('CALL pay_and_commit()')]],
  ['the second statement of a Query', [query(`UPDATE notes SET id = 2; ${insert}`)]],
  ['the second statement of a pipeline', [execute('UPDATE notes SET id = 2'), execute(insert), sync]],
])('without a transaction block, %s', (_name, sent) => {
  it.each(['read committed', 'repeatable read'])('is canceled as on a real server under %s', async (isolation) => {
    const client = await clientAt(isolation);
    const real = await provoked(client, insert, sent, `SELECT pg_cancel_backend(${client.key.readInt32BE()})`);
    arm('passing');
    expect(await replyOf(client.send(...sent))).toEqual(real);
    expect([codes(), bench.commits(), await bench.rows('notes')]).toEqual([['57014'], [], ['1']]);
  });

  it.each(['read committed', 'serializable'])('gets a disk-full error during an outage under %s', async (isolation) => {
    arm('lasting');
    const lines = await (await clientAt(isolation)).send(...sent).take();
    expect(lines.slice(-2)).toEqual(['E 53100', 'Z I']);
    expect(lines.filter((line) => /^(?:D|C INSERT|C SELECT|C CALL)/.test(line))).toEqual([]);
    expect([codes(), await bench.rows('payments')]).toEqual([['53100'], []]);
  });
});

it.each([
  ['COPY', [query('COPY payments FROM STDIN'), text('d', '1\n'), encodeMessage('c')], ['G', 'E 53100']],
  ['a statement that sends a notice', [execute('INSERT INTO loud VALUES (1)'), sync], ['N 00000', 'E 53100']],
  ['DELETE, which needs no space,', [execute('DELETE FROM notes'), sync], ['E 57014']],
])('%s gets the error of an outage instead of its tag', async (_name, sent, lines) => {
  arm('lasting');
  expect(await (await bench.raw()).send(...sent).take()).toEqual([...lines, 'Z I']);
});

it('a standalone UPDATE conflicts with a concurrent update under REPEATABLE READ', async () => {
  const client = await clientAt('repeatable read');
  const sent = [execute('UPDATE notes SET id = 2'), sync];
  const real = await provoked(client, 'UPDATE notes SET id = 3', sent, 'COMMIT');
  arm('passing');
  expect(await replyOf(client.send(...sent))).toEqual(real);
  expect(codes()).toEqual(['40001']);
});

const skewed = 'INSERT INTO notes SELECT count(*) FROM notes';

/** Bypasses the proxy, whose commit gate would hit the conflict just before the commit does. */
async function serializationFailure(): Promise<unknown> {
  const { connectionString } = bench.database.upstream.address;
  const first = new pg.Client({ connectionString });
  const second = new pg.Client({ connectionString });
  for (const client of [first, second]) {
    await client.connect();
    await client.query(`BEGIN ISOLATION LEVEL SERIALIZABLE; ${skewed}`);
  }
  await first.query('COMMIT');
  const { severity, code, message, detail, hint } = await second.query('COMMIT').catch((error) => error);
  await Promise.all([first.end(), second.end()]);
  return [severity, severity, code, message, detail, hint];
}

it.each([
  ['COMMIT', [query(`BEGIN; ${skewed}`)], 'Z', query('COMMIT')],
  ['Sync', [execute(skewed), flush], 'C', sync],
])('%s fails to serialize under SERIALIZABLE', async (_name, before, upTo, commit) => {
  const client = await clientAt('serializable');
  const real = { lines: ['E 40001', 'Z I'], errors: [await serializationFailure()] };
  await client.send(...before).take(upTo);
  arm('passing');
  expect(await replyOf(client.send(commit))).toEqual(real);
  expect(codes()).toEqual(['40001']);
});

describe.each([
  ['passing', 'read committed'],
  ['passing', 'repeatable read'],
  ['lasting', 'serializable'],
] as const)('a %s failure under %s terminates the session', (trouble, isolation) => {
  it.each([
    ['at COMMIT', [query(`BEGIN; ${insert}`)], 'Z', [query('COMMIT')], []],
    ['at a Sync after a Flush', [execute(insert), flush], 'C', [sync], []],
    ['at the end of a Query', [sync], 'Z', [query(`BEGIN; ${insert}; END`)], ['C BEGIN', 'T', 'D', 'C INSERT 0 1']],
    ['in a pipeline that has gone on', [sync], 'Z', [execute(insert), execute('SELECT'), sync], ['1', '2']],
  ])('%s', async (_name, before, upTo, commit, earlier) => {
    const victim = await clientAt(isolation);
    const client = await clientAt(isolation);
    await (await bench.client()).query(`SELECT pg_terminate_backend(${victim.key.readInt32BE()})`);
    await victim.closed;
    await client.send(...before).take(upTo);
    arm(trouble);
    await client.send(...commit, query('INSERT INTO payments VALUES (2)')).closed;
    await until(() => expect(bench.proxy.sessions()).toBe(1));
    expect([client.lines, client.errors]).toEqual([[...earlier, ...victim.lines], victim.errors]);
    expect([codes(), bench.commits(), await bench.rows('payments')]).toEqual([['57P01'], [], []]);
  });
});
