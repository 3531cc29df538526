import { describe, expect, it } from 'vitest';
import { blocked } from '../../../support/answers.ts';
import type { ServerOf } from './suite.ts';

const schema = 'CREATE TABLE t(id int PRIMARY KEY, v int); INSERT INTO t VALUES (1, 0)';
const update = 'UPDATE t SET v = v + 1 WHERE id = 1';

export function describeWaitsAcrossDatabases(server: ServerOf): void {
  /** Creates a database in which the session `<name> holder` has locked the only row. */
  async function lockRowIn(name: string, statement = update) {
    const database = await server().createDatabase(name, schema);
    const holder = database.session(`${name} holder`);
    const waiter = database.session(`${name} waiter`);
    await holder.begin();
    await holder.execute(statement);
    return { holder, waiter };
  }

  describe('equal rows in two databases', () => {
    it('have separate queues', async () => {
      const one = await lockRowIn('one');
      const two = await lockRowIn('two');
      expect(await one.waiter.execute(update)).toEqual(blocked('one holder'));
      expect(await two.waiter.execute(update)).toEqual(blocked('two holder'));
      expect((await two.holder.commit()).resumed.map(({ session }) => session.name)).toEqual(['two waiter']);
    });

    it('have separate holders', async () => {
      await lockRowIn('one', 'SELECT FROM t FOR SHARE');
      const { waiter } = await lockRowIn('two', 'SELECT FROM t FOR SHARE');
      expect(await waiter.execute(update)).toEqual(blocked('two holder'));
    });

    it('are not confused if the engine rejects the wait', async () => {
      await lockRowIn('one');
      const { waiter } = await lockRowIn('two');
      const named = await waiter.execute('UPDATE t SET id = 2').then(({ answer }) => JSON.stringify(answer), String);
      expect(named).toContain('two holder');
    });
  });
}
