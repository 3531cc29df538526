import { describe, expect, it } from 'vitest';
import { reportLimits } from '../../../../../src/servers/wire/postgres-proxy/proxy-limits.ts';
import { query, useProxy } from '../../../../support/proxied.ts';

const bench = useProxy(
  `CREATE TABLE items (id int PRIMARY KEY, note text);
   CREATE TABLE parts (item int REFERENCES items ON DELETE CASCADE DEFERRABLE INITIALLY DEFERRED);
   CREATE SCHEMA "Shop"; CREATE TABLE "Shop".log (at timestamptz, new bytea);
   CREATE TABLE days (day int, note text) PARTITION BY LIST (day);
   CREATE TABLE day_1 PARTITION OF days FOR VALUES IN (1);
   CREATE TABLE chain (n int);
   CREATE FUNCTION next_link() RETURNS trigger LANGUAGE plpgsql AS $$
     BEGIN IF NEW.n < 4 THEN INSERT INTO chain VALUES (NEW.n + 1); END IF; RETURN NULL; END $$;
   CREATE CONSTRAINT TRIGGER next_link AFTER INSERT ON chain INITIALLY DEFERRED
     FOR EACH ROW EXECUTE FUNCTION next_link()`,
  'DELETE FROM items; DELETE FROM days',
);

const add = (id: number) => `INSERT INTO items VALUES (${id})`;
const added = (...ids: number[]) => ids.map((id) => `insert items ${id}|`);

describe('the captured rows of a commit', () => {
  it.each<[string, string[], string[][]]>([
    [
      'each kind of change, with cascades',
      [
        `${add(1)}; INSERT INTO parts VALUES (1)`,
        `UPDATE items SET note = 'a "b",'`,
        'DELETE FROM items',
        'TRUNCATE parts',
      ],
      [
        ['insert items 1|', 'insert parts 1'],
        ['update items 1| 1|a "b",'],
        ['delete items 1|a "b",', 'delete parts 1'],
        ['truncate parts'],
      ],
    ],
    [
      'nothing for no rows, locks and temporary tables',
      ['DELETE FROM items', 'SELECT FROM items FOR UPDATE', 'CREATE TEMP TABLE t AS SELECT 1', 'DELETE FROM t'],
      [],
    ],
    ['a write in WITH', [`WITH a AS (${add(1)}) SELECT 1`], [added(1)]],
    [
      'not what a savepoint undoes',
      [
        'BEGIN',
        'SAVEPOINT a',
        add(1),
        'ROLLBACK TO a',
        add(2),
        'SAVEPOINT b',
        add(3),
        'RELEASE b',
        'SAVEPOINT c',
        add(4),
        'ROLLBACK TO c',
        'COMMIT',
      ],
      [added(2, 3)],
    ],
    [
      'not what an exception block undoes',
      [`DO 'BEGIN ${add(1)}; BEGIN ${add(2)}; ${add(1)}; EXCEPTION WHEN unique_violation THEN NULL; END; END'`],
      [added(1)],
    ],
    ['nothing for a COMMIT after an error', ['BEGIN', add(1), add(1), 'COMMIT'], []],
    ['nothing if a deferred constraint fails', [`${add(1)}; INSERT INTO parts VALUES (2)`], []],
    [
      'one commit in spite of SET CONSTRAINTS',
      [
        'BEGIN',
        add(1),
        'SET CONSTRAINTS ALL IMMEDIATE',
        add(2),
        'SET CONSTRAINTS ALL IMMEDIATE',
        'COMMIT',
        'BEGIN',
        'SET CONSTRAINTS ALL IMMEDIATE',
        add(3),
        'SET CONSTRAINTS ALL IMMEDIATE',
        'ROLLBACK',
      ],
      [added(1, 2)],
    ],
    [
      'what a chain of deferred triggers writes',
      ['INSERT INTO chain VALUES (1)'],
      [[1, 2, 3, 4].map((n) => `insert chain ${n}`)],
    ],
    ['each commit of a chain', ['BEGIN', add(1), 'COMMIT AND CHAIN', add(2), 'COMMIT'], [added(1), added(2)]],
    [
      'each commit of a block that fails later',
      [`DO 'BEGIN ${add(1)}; COMMIT; ${add(2)}; ROLLBACK; ${add(3)}; COMMIT; ${add(3)}; END'`],
      [added(1), added(3)],
    ],
    [
      'the same under another role and other settings',
      [
        'DISCARD ALL',
        "SET session_replication_role = replica; SET ROLE pg_write_all_data; SET search_path = ''",
        "SET TimeZone = 'Asia/Tokyo'; SET DateStyle = German; SET bytea_output = escape; SET client_min_messages = error",
        `INSERT INTO "Shop".log VALUES ('2026-01-02 09:00', 'a')`,
      ],
      [['insert Shop.log 2026-01-02 00:00:00+00|\\x61']],
    ],
    [
      'a partition under the name and in the order of its table, once',
      [
        'CREATE TABLE day_2 (note text, day int)',
        'ALTER TABLE days ATTACH PARTITION day_2 FOR VALUES IN (2)',
        "INSERT INTO days VALUES (1, 'a'), (2, 'b')",
        "UPDATE day_2 SET note = 'c'",
      ],
      [['insert days 1|a', 'insert days 2|b'], ['update days 2|b 2|c']],
    ],
    [
      'a new table from the next statement on',
      [
        'CREATE TABLE fresh (id int)',
        'INSERT INTO fresh VALUES (1)',
        'CREATE TABLE copied AS TABLE fresh',
        'DELETE FROM copied',
      ],
      [['insert fresh 1'], ['delete copied 1']],
    ],
    [
      'a migration that writes and then alters',
      [
        `BEGIN; INSERT INTO "Shop".log VALUES (NULL); ALTER TABLE "Shop".log ALTER at TYPE text; DROP TABLE "Shop".log; COMMIT`,
      ],
      [['insert Shop.log |']],
    ],
  ])('are %s', async (_name, statements, commits) => {
    const client = await bench.raw();
    for (const sql of statements) await client.send(query(sql)).take();
    expect(bench.commits()).toEqual(commits);
  });

  it('keep characters that the encoding of the client lacks', async () => {
    const client = await bench.raw({ client_encoding: 'LATIN1' });
    expect(await client.send(query("INSERT INTO items VALUES (1, '\xe9' || chr(1103))")).take()).toEqual([
      'C INSERT 0 1',
      'Z I',
    ]);
    expect(bench.commits()).toEqual([['insert items 1|éя']]);
  });

  it('are truncated at the limits without affecting the commit', async () => {
    const client = await bench.client();
    await client.query(`INSERT INTO items VALUES (0, repeat('a', ${reportLimits.rowBytes}))`);
    await client.query(`INSERT INTO items SELECT generate_series(1, ${reportLimits.rows + 1})`);
    const [long, many] = bench.commits();
    expect([long, many?.length, many?.at(-1)]).toEqual([
      ['insert items'],
      reportLimits.rows,
      ...added(reportLimits.rows),
    ]);
    expect((await bench.rows('items'))?.length).toBe(reportLimits.rows + 2);
  });
});
