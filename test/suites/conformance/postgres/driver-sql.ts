import { describe, expect, it } from 'vitest';
import { brief, expectAnswers, twoDrivers } from './driver-support.ts';
import type { ServerOf } from './suite.ts';

const startUp = `SET application_name = 'history' => SET
  SET extra_float_digits = 3 => SET
  SET client_encoding TO 'UTF8' => SET
  SET NAMES 'utf8' => SET
  SET client_min_messages TO warning => SET
  SET DateStyle = 'ISO, DMY' => SET
  SET intervalstyle = iso_8601 => SET
  SET TIME ZONE INTERVAL '+00:00' HOUR TO MINUTE => SET
  SET TIME ZONE 'Europe/Moscow' => SET
  SET search_path TO "$user", public => SET
  SELECT pg_catalog.set_config('search_path', '"$user", "public"', false) => "$user", "public"
  SELECT set_config('role', 'none', true) => none
  SHOW search_path => "$user", public
  SHOW application_name => history
  SELECT CURRENT_TIMESTAMP, interval '1 day', date '02/03/2030' => 2030-01-01 03:00:00+03,P1D,2030-03-02
  SELECT left(version(), 10), current_schema() => PostgreSQL,public
  SELECT oid, typarray FROM pg_type WHERE typname = 'jsonb' => 3802,3807
  SELECT table_schema, count(*) FROM information_schema.tables WHERE table_schema = 'public' GROUP BY 1 => public,2
  SELECT relname FROM pg_class c JOIN pg_namespace n ON n.oid = relnamespace WHERE relkind = 'r' AND pg_catalog.pg_table_is_visible(c.oid) AND nspname <> 'pg_catalog' ORDER BY 1 => effects;inbox
  CREATE TABLE IF NOT EXISTS public.inbox(event_id text PRIMARY KEY) => CREATE TABLE
  CREATE INDEX IF NOT EXISTS by_time ON inbox(at) => CREATE INDEX
  CREATE EXTENSION IF NOT EXISTS plpgsql => CREATE EXTENSION
  SET SESSION CHARACTERISTICS AS TRANSACTION ISOLATION LEVEL SERIALIZABLE, READ ONLY => SET
  SHOW TRANSACTION ISOLATION LEVEL => serializable
  INSERT INTO inbox VALUES ('x') => 25006
  BEGIN ISOLATION LEVEL READ COMMITTED READ WRITE => BEGIN
  INSERT INTO "public"."inbox" VALUES ('public.x', now()) => INSERT 0 1
  SAVEPOINT s => SAVEPOINT
  INSERT INTO inbox VALUES ('public.x') => 23505
  SET search_path = public => 25P02
  ROLLBACK TO SAVEPOINT s => ROLLBACK
  RELEASE SAVEPOINT s => RELEASE
  COMMIT => COMMIT
  TABLE inbox => public.x,2030-01-01 03:00:00+03`;

const poolReset = `SELECT pg_advisory_unlock_all() => SELECT 1
  CLOSE ALL => CLOSE CURSOR ALL
  UNLISTEN * => UNLISTEN
  SET SESSION AUTHORIZATION DEFAULT => SET
  RESET ALL => RESET
  SELECT now(), count(*) FROM inbox => 2030-01-01 00:00:00+00,1
  SET TIME ZONE 'Asia/Tokyo' => SET
  BEGIN => BEGIN
  RESET ALL => RESET
  SELECT now() => 2030-01-01 00:00:00+00
  ROLLBACK => ROLLBACK
  SELECT now() => 2030-01-01 09:00:00+09
  DISCARD ALL => DISCARD ALL
  SELECT now(), current_user LIKE '%session%' FROM inbox => 2030-01-01 00:00:00+00,t`;

const unsupportedStatements = `BEGIN => BEGIN
  INSERT INTO inbox VALUES ('x') => INSERT 0 1
  COPY inbox TO PROGRAM 'true' => refused-sql: A, COPY, copy
  CREATE TABLE IF NOT EXISTS other(a int) => refused-sql: A, CREATE TABLE, schema-change
  CREATE EXTENSION IF NOT EXISTS seg => refused-sql: A, CREATE EXTENSION, extension
  PREPARE TRANSACTION 'x' => refused-sql: A, PREPARE TRANSACTION, two-phase-commit
  SELECT set_config('jit', 'off', false), pg_sleep(1) => refused-sql: A, pg_sleep, sleep
  PREPARE p AS SELECT pg_sleep(1) => refused-sql: A, pg_sleep, sleep
  SET search_path = other => refused-sql: A, SET search_path, search-path
  SET session_authorization = other => refused-sql: A, SET session_authorization, role
  SET inbox_sim.now = '' => refused-sql: A, SET inbox_sim, session-setting
  SET NAMES 'LATIN1' => refused-sql: A, SET client_encoding = latin1, session-setting
  SET DateStyle = German => refused-sql: A, SET datestyle = german, session-setting
  COMMIT => COMMIT
  SELECT event_id FROM inbox => x`;

const refusedAlteration = (words: string) => `refused-sql: A, ALTER TABLE${words}, schema-change`;

const optionalColumns = `ALTER TABLE inbox ADD COLUMN IF NOT EXISTS at timestamptz NOT NULL DEFAULT now(); => ALTER TABLE
  alter table if exists only PUBLIC.Inbox add if not exists AT numeric(9, 2), ADD IF NOT EXISTS "event_id" int[] DEFAULT ARRAY[1, 2] => ALTER TABLE
  ALTER TABLE "Shop"."Odd 'one'" * /* , */ ADD COLUMN IF NOT EXISTS "Size, cm" text DEFAULT ',' => ALTER TABLE
  ALTER TABLE "Odd 'one'" ADD COLUMN IF NOT EXISTS "Size, cm" int => ALTER TABLE
  ALTER TABLE IF EXISTS other ADD COLUMN IF NOT EXISTS a int => ALTER TABLE
  ALTER TABLE IF EXISTS nowhere.inbox ADD COLUMN IF NOT EXISTS a int => ALTER TABLE
  ALTER TABLE other ADD COLUMN IF NOT EXISTS a int => ${refusedAlteration(' other ADD COLUMN a')}
  ALTER TABLE "Shop".inbox ADD IF NOT EXISTS at int => ${refusedAlteration(' Shop.inbox ADD COLUMN at')}
  ALTER TABLE inbox ADD IF NOT EXISTS at int, ADD IF NOT EXISTS "At" int => ${refusedAlteration(' inbox ADD COLUMN At')}
  ALTER TABLE IF EXISTS "Odd 'one'" ADD IF NOT EXISTS a int => ${refusedAlteration(" Odd 'one' ADD COLUMN a")}
  ALTER TABLE inbox ADD IF NOT EXISTS at int, ALTER at SET NOT NULL => ${refusedAlteration('')}
  ALTER TABLE inbox ADD COLUMN at int => ${refusedAlteration('')}
  BEGIN => BEGIN
  SELECT 1 / 0 => 22012
  ALTER TABLE inbox ADD IF NOT EXISTS at int => 25P02
  ROLLBACK => ROLLBACK`;

export function describeDriverSql(server: ServerOf): void {
  describe('SQL sent by a driver', () => {
    it.each([false, true])('sets up and resets its own session (another session in between: %s)', async (isShared) => {
      const [a, b] = await twoDrivers(server());
      await a.execute('SELECT 1');
      server().setClock(Date.UTC(2030, 0));
      const other = () =>
        expectAnswers(b, "SELECT now(), current_setting('transaction_read_only') => 2030-01-01 00:00:00+00,off");
      await expectAnswers(a, `${startUp}\n${poolReset}`, isShared ? other : undefined);
    });

    it('chooses the isolation level after another session has run', async () => {
      const [a, b] = await twoDrivers(server());
      await a.execute('BEGIN');
      await b.toBinary(23, '1');
      await b.execute('SELECT 1');
      const text = 'SET TRANSACTION ISOLATION LEVEL SERIALIZABLE';
      await a.describe(text);
      expect(brief(await a.execute(text))).toBe('SET');
    });

    it('may name the schema public with parameters', async () => {
      const [a] = await twoDrivers(server());
      const { answer } = await a.describe("SELECT set_config('search_path', $1, $2)");
      expect(answer).toMatchObject({
        result: { parameterTypes: [25, 16], typedColumns: [{ name: 'set_config', type: 25 }] },
      });
      expect(brief(await a.execute('SELECT set_config($1, $2, false)', ['search_path', 'public']))).toBe('public');
      await expectAnswers(a, 'TABLE inbox => SELECT 0');
    });

    it('may add a column only if that changes nothing', async () => {
      const [a] = await twoDrivers(server(), `CREATE SCHEMA "Shop"; CREATE TABLE "Shop"."Odd 'one'" ("Size, cm" int)`);
      await expectAnswers(a, optionalColumns);
    });

    it('is rejected as in a scenario, and the session continues', async () => {
      const [a] = await twoDrivers(server());
      await expect(a.describe('VACUUM')).rejects.toThrow('refused-sql: A, VACUUM');
      await expect(a.execute('SELECT set_config($1, $2, false)', ['search_path', 'x'])).rejects.toThrow('search-path');
      await expectAnswers(a, unsupportedStatements);
    });
  });
}
