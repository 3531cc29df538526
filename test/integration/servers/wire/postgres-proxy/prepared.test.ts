import { afterAll, describe, expect, it } from 'vitest';
import type { CommitRule } from '../../../../../src/servers/wire/postgres-proxy/commit-rule.ts';
import { openDatabases } from '../../../../../src/verify/database/databases.ts';
import { type OwnServer, startServer } from '../../../../support/embedded-server.ts';
import { execute, query, sync, until, useProxy } from '../../../../support/proxied.ts';

let started: Promise<OwnServer> | null = null;
const ownServer = () => (started ??= startServer({ allowsPrepared: true }));
afterAll(async () => (await started)?.stop());

const bench = useProxy('CREATE TABLE payments (id int PRIMARY KEY, note text)', 'DELETE FROM payments', ownServer);

const insert = (id: number) => `INSERT INTO payments VALUES (${id}, 'a')`;
const prepare = (name: string, id = 1) => `BEGIN; ${insert(id)}; PREPARE TRANSACTION '${name}'`;
const arm = (fault: CommitRule['fault']) => bench.proxy.faults.arm({ operation: 'commit', fault });

describe('a prepared transaction', () => {
  it('does not count as a commit or trigger a fault if it is rolled back', async () => {
    const client = await bench.client();
    arm({ kind: 'lost-reply' });
    await client.query(prepare('a'));
    await client.query("ROLLBACK PREPARED 'a'");
    expect([bench.story(), await bench.rows('payments')]).toEqual([[], []]);
  });

  it('counts as a commit at COMMIT PREPARED, in any session', async () => {
    const first = await bench.client();
    const second = await bench.client();
    await first.query(`BEGIN; ${insert(3)}; COMMIT; ${prepare('a')}; ${prepare('b', 2)}`);
    await expect(first.query(prepare('b', 4))).rejects.toMatchObject({ code: '42710' });
    expect(bench.commits()).toEqual([['insert payments 3|a']]);
    for (const name of 'ba') await second.query(`COMMIT PREPARED '${name}'`);
    expect(bench.commits().slice(1)).toEqual([['insert payments 2|a'], ['insert payments 1|a']]);
  });

  it('is one commit in a pipeline', async () => {
    const statements = ['BEGIN', insert(1), "PREPARE TRANSACTION 'a'"].map(execute);
    const client = (await bench.raw()).send(...statements, sync, execute("COMMIT PREPARED 'a'"), sync);
    await client.take('C COMMIT PREPARED');
    expect(bench.commits()).toEqual([['insert payments 1|a']]);
  });

  it('is not inferred from text in a row', async () => {
    await (await bench.client()).query("INSERT INTO payments VALUES (1, 'PREPARE TRANSACTION ''a''')");
    expect(bench.story()).toEqual(['committed']);
  });
});

describe.each([
  ['a Query', [query("COMMIT PREPARED 'a'")]],
  ['an Execute', [execute("COMMIT PREPARED 'a'"), sync]],
])('COMMIT PREPARED as %s', (_name, sent) => {
  async function commit(fault: CommitRule['fault']) {
    const client = await bench.raw();
    await client.send(query(prepare('a'))).take();
    arm(fault);
    return client.send(...sent);
  }

  it.each([
    [{ kind: 'lost-request' }, []],
    [{ kind: 'error', code: 'passing' }, ['E 57P01']],
    [{ kind: 'error', code: '40001' }, ['E 40001', 'Z I']],
  ] as const)('can be sent again after %o', async (fault, lines) => {
    const client = await commit(fault);
    await (lines.length < 2 ? client.closed : until(() => expect(client.lines).toContain('Z I')));
    expect([client.lines, await bench.rows('payments')]).toEqual([lines, []]);
    await (await bench.raw()).send(...sent).take();
    expect([bench.story(), await bench.rows('payments')]).toEqual([['fault, not committed', 'committed'], ['1|a']]);
  });

  it('stays committed if the reply is lost', async () => {
    const client = await commit({ kind: 'lost-reply' });
    await client.closed;
    expect([client.lines, bench.story()]).toEqual([[], ['committed', 'fault, committed']]);
  });

  it.each([
    ['delay', []],
    ['late-reply', ['1|a']],
  ] as const)('waits for the release of a %s', async (kind, rows) => {
    const client = await commit({ kind, milliseconds: null });
    await until(() => expect(bench.proxy.faults.heldCount()).toBe(1));
    expect([client.lines, await bench.rows('payments')]).toEqual([[], rows]);
    bench.proxy.faults.release();
    expect(await client.take()).toEqual(['C COMMIT PREPARED', 'Z I']);
    expect([bench.commits().length, bench.story().at(-1)]).toEqual([1, 'released, committed']);
  });
});

describe('an abandoned prepared transaction', () => {
  const left = "BEGIN; CREATE TABLE t (); PREPARE TRANSACTION 'it''s left'";
  const exists = async (name: string) =>
    (await (await ownServer()).ask(`SELECT 1 FROM pg_database WHERE datname = '${name}'`)).length > 0;

  it('does not keep its database from being dropped', async () => {
    const server = await ownServer();
    const databases = await openDatabases(server.url);
    const { name } = await databases.create(null);
    await server.ask(left, name);
    await databases.close();
    expect(await exists(name)).toBe(false);
  });

  it('does not prevent dropping the database of a killed run', async () => {
    const server = await ownServer();
    const name = `inbox_sim_${'a'.repeat(24)}_1`;
    await server.ask(`CREATE DATABASE ${name}`);
    await server.ask(left, name);
    await (await openDatabases(server.url)).close();
    expect(await exists(name)).toBe(false);
  });
});
