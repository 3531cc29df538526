import { expect, test } from 'vitest';
import { triggersReadBy } from '../../../../src/verify/database/trigger-catalog.ts';
import { useProxy } from '../../../support/proxied.ts';

const bench = useProxy('CREATE TABLE payments (id int)', 'DROP TABLE IF EXISTS notes, parts; DELETE FROM payments');

const view = 'SELECT trigger_name FROM information_schema.triggers';
const catalog = 'SELECT tgname FROM pg_catalog.pg_trigger WHERE NOT tgisinternal';

test.each([
  [view, 'visible'],
  [catalog, 'visible'],
  ['select * from INFORMATION_SCHEMA . "triggers"', 'visible'],
  ['SELECT count(*) FROM pg_trigger', 'all'],
  ['DO $$ BEGIN PERFORM FROM pg_trigger; END $$', 'all'],
  ['SELECT * FROM triggers -- pg_trigger', null],
  ["INSERT INTO notes VALUES ('pg_trigger', pg_trigger_depth())", null],
])('%s reads the triggers: %s', (text, read) => {
  expect(triggersReadBy(text)).toBe(read);
});

test('the triggers that verify installs are hidden from the service, but still capture its commits', async () => {
  const client = await bench.client();
  await client.query('CREATE TABLE notes (id int); ALTER TABLE payments DISABLE TRIGGER ALL');
  for (const text of [view, catalog]) {
    expect([(await client.query(text)).rows, await bench.database.exposesTriggersTo(text)]).toEqual([[], false]);
  }
  await client.query('INSERT INTO payments VALUES (1); INSERT INTO notes VALUES (2)');
  expect(bench.commits()).toEqual([['insert payments 1', 'insert notes 2']]);
  expect(await bench.database.exposesTriggersTo('TABLE pg_trigger')).toBe(true);
});

test('a partitioned table exposes its triggers, so that a partition has them before its first insert', async () => {
  const client = await bench.client();
  await client.query('CREATE TABLE parts (id int) PARTITION BY LIST (id)');
  await client.query('CREATE TABLE part_1 PARTITION OF parts DEFAULT; INSERT INTO parts VALUES (1)');
  expect([bench.commits(), await bench.database.exposesTriggersTo(view)]).toEqual([[['insert parts 1']], true]);
});
