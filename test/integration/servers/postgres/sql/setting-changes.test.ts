import { describe, expect, it } from 'vitest';
import { mayChangeServer, maySetCustomSetting } from '../../../../../src/servers/postgres/sql/setting-changes.ts';

const maySurviveReset = (text: string) => mayChangeServer(text) || maySetCustomSetting(text);

describe('whether SQL may leave state that a reset cannot remove', () => {
  it.each([
    "SET LOCAL app.tenant = 'a'",
    'set app.tenant to default',
    'SET/**/LOCAL -- x\n "app" . tenant = 1',
    'SET LOCAL U&"app\\002etenant" = 1',
    'RESET app.tenant',
    'CREATE FUNCTION f() RETURNS int SET app.a = 1 RETURN 1',
    "SELECT set_config('app.tenant', 'a', true)",
    "SELECT set_config($1, 'a', true)",
    "SELECT set_config('app' || '.tenant', 'a', true)",
    "DO $$ BEGIN EXECUTE 'SELECT 1'; END $$",
    'SET SESSION AUTHORIZATION DEFAULT',
    "SELECT set_config('session_authorization', 'x', true)",
    'DO $$ BEGIN ALTER ROLE CURRENT_USER SET a = 1; END $$',
    'DO $$ BEGIN ALTER DEFAULT PRIVILEGES GRANT SELECT ON TABLES TO PUBLIC; END $$',
    'DO $$ BEGIN DROP OWNED BY CURRENT_USER; END $$',
  ])('is true for %s', (text) => {
    expect(maySurviveReset(text)).toBe(true);
  });

  it.each([
    "INSERT INTO t(v) VALUES ('a.b') ON CONFLICT (id) DO UPDATE SET v = excluded.v, w = t.w",
    'UPDATE t SET (a, b) = (SELECT s.a, s.b FROM s)',
    'ALTER TABLE a.t ADD FOREIGN KEY (b) REFERENCES c.u ON DELETE SET NULL; SELECT 1.5',
    "SET LOCAL work_mem = '1.5MB'",
    "SELECT set_config('work_mem', '1.5MB', true)",
    'SET TRANSACTION ISOLATION LEVEL SERIALIZABLE',
    'GRANT EXECUTE ON FUNCTION f TO PUBLIC; CREATE TRIGGER a AFTER INSERT ON t EXECUTE FUNCTION f()',
    'SELECT executed, offset_config FROM t.dataset',
  ])('is false for %s', (text) => {
    expect(maySurviveReset(text)).toBe(false);
  });

  it('reads a long text quickly', () => {
    const text = `SET ${'/'.repeat(100_000)} SET ${'-'.repeat(100_000)} ${'set '.repeat(100_000)}`;
    const begun = performance.now();
    expect(maySurviveReset(text)).toBe(false);
    expect(performance.now() - begun).toBeLessThan(1000);
  });
});
