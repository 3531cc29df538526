import { once } from 'node:events';
import { afterAll, describe, expect, it } from 'vitest';
import { encodeMessage } from '../../../../../src/servers/wire/postgres-framing/messages.ts';
import { startupMessage } from '../../../../../src/servers/wire/postgres-proxy/messages.ts';
import { serverErrors } from '../../../../../src/servers/wire/postgres-proxy/real-errors.ts';
import { type OwnServer, startServer } from '../../../../support/embedded-server.ts';
import { query, RawClient, until, useProxy } from '../../../../support/proxied.ts';

let started: Promise<OwnServer> | null = null;
const ownServer = () => (started ??= startServer({ allowsPrepared: true, allowsReplication: true }));
afterAll(async () => (await started)?.stop());

const reset = 'SELECT pg_drop_replication_slot(slot_name) FROM pg_replication_slots; TRUNCATE payments';
const bench = useProxy('CREATE TABLE payments (id int)', reset, ownServer, true);

const insert = 'INSERT INTO payments VALUES (1)';
const commitFault = { operation: 'commit', fault: { kind: 'lost-request' } } as const;

/** Sends the last request of a client, and closes the connection without reading the reply. */
async function closeAfter(client: RawClient, request: Buffer): Promise<void> {
  client.socket.end(Buffer.concat([request, encodeMessage('X')]));
  await until(() => expect([client.socket.destroyed, bench.proxy.sessions()]).toEqual([true, 0]));
}

describe('a client that has closed its connection does not use up the fault for', { tags: 'posix' }, () => {
  it('a commit', async () => {
    bench.proxy.faults.arm(commitFault);
    await closeAfter(await bench.raw(), query(insert));
    expect([bench.proxy.faults.armed(), bench.story()]).toEqual([[commitFault], ['committed']]);
  });

  it('the commit that follows a held commit', async () => {
    bench.proxy.faults.arm({ operation: 'commit', fault: { kind: 'delay', milliseconds: null } });
    bench.proxy.faults.arm(commitFault);
    const client = (await bench.raw()).send(query(insert), query(insert));
    await until(() => expect(bench.proxy.faults.heldCount()).toBe(1));
    await once(client.socket.end(), 'close');
    bench.proxy.faults.release();
    await until(() => expect(bench.proxy.sessions()).toBe(0));
    expect(bench.proxy.faults.armed()).toEqual([commitFault]);
  });

  it('a COMMIT PREPARED', async () => {
    const client = await bench.raw();
    await client.send(query(`BEGIN; ${insert}; PREPARE TRANSACTION 'pay'`)).take();
    bench.proxy.faults.arm(commitFault);
    await closeAfter(client, query("COMMIT PREPARED 'pay'"));
    const outcome = [bench.proxy.faults.armed(), bench.story()];
    await bench.database.endSessions();
    expect(outcome).toEqual([[commitFault], ['committed']]);
  });

  it('a slot confirmation', async () => {
    const client = await bench.raw();
    await client.send(query("SELECT pg_create_logical_replication_slot('relay', 'test_decoding')")).take();
    await client.send(query(insert)).take();
    const rule = { fault: commitFault.fault };
    bench.proxy.confirmFaults.arm(rule);
    await closeAfter(client, query("SELECT pg_logical_slot_get_changes('relay', NULL, NULL)"));
    expect(bench.proxy.confirmFaults.armed()).toEqual([rule]);
  });

  it('a statement', async () => {
    const hits: string[] = [];
    bench.watcher.statement = ({ text }) => {
      hits.push(text);
      return serverErrors.deadlock;
    };
    await closeAfter(await bench.raw(), query(insert));
    expect([hits, bench.story()]).toEqual([[], ['committed']]);
  });

  it('a login', async () => {
    let hits = 0;
    bench.watcher.login = () => {
      hits++;
      return serverErrors.startingUp;
    };
    const client = new RawClient(bench.proxy.address.port);
    client.socket.end(startupMessage([['user', 'anna']]));
    await client.closed;
    expect([hits, client.lines]).toEqual([0, []]);
  });
});
