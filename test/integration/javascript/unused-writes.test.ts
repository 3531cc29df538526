import type { Pool } from 'pg';
import { expect, test } from 'vitest';
import { exploreScenario, type Handler } from '../../../src/index.ts';
import { findSourceWrites } from '../../../src/javascript/inspection/source-writes.ts';
import { charges } from '../../support/modules/scenarios.ts';

const addSql = `WITH mark AS (INSERT INTO inbox VALUES ($1) ON CONFLICT DO NOTHING RETURNING 1)
  UPDATE accounts SET balance = balance + $2 WHERE EXISTS (SELECT FROM mark)`;
const resetSql = 'UPDATE accounts SET balance = 0';

class Inbox {
  readonly pool: Pool;

  constructor(pool: Pool) {
    this.pool = pool;
  }

  clear() {
    return this.pool.query('DELETE FROM inbox');
  }
}

const billing: Handler<{ event_id: string; amount: number }> = ({ pool, effect }) => {
  const inbox = new Inbox(pool);
  return async ({ value, commitOffset }) => {
    if (value.amount < 0) await pool.query(resetSql);
    if (value.amount === 0) await inbox.clear();
    await pool.query(addSql, [value.event_id, value.amount]).catch(async (error) => {
      await effect('alert', value.event_id);
      throw error;
    });
    await commitOffset();
  };
};

async function listUnused(faults: 'lost-reply'[]) {
  const { verdict, text } = await exploreScenario({ yaml: charges }, { programs: { billing }, faults, quick: true });
  const sentence = /Warning: (.*) never ran\./.exec(text.replace(/\s+/g, ' '))?.[1];
  return [verdict, sentence?.replaceAll('unused-writes.test.ts:', '')];
}

test('each pass lists the writes that never ran in it, with their lines in the source', async () => {
  expect(await listUnused(['lost-reply'])).toEqual(['held', '26 UPDATE accounts, 19 DELETE inbox']);
  expect(await listUnused([])).toEqual(['held', '26 UPDATE accounts, 29 effect, 19 DELETE inbox']);
});

test.each([
  ['query("insert into a (id) values (1)")', ['INSERT a']],
  ['query(`\n  UPDATE a AS x\n  SET n = 1`)', ['UPDATE a']],
  ['query(statements.reset)', ['UPDATE accounts']],
  ['await context.send({ value }); effect("a", 1)', ['send', 'effect']],
  ['await db("a").where({ id })\n.update({ n }); return tx.insertInto("a")', ['update()', 'insertInto()']],
  ['query("SELECT 1 FROM a FOR UPDATE SKIP LOCKED")', []],
  ['log("insert into a failed, cannot send(it)"); // query("DELETE FROM a")', []],
  ['await knex("a").del(); await knex("b").truncate()', ['del()', 'truncate()']],
  ['cache.delete(id); resend(id)', []],
  ['class { static sql = "DELETE FROM a"; send(record) {} }', []],
])('the writes in %j are %j', (source, labels) => {
  const writes = findSourceWrites(source, new Map([['statements', { reset: resetSql }]]));
  expect(writes.map(({ label }) => label)).toEqual(labels);
});
