import { describe, expect, it } from 'vitest';
import { encodeMessage } from '../../../../../src/servers/wire/postgres-framing/messages.ts';
import type { CommitRule } from '../../../../../src/servers/wire/postgres-proxy/commit-rule.ts';
import { sharedServer } from '../../../../support/embedded-server.ts';
import { execute, flush, query, type RawClient, sync, text, until, useProxy } from '../../../../support/proxied.ts';

const bench = useProxy(
  `CREATE TABLE payments (id int PRIMARY KEY); CREATE TABLE notes (id int);
   CREATE FUNCTION pay() RETURNS int LANGUAGE sql AS 'INSERT INTO payments VALUES (1) RETURNING id';
   CREATE PROCEDURE pay_and_commit() LANGUAGE plpgsql AS 'BEGIN PERFORM pay(); COMMIT; END'`,
  'DELETE FROM payments; DELETE FROM notes',
);

const insert = 'INSERT INTO payments VALUES (1) RETURNING id';
const arm = (fault: CommitRule['fault'], more: Partial<CommitRule> = {}) =>
  bench.proxy.faults.arm({ operation: 'commit', fault, ...more });
const held = () => until(() => expect(bench.proxy.faults.heldCount()).toBe(1));
const noSessions = () => until(() => expect(bench.proxy.sessions()).toBe(0));

interface Form {
  /** Sent before the commit. Its replies are read up to a line that begins with `upTo`. */
  readonly before?: { readonly sent: readonly Buffer[]; readonly upTo: string };
  readonly sent: readonly Buffer[];
  readonly reply: readonly string[];
  /** The replies that precede a failed commit's error, as with a deferred constraint. */
  readonly beforeError: readonly string[];
}

const inserted = ['D', 'C INSERT 0 1'];
const begun = { sent: [query(`BEGIN; ${insert}`)], upTo: 'Z' };
const forms: Record<string, Form> = {
  'COMMIT as a Query': { before: begun, sent: [query('COMMIT')], reply: ['C COMMIT'], beforeError: [] },
  'END as an Execute': { before: begun, sent: [execute('END'), sync], reply: ['C COMMIT'], beforeError: [] },
  'a Query alone': { sent: [query(insert)], reply: inserted, beforeError: ['D'] },
  'an Execute alone': { sent: [execute(insert), sync], reply: inserted, beforeError: inserted },
  'a Sync after a Flush': {
    before: { sent: [execute(insert), flush], upTo: 'C' },
    sent: [sync],
    reply: [],
    beforeError: [],
  },
  'a function in a SELECT': { sent: [query('SELECT pay()')], reply: ['D', 'C SELECT 1'], beforeError: ['D'] },
  'a procedure that commits': { sent: [query('CALL pay_and_commit()')], reply: ['C CALL'], beforeError: [] },
  'a transaction in one Query': {
    sent: [query(`BEGIN; ${insert}; COMMIT`)],
    reply: ['C BEGIN', ...inserted, 'C COMMIT'],
    beforeError: ['C BEGIN', ...inserted],
  },
  'a transaction in a pipeline': {
    sent: [execute('BEGIN'), execute(insert), execute('COMMIT'), sync],
    reply: ['C BEGIN', ...inserted, 'C COMMIT'],
    beforeError: ['C BEGIN', ...inserted],
  },
  COPY: {
    before: { sent: [query('COPY payments FROM STDIN')], upTo: 'G' },
    sent: [text('d', '1\n'), encodeMessage('c')],
    reply: ['C COPY 1'],
    beforeError: [],
  },
};

describe.each(Object.entries(forms))('%s', (_name, { before, sent, reply, beforeError }) => {
  async function commit(fault: CommitRule['fault']): Promise<RawClient> {
    const client = await bench.raw();
    if (before) await client.send(...before.sent).take(before.upTo);
    arm(fault);
    return client.send(...sent);
  }
  const outcome = async () => ({ story: bench.story(), rows: await bench.rows('payments') });

  it('is rolled back if the request is lost', async () => {
    const client = await commit({ kind: 'lost-request' });
    await Promise.all([client.closed, noSessions()]);
    expect(client.lines).toEqual([]);
    expect(await outcome()).toEqual({ story: ['fault, not committed'], rows: [] });
  });

  it('stays committed if the reply is lost, and the client receives no part of the reply', async () => {
    const client = await commit({ kind: 'lost-reply' });
    await Promise.all([client.closed, noSessions()]);
    expect(client.lines).toEqual([]);
    expect(await outcome()).toEqual({ story: ['committed', 'fault, committed'], rows: ['1'] });
  });

  it('is rolled back by an error, and the session stays usable', async () => {
    const client = await commit({ kind: 'error', code: '40001' });
    expect(await client.take()).toEqual([...beforeError, 'E 40001', 'Z I']);
    expect(await outcome()).toEqual({ story: ['fault, not committed'], rows: [] });
    expect(await client.send(query(insert)).take()).toEqual([...inserted, 'Z I']);
  });

  it.each([
    ['delay', { story: ['fault, not committed'], rows: [] }, ['fault, not committed', 'committed']],
    ['late-reply', { story: ['committed', 'fault, committed'], rows: ['1'] }, ['committed', 'fault, committed']],
  ] as const)('waits for the release of a %s', async (kind, whileHeld, story) => {
    const client = await commit({ kind, milliseconds: null });
    await held();
    expect(await outcome()).toEqual(whileHeld);
    expect(client.lines).toEqual([]);
    bench.proxy.faults.release();
    expect(await client.take()).toEqual([...reply, 'Z I']);
    expect(await outcome()).toEqual({ story: [...story, 'released, committed'], rows: ['1'] });
  });
});

describe('a held commit', () => {
  it('keeps its locks, outlives its client, and happens on release', async () => {
    arm({ kind: 'delay', milliseconds: null });
    const client = (await bench.raw()).send(query(insert));
    await held();
    client.socket.destroy();
    const other = await bench.client({ lock_timeout: 20 });
    await expect(other.query(insert)).rejects.toMatchObject({ code: '55P03' });
    bench.proxy.faults.release();
    await until(() => expect(bench.events.at(-1)).toMatchObject({ kind: 'released', clientWaits: false }));
    expect(await bench.rows('payments')).toEqual(['1']);
  });

  it('never happens after a drop', async () => {
    arm({ kind: 'delay', milliseconds: null });
    const client = (await bench.raw()).send(query(insert));
    await held();
    bench.proxy.faults.drop();
    await Promise.all([client.closed, noSessions()]);
    expect([client.lines, bench.commits(), await bench.rows('payments')]).toEqual([[], [], []]);
  });

  it('is rolled back if the proxy loses its own session, as it does when inbox-sim is killed', async () => {
    arm({ kind: 'delay', milliseconds: null });
    const client = (await bench.raw()).send(query(insert));
    await held();
    const other = await bench.client();
    await (await sharedServer()).ask(
      "SELECT pg_terminate_backend(pid) FROM pg_locks WHERE locktype = 'advisory' AND objid = 0",
      bench.database.name,
    );
    await other.query('BEGIN; LOCK payments; ROLLBACK');
    bench.proxy.faults.release();
    expect(await client.take()).toEqual(['D', 'E 08006', 'Z I']);
    expect([bench.commits(), await bench.rows('payments')]).toEqual([[], []]);
  });
});

describe('a rule', () => {
  it('skips commits that write nothing, write other tables, or do not match `shouldInject`', async () => {
    const asked: unknown[] = [];
    arm(
      { kind: 'error', code: '53100' },
      { table: 'payments', times: 2, shouldInject: ({ rows }) => asked.push(rows[0]?.after) > 1 },
    );
    const client = await bench.client();
    const codes = [];
    for (const sql of [
      'UPDATE payments SET id = 2',
      'BEGIN; INSERT INTO payments VALUES (9); ROLLBACK',
      'BEGIN; SAVEPOINT a; INSERT INTO payments VALUES (9); ROLLBACK TO a; COMMIT',
      'INSERT INTO notes VALUES (1)',
      ...[1, 2, 3, 4].map((id) => `INSERT INTO payments VALUES (${id})`),
    ]) {
      codes.push(
        await client.query(sql).then(
          () => 'ok',
          ({ code }) => code,
        ),
      );
    }
    expect(codes).toEqual(['ok', 'ok', 'ok', 'ok', 'ok', '53100', '53100', 'ok']);
    expect([asked, await bench.rows('payments')]).toEqual([
      [['1'], ['2'], ['3']],
      ['1', '4'],
    ]);
  });

  it('prevents later commits in a pipeline after a lost reply', async () => {
    arm({ kind: 'lost-reply' });
    const client = (await bench.raw()).send(execute(insert), sync, execute('INSERT INTO payments VALUES (2)'), sync);
    await Promise.all([client.closed, noSessions()]);
    expect([bench.commits(), await bench.rows('payments')]).toEqual([[['insert payments 1']], ['1']]);
  });

  it('reports when the server rejects the commit after its release', async () => {
    const first = await bench.client();
    const second = await bench.client();
    const skewed = 'BEGIN ISOLATION LEVEL SERIALIZABLE; INSERT INTO notes SELECT count(*) FROM notes';
    await first.query(skewed);
    await second.query(skewed);
    arm({ kind: 'delay', milliseconds: null });
    const late = second.query('COMMIT');
    await held();
    await first.query('COMMIT');
    bench.proxy.faults.release();
    await expect(late).rejects.toMatchObject({ code: '40001' });
    expect(bench.story()).toEqual(['fault, not committed', 'committed', 'released, not committed', 'error 40001']);
    expect(await bench.rows('notes')).toEqual(['0']);
  });
});
