import { afterAll, beforeAll, expect, test } from 'vitest';
import { type Databases, openDatabases } from '../../../../src/verify/database/databases.ts';
import { sharedServer } from '../../../support/embedded-server.ts';

let databases: Databases;
beforeAll(async () => {
  databases = await openDatabases((await sharedServer()).url);
});
afterAll(() => databases.close());

const value = '2026-10-15 15:00:00.5+00';
const to = '2026-10-15 03:00:00.5+00';
const schema = `CREATE TABLE jobs (id int PRIMARY KEY, "lockedAt" timestamptz) PARTITION BY HASH (id);
  CREATE TABLE jobs_0 PARTITION OF jobs FOR VALUES WITH (MODULUS 1, REMAINDER 0);
  INSERT INTO jobs VALUES (1, '${value}'), (2, '${value}');
  CREATE TABLE audit (id int);
  CREATE FUNCTION note() RETURNS trigger LANGUAGE plpgsql AS 'BEGIN INSERT INTO audit VALUES (1); RETURN NEW; END';`;
const trigger = 'CREATE TRIGGER note AFTER UPDATE ON jobs_0 FOR EACH ROW EXECUTE FUNCTION note();';

test.each([
  { name: 'a trigger', sql: trigger, result: 'moved' },
  { name: 'an ALWAYS trigger', sql: `${trigger} ALTER TABLE jobs_0 ENABLE ALWAYS TRIGGER note`, result: 'refused' },
  { name: 'a publication', sql: 'CREATE PUBLICATION cdc FOR TABLE jobs', result: 'refused' },
  { name: "another table's publication", sql: 'CREATE PUBLICATION cdc FOR TABLE audit', result: 'moved' },
  { name: 'a constraint', sql: `ALTER TABLE jobs ADD CHECK ("lockedAt" > '${to}')`, result: 'refused' },
])('moving a time in a table with $name has no other effect', async ({ sql, result }) => {
  const database = await databases.create(null);
  await database.runFiles([{ path: 'schema.sql', text: schema + sql }]);
  await database.watch();
  const found = await database.moveTimes('jobs', [
    { table: 'jobs', column: 'lockedAt', key: [['id', '1']], value, to },
  ]);
  const tables = Object.fromEntries((await database.tables()).map(({ name, rows }) => [name, rows]));
  expect({ result: found, ...tables }).toEqual({
    result,
    audit: [],
    jobs: [
      ['1', result === 'moved' ? to : value],
      ['2', value],
    ],
  });
});
