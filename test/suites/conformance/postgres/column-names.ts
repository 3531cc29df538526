import { describe, expect, it } from 'vitest';
import { deleted, failed, updated } from '../../../support/answers.ts';
import { itWhere } from '../../../support/where.ts';
import type { EngineTraits, ServerOf } from './suite.ts';

/** The aliases and variables of the SQL that the engines run on a user's tables. */
const names = ['t', 'r', 's', '!', '?', 'old', 'new', 'query', 'before'];

export function describeColumnNames(server: ServerOf, { alone, saves }: EngineTraits): void {
  describe.each(names)('a column named %s', (name) => {
    const create = (key = '') =>
      server().createDatabase('d', `CREATE TABLE x(id int ${key}, "${name}" text); INSERT INTO x VALUES (1, 'a')`);

    itWhere(saves)('is saved and restored', async () => {
      const database = await create();
      const state = await server().save();
      await database.session('S').execute('DELETE FROM x');
      await server().restore(state);
      expect(await database.tables()).toEqual(database.initial.map(({ types, ...table }) => table));
    });

    it('keeps its uncommitted change while another session runs', async () => {
      const database = await create();
      const session = database.session('A');
      await session.begin();
      await session.execute('UPDATE x SET id = 2');
      await database.session('B').execute('SELECT 1');
      expect((await session.execute('SELECT id FROM x')).answer).toMatchObject({ result: { rows: [['2']] } });
      expect((await session.commit()).changes).toEqual([updated('x', ['1', 'a'], ['2', 'a'])]);
    });

    it('keeps its row lock while another session runs', async () => {
      const database = await create('PRIMARY KEY');
      const session = database.session('A');
      await session.begin();
      await session.execute('SELECT FROM x FOR UPDATE');
      expect(await database.session('B').execute('SELECT FROM x FOR UPDATE NOWAIT')).toEqual(failed('55P03'));
      expect((await session.execute('DELETE FROM x')).answer.kind).toEqual('done');
    });

    it('is replicated', async () => {
      const primary = await create();
      const replica = await server().createReplica('replica', 'd');
      await primary.session('S').execute('UPDATE x SET id = 2');
      await replica.replay(1);
      expect(await replica.tables()).toEqual(await primary.tables());
    });

    it('is captured next to a virtual column', async () => {
      const database = await server().createDatabase(
        'd',
        `CREATE TABLE x("${name}" int, twice int GENERATED ALWAYS AS ("${name}" * 2)); INSERT INTO x VALUES (1)`,
      );
      expect((await database.session('S').execute('DELETE FROM x')).changes).toEqual([deleted('x', '1', '2')]);
    });
  });

  it.each([
    ['text', alone ? ['2', '1'] : ['1', '2']],
    ['json', ['2', '1']],
  ])('a column named t of type %s gives the row order that snapshots store', async (type, ids) => {
    const { initial } = await server().createDatabase(
      'd',
      `CREATE TABLE x(id int, t ${type}); INSERT INTO x VALUES (1, '9'), (2, '8')`,
    );
    expect(initial[0]?.rows.map(([id]) => id)).toEqual(ids);
  });
}
