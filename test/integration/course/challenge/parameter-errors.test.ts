import { afterAll, expect, test } from 'vitest';
import { gradeCode } from '../../../../src/course/challenge/grade-code.ts';
import { loadFile } from '../../../../src/simulator/load/load.ts';
import { readScenario } from '../../../../src/simulator/load/scenario-files.ts';
import { openServer } from '../../../support/server.ts';

const server = openServer();
afterAll(() => server.close());
const loaded = loadFile(readScenario('save-boris'), 'en');
const definition =
  'CREATE TABLE payments (event_id text, customer text, amount int); CREATE FUNCTION f() RETURNS text AS $$\nSELECT :customer $$ LANGUAGE sql';

test.each([
  ['code', 'DO $$ BEGIN\nPERFORM :event_id; END $$', '2: parameters such as :event_id do not work inside DO'],
  [
    'code',
    "SELECT 1\nDO\n'BEGIN IF :amount > 0 THEN END IF; END'",
    '3: parameters such as :amount do not work inside DO',
  ],
  ['schema', definition, '2: parameters such as :customer do not work in a schema or a function body'],
  ['code', 'SET LOCAL app.customer = :customer', '1: parameters such as :customer do not work in SET'],
  ['code', 'BEGIN\nLOCK TABLE :customer', '2: parameters such as :customer do not work in LOCK'],
  ['code', 'SELECT :amount IS NULL\nFROM :customer', '2: syntax error at :customer;'],
  ['code', 'SELECT INTERVAL :amount', '1: syntax error at :amount;'],
  ['code', 'SELECT ":customer"', '1: inside quotes, :customer is plain text, not a parameter; write :customer'],
  ['code', 'SELECT : customer', '1: PostgreSQL says: syntax error at or near ":"'],
  ['code', 'INSERT INTO inbox VALUES (:event_id, :amount)', '1: PostgreSQL says: INSERT has more expressions'],
])('the %s %j is explained', async (kind, text, start) => {
  const end = await gradeCode(loaded, { [`${kind}:billing`]: text }, server);
  expect(end.kind === 'mistake' ? `${end.line}: ${end.why.en}`.slice(0, start.length) : end).toBe(start);
});
