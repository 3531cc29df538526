import { describe, expect, it } from 'vitest';
import { assertDefined } from '../../../../src/common/base/assert.ts';
import type { ServerOf } from './suite.ts';

const schema = `CREATE TABLE jobs (id int PRIMARY KEY);
  CREATE FUNCTION announce() RETURNS trigger LANGUAGE plpgsql AS $$ BEGIN PERFORM pg_notify('work', NEW.id::text); RETURN NEW; END $$;
  CREATE TRIGGER announce AFTER INSERT ON jobs FOR EACH ROW EXECUTE FUNCTION announce();`;

/** `L` listens, and `X` and `Y` belong to another database. `=>` lists the payloads that `L` gets from a statement. */
const scripts = {
  'arrive on commit, once for each payload':
    "L LISTEN work; A BEGIN; A NOTIFY work, 'a'; A NOTIFY work, 'a'; A INSERT INTO jobs VALUES (1); A COMMIT => a,1",
  'are dropped by a rollback': "L LISTEN work; A BEGIN; A NOTIFY work, 'a'; A ROLLBACK",
  'need a committed subscription':
    "L BEGIN; L LISTEN work; A NOTIFY work, 'a'; L COMMIT; A NOTIFY other, 'b'; A NOTIFY work, 'c' => c; L UNLISTEN work; A NOTIFY work, 'd'",
  'reach their own sender': "L LISTEN work; L SELECT pg_notify('work', 'a') => a",
  "wait for the listener's transaction": "L LISTEN work; L BEGIN; A NOTIFY work, 'a'; L SELECT 1; L ROLLBACK => a",
  'come from a statement that a disconnect resumes':
    'L LISTEN work; A BEGIN; A INSERT INTO jobs VALUES (1); B INSERT INTO jobs VALUES (1); A close => 1',
  "wait for the listener's blocked statement":
    "L LISTEN work; A BEGIN; A INSERT INTO jobs VALUES (1); L INSERT INTO jobs VALUES (1); B NOTIFY work, 'a'; A COMMIT => a,1",
  'stay in their database': "L LISTEN work; X NOTIFY work, 'x'; X INSERT INTO jobs VALUES (1); A NOTIFY work, 'a' => a",
  'keep their database after the sender has left':
    "L LISTEN work; L BEGIN; X NOTIFY work, 'x'; X close; A NOTIFY work, 'a'; A close; Y NOTIFY work, 'y'; L COMMIT => a",
  'do not reach a later session':
    "A LISTEN work; A BEGIN; B NOTIFY work, 'a'; A close; L LISTEN other; B NOTIFY work, 'b'",
};

export function describeNotifications(server: ServerOf): void {
  describe('notifications', () => {
    it.each(Object.entries(scripts))('%s', async (_, script) => {
      const own = await server().createDatabase('own', schema);
      const other = await server().createDatabase('other', schema);
      const sessions = new Map([...'LABXY'].map((name) => [name, ('XY'.includes(name) ? other : own).session(name)]));
      const lines: string[] = [];
      for (const line of script.split('; ').map((text) => text.replace(/ => .*/, ''))) {
        const session = assertDefined(sessions.get(line.charAt(0)), 'session');
        await (line.endsWith(' close') ? session.close() : session.execute(line.slice(2)));
        const payloads = sessions
          .get('L')
          ?.notifications.splice(0)
          .map(({ payload }) => payload);
        lines.push(payloads?.length ? `${line} => ${payloads}` : line);
      }
      expect(lines.join('; ')).toBe(script);
    });
  });
}
