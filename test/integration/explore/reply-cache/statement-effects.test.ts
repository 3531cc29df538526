import { describe, expect, it } from 'vitest';
import {
  definesCode,
  effectsOf,
  transactionCommandOf,
} from '../../../../src/servers/postgres/sql/statement-effects.ts';

describe('a statement may leave session state', () => {
  it.each([
    ['DECLARE c CURSOR FOR SELECT 1', true],
    ['/* first */ prepare p AS SELECT 1', true],
    ["SELECT set_config('a.b', 'c', false)", true],
    ["SELECT set_config(name, 'c', true) FROM t", true],
    ['SELECT pg_advisory_lock(id) FROM t', true],
    ['SELECT setseed(0.5)', true],
    ["DO $$ BEGIN EXECUTE 'SELECT 1'; END $$", true],
    ['COMMIT AND CHAIN', true],
    ['BEGIN ISOLATION LEVEL SERIALIZABLE READ ONLY DEFERRABLE', true],
    ["SELECT set_config('a.b', 'c', true)", false],
    ["SET LOCAL lock_timeout = '1s'", false],
    ["SELECT pg_advisory_lock(hashtext('a'))", false],
    ['UPDATE t SET n = 1', false],
    ["INSERT INTO t VALUES ('DECLARE') -- pg_advisory_lock(1)", false],
  ])('%s: %s', (text, expected) => {
    expect(effectsOf(text).mayLeaveSessionState).toBe(expected);
  });
});

describe('a transaction command is recognized', () => {
  it.each([
    ['begin /* now */ work;', 'BEGIN'],
    ['START TRANSACTION ISOLATION LEVEL REPEATABLE READ, READ ONLY', 'START TRANSACTION'],
    ['SET TRANSACTION ISOLATION LEVEL SERIALIZABLE', 'SET'],
    ['END', 'COMMIT'],
    ['abort transaction', 'ROLLBACK'],
    ['BEGIN ISOLATION LEVEL SNAPSHOT', null],
    ['ROLLBACK TO a', null],
    ['COMMIT AND CHAIN', null],
    ['"commit"', null],
  ])('%s: %s', (text, expected) => {
    expect(transactionCommandOf(text)).toBe(expected);
  });
});

it('a definition has code only if it creates some', () => {
  const definitions = [
    "CREATE OR REPLACE FUNCTION f() RETURNS int LANGUAGE sql AS 'SELECT 1'",
    "CREATE TABLE t (note text DEFAULT 'CREATE FUNCTION')",
  ];
  expect(definitions.map(definesCode)).toEqual([true, false]);
});
