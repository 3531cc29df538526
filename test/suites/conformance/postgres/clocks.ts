import { describe, expect, it } from 'vitest';
import type { Session } from '../../../../src/servers/postgres/database.ts';
import { itWhere } from '../../../support/where.ts';
import { brief } from './driver-support.ts';
import type { EngineTraits, ServerOf } from './suite.ts';

const begun = Date.UTC(2027, 0, 31, 23, 59, 58, 750);
const later = begun + 120_000;
const atBegin = '2027-01-31 23:59:58.75+00';
const atStatement = '2027-02-01 00:01:58.75+00';

/** An expression, the name of its column, and its value in a transaction that began two minutes ago. */
const clocks: readonly (readonly [string, string, string])[] = [
  ['CURRENT_TIMESTAMP', 'current_timestamp', atBegin],
  ['current_timestamp (1)', 'current_timestamp', '2027-01-31 23:59:58.8+00'],
  ['CURRENT_TIMESTAMP(9)', 'current_timestamp', atBegin],
  ['CURRENT_TIMESTAMP::date', 'current_timestamp', '2027-01-31'],
  ['LOCALTIMESTAMP', 'localtimestamp', '2027-01-31 23:59:58.75'],
  ['LOCALTIMESTAMP(0)', 'localtimestamp', '2027-01-31 23:59:59'],
  ['CURRENT_DATE', 'current_date', '2027-01-31'],
  ['CURRENT_DATE + 1', '?column?', '2027-02-01'],
  ['CURRENT_TIME', 'current_time', '23:59:58.75+00'],
  ['CURRENT_TIME(0)', 'current_time', '23:59:59+00'],
  ['LOCALTIME', 'localtime', '23:59:58.75'],
  ['LOCALTIME(0)', 'localtime', '23:59:59'],
  ['transaction_timestamp()', 'transaction_timestamp', atBegin],
  ['pg_catalog.now()', 'now', atBegin],
  ['"pg_catalog"."now" ()', 'now', atBegin],
  ['statement_timestamp()', 'statement_timestamp', atStatement],
  ['pg_catalog.clock_timestamp()', 'clock_timestamp', atStatement],
  ['timeofday()', 'timeofday', 'Mon Feb 01 00:01:58.750000 2027 UTC'],
  ["age(timestamp '2027-01-01')", 'age', '30 days'],
  ["pg_catalog.age(date '2026-01-31')", 'age', '1 year'],
  ["pg_catalog.age(date '2020-01-02', date '2020-01-01')", 'age', '1 day'],
  ["'now'::timestamptz", 'timestamptz', atBegin],
  ["CAST(' Now ' AS pg_catalog.date)", 'date', '2027-01-31'],
  ["timestamp(0) with time zone 'now'", 'timestamptz', '2027-01-31 23:59:59+00'],
  ["time 'now'", 'time', '23:59:58.75'],
  ["timestamp 'tomorrow 08:00'", 'timestamp', '2027-02-01 08:00:00'],
  ["'yesterday'::timestamptz", 'timestamptz', '2027-01-30 00:00:00+00'],
  ["('now'::text)::date", 'date', '2027-01-31'],
  ["date('today')", 'date', '2027-01-31'],
  ["'now: current_date' /* localtime */", '?column?', 'now: current_date'],
  ['(SELECT t.current_date FROM (SELECT 1 AS current_date) t)', 'current_date', '1'],
];

const schema = `CREATE TABLE t(
    id int PRIMARY KEY, begun timestamptz DEFAULT CURRENT_TIMESTAMP, sent timestamptz DEFAULT clock_timestamp(),
    defined timestamptz DEFAULT 'now'::timestamptz, day date DEFAULT ('now'::text)::date, touched timestamp,
    note text DEFAULT $$current_date$$);
  CREATE VIEW v AS SELECT CURRENT_DATE, LOCALTIME(0);
  CREATE FUNCTION touch() RETURNS trigger LANGUAGE plpgsql AS $$ BEGIN NEW.touched := LOCALTIMESTAMP; RETURN NEW; END $$;
  CREATE TRIGGER touch BEFORE INSERT ON t FOR EACH ROW EXECUTE FUNCTION touch();
  CREATE FUNCTION quoted() RETURNS text LANGUAGE sql AS 'SELECT ''it''''s '' || ''today''::date || '' '' || CURRENT_DATE';
  CREATE FUNCTION own_path() RETURNS timestamptz LANGUAGE sql SET search_path = pg_catalog AS $$ SELECT now() $$;
  CREATE FUNCTION standard() RETURNS date RETURN CURRENT_DATE`;

/** Dynamic SQL makes the next reset replace PGlite's thread, so only the test that calls this function defines it. */
const dynamic = `
  CREATE FUNCTION dynamic() RETURNS text LANGUAGE plpgsql AS $$
    DECLARE found text; BEGIN EXECUTE format('SELECT CURRENT_DATE + %s', 1) INTO found; RETURN found; END $$`;

async function columnAndValue(session: Session, expression: string): Promise<unknown> {
  const { answer } = await session.execute(`SELECT ${expression}`);
  return answer.kind === 'done' ? [expression, ...answer.result.columns, ...answer.result.rows.flat()] : answer;
}

export function describeClocks(server: ServerOf, { saves }: EngineTraits): void {
  /** A has a transaction that began two minutes ago, and B has run since. */
  async function inTransaction(kind: 'session' | 'driverSession' = 'session', more = ''): Promise<[Session, Session]> {
    const database = await server().createDatabase(
      'd',
      `${schema}; CREATE TABLE plain(id int PRIMARY KEY, at timestamptz); ${more}`,
    );
    const a = database[kind]('A');
    const b = database.session('B');
    server().setClock(begun);
    await a.begin();
    await a.execute('INSERT INTO plain VALUES (1)');
    server().setClock(later);
    await b.execute('SELECT 1');
    return [a, b];
  }

  describe('every SQL time function', () => {
    it.each(['session', 'driverSession'] as const)('follows the virtual clock in a %s', async (kind) => {
      const [a] = await inTransaction(kind);
      const found = [];
      for (const [expression] of clocks) found.push(await columnAndValue(a, expression));
      expect(found).toEqual(clocks);
    });

    it('follows the virtual clock in defaults, triggers, views and functions', async () => {
      const [a] = await inTransaction('session', dynamic);
      const read = async (text: string) => brief(await a.execute(text)).split(',');
      expect(await read('INSERT INTO t VALUES (1) RETURNING *')).toEqual([
        '1',
        atBegin,
        atStatement,
        '2026-10-03 09:00:00+00',
        '2027-01-31',
        '2027-01-31 23:59:58.75',
        'current_date',
      ]);
      expect(
        await read('SELECT "current_date", "localtime", quoted(), own_path(), standard(), dynamic() FROM v'),
      ).toEqual(['2027-01-31', '23:59:59', "it's 2027-01-31 2027-01-31", atBegin, '2027-01-31', '2027-02-01']);
    });

    it("uses the session's time zone", async () => {
      const [a] = await inTransaction();
      await a.execute("SET LOCAL TIME ZONE 'Asia/Tokyo'");
      expect(brief(await a.execute("SELECT CURRENT_DATE, LOCALTIME(0), 'today'::date, 'now'::timestamp"))).toBe(
        '2027-02-01,08:59:59,2027-02-01,2027-02-01 08:59:58.75',
      );
    });

    it.each(['COMMIT AND CHAIN', 'ROLLBACK AND CHAIN', 'COMMIT'])('advances after %s', async (end) => {
      const [a, b] = await inTransaction();
      await a.execute(end);
      await b.execute('SELECT 1');
      expect(brief(await a.execute('SELECT now(), statement_timestamp()'))).toBe(`${atStatement},${atStatement}`);
    });

    it('keeps the start of a transaction that sets its isolation level later', async () => {
      const [, b] = await inTransaction();
      await b.begin();
      server().setClock(later + 1000);
      await b.execute('SET TRANSACTION ISOLATION LEVEL SERIALIZABLE');
      expect(brief(await b.execute('SELECT now(), statement_timestamp() - now()'))).toBe(`${atStatement},00:00:01`);
    });

    it('does not move while a statement waits', async () => {
      const [a, b] = await inTransaction();
      const text = 'INSERT INTO plain VALUES (1, clock_timestamp()) RETURNING at, CURRENT_TIMESTAMP(3)';
      expect(brief(await b.execute(text))).toBe('blocked');
      server().setClock(later + 1000);
      expect((await a.rollback()).resumed.map(brief)).toEqual([`${atStatement},${atStatement}`]);
    });

    it.each([
      ["SELECT CURRENT_DATE, 'é😀', 'now'::date, missing", '42703', 41],
      ['SELECT CURRENT_TIMESTAMP()', '42601', 26],
    ])('keeps the error position of %s', async (text, code, position) => {
      const [a] = await inTransaction();
      expect((await a.execute(text)).answer).toMatchObject({ failure: { code, position } });
    });
  });

  describe('a CHECK that reads the clock', () => {
    const definition = `CREATE TABLE t(
        at timestamptz CHECK (at <= clock_timestamp()), until timestamptz CHECK (until > CURRENT_TIMESTAMP))
      PARTITION BY RANGE (at); CREATE TABLE rest PARTITION OF t DEFAULT`;
    const insert = "INSERT INTO t VALUES (clock_timestamp(), now() + '1s')";

    it('does not check a row again after another session has run, or on a replica', async () => {
      const database = await server().createDatabase('d', definition);
      const replica = await server().createReplica('r', 'd');
      const a = database.session('A');
      server().setClock(begun);
      await a.begin();
      server().setClock(later);
      await a.execute(insert);
      await database.session('B').execute('SELECT 1');
      expect(brief(await a.execute('SELECT at FROM t'))).toBe(atStatement);
      await a.commit();
      await replica.replay(1);
      expect(await replica.tables()).toEqual(await database.tables());
    });

    itWhere(saves)('does not check a restored row again, but checks the next one', async () => {
      const database = await server().createDatabase('d', definition);
      const a = database.session('A');
      await a.execute(insert);
      const saved = await server().save();
      const rows = await database.tables();
      server().setClock(later);
      await a.execute(insert);
      await server().restore(saved);
      expect(await database.tables()).toEqual(rows);
      expect(brief(await a.execute('INSERT INTO t VALUES (now(), now())'))).toBe('23514');
    });
  });
}
