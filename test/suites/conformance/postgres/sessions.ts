import { describe, expect, it } from 'vitest';
import { type Session, UnsupportedError } from '../../../../src/servers/postgres/database.ts';
import { done, failed, inserted, refusedByName } from '../../../support/answers.ts';
import { historySchema, tryInbox } from './history-schema.ts';
import type { ServerOf } from './suite.ts';

export function describeSessions(server: ServerOf): void {
  async function sessions(...names: string[]): Promise<Session[]> {
    const database = await server().createDatabase('history', historySchema);
    return names.map((name) => database.session(name));
  }

  describe('a session', () => {
    it('has its name', async () => {
      const [first, second] = await sessions('first', 'second');
      expect([first?.name, second?.name]).toEqual(['first', 'second']);
    });

    it('that is closed with a transaction open is rolled back, and its locks are gone', async () => {
      const [lost, next] = (await sessions('lost', 'next')) as [Session, Session];
      await lost.begin();
      await lost.execute(tryInbox, ['e1']);
      await lost.close();
      expect(await next.execute(tryInbox, ['e1'])).toEqual(
        done('INSERT 0 1', { columns: ['event_id'], rows: [['e1']], changes: [inserted('inbox', 'e1')] }),
      );
    });

    it('that is closed with an aborted transaction blocks no other session', async () => {
      const [lost, next] = (await sessions('lost', 'next')) as [Session, Session];
      await lost.begin();
      await lost.raise('40001');
      await lost.close();
      expect(await next.begin()).toEqual(done('BEGIN'));
    });

    it('that is closed while idle changes nothing, even if it is closed again', async () => {
      const [closed, open] = (await sessions('closed', 'open')) as [Session, Session];
      await closed.execute(tryInbox, ['e1']);
      await open.begin();
      await open.execute(tryInbox, ['e2']);
      await closed.close();
      await closed.close();
      expect(await open.commit()).toEqual(done('COMMIT', { changes: [inserted('inbox', 'e2')] }));
      expect(await open.execute('SELECT * FROM inbox ORDER BY 1')).toEqual(
        done('SELECT 2', { columns: ['event_id'], rows: [['e1'], ['e2']] }),
      );
    });

    it('that is closed rejects further statements', async () => {
      const [closed] = (await sessions('closed')) as [Session];
      await closed.close();
      await expect(closed.execute('SELECT 1')).rejects.toThrow(Error);
      await expect(closed.begin()).rejects.toThrow(Error);
    });

    it('sees what another one has committed', async () => {
      const [first, second] = (await sessions('first', 'second')) as [Session, Session];
      await first.execute(tryInbox, ['e1']);
      expect(await second.execute(tryInbox, ['e1'])).toEqual(done('INSERT 0 0', { columns: ['event_id'] }));
    });

    // The state below is per connection. An engine either keeps it per session or rejects it with a specific reason.
    it('does not leak its settings to other sessions', async () => {
      const [first, second] = (await sessions('first', 'second')) as [Session, Session];
      await first.execute("SET TIME ZONE 'Europe/Moscow'").catch(refusedByName);
      expect(await second.execute('SELECT now()')).toEqual(
        done('SELECT 1', { columns: ['now'], rows: [['2026-10-03 09:00:00+00']] }),
      );
    });

    const changes: [setting: string, statement: string, where: string][] = [
      ['search_path', "DO $$ BEGIN EXECUTE 'SET search_' || 'path TO pg_catalog'; END $$", ''],
      ['inbox_sim.now', "DO $$ BEGIN EXECUTE $a$SET inbox_sim.now = '2001-01-01'$a$; END $$", ''],
      ['search_path', "SELECT set_config(lower('SEARCH_PATH'), 'pg_catalog', length('') > 0)", 'in a transaction'],
      ['search_path', "DO $$ BEGIN EXECUTE 'SET LOCAL search_' || 'path TO pg_catalog'; END $$", 'in a transaction'],
      ['TimeZone', "DO $$ BEGIN EXECUTE $a$SET timezone = 'Europe/Moscow'$a$; COMMIT; PERFORM 1 / 0; END $$", ''],
    ];
    it.each(changes)(
      'that changes %s by %s is rejected, and the next session finds it unchanged',
      async (setting, statement, where) => {
        const [first, second] = (await sessions('first', 'second')) as [Session, Session];
        if (where) await first.begin();
        await expect(first.execute(statement)).rejects.toThrow(new UnsupportedError('setting', ['first', setting]));
        await first.close();
        expect(await second.execute('SELECT now(), event_id FROM inbox')).toEqual(
          done('SELECT 0', { columns: ['now', 'event_id'] }),
        );
        expect(await second.execute('SELECT now()')).toEqual(
          done('SELECT 1', { columns: ['now'], rows: [['2026-10-03 09:00:00+00']] }),
        );
      },
    );

    it('may change its output formats within a transaction, and a function may have its own search path', async () => {
      const database = await server().createDatabase(
        'd',
        `CREATE FUNCTION f() RETURNS text LANGUAGE plpgsql SET search_path = pg_catalog
           AS 'BEGIN RETURN current_schema(); END'`,
      );
      const session = database.session('S');
      await session.begin();
      expect(await session.execute("SELECT set_config('TimeZone', 'Europe/Moscow', true)")).toMatchObject({
        answer: { kind: 'done' },
      });
      expect(await session.commit()).toEqual(done('COMMIT'));
      expect((await session.execute('SELECT f(), current_schema()')).answer).toMatchObject({
        result: { columns: ['f', 'current_schema'], rows: [['pg_catalog', 'd']] },
      });
    });

    it('may be read-only and still answers', async () => {
      const [first, second] = (await sessions('first', 'second')) as [Session, Session];
      await first.execute('SET default_transaction_read_only = on').catch(refusedByName);
      expect(await second.execute("INSERT INTO inbox VALUES ('e1')")).toEqual(
        done('INSERT 0 1', { changes: [inserted('inbox', 'e1')] }),
      );
    });

    it('hides its temporary tables from other sessions', async () => {
      const [first, second] = (await sessions('first', 'second')) as [Session, Session];
      await first.execute('CREATE TEMPORARY TABLE inbox(other int)').catch(refusedByName);
      expect(await second.execute('TABLE inbox')).toEqual(done('SELECT 0', { columns: ['event_id'] }));
    });

    it('loses its prepared statements and advisory locks when it ends', async () => {
      const [lost, next] = (await sessions('lost', 'next')) as [Session, Session];
      await lost.execute('PREPARE p AS SELECT 1');
      await lost.execute('SELECT pg_advisory_lock(900)');
      await lost.close();
      expect(await next.execute('EXECUTE p')).toEqual(failed('26000'));
      expect(await next.execute("SELECT mode FROM pg_locks WHERE locktype = 'advisory'")).toEqual(
        done('SELECT 0', { columns: ['mode'] }),
      );
    });
  });
}
