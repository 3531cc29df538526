import { expect, it } from 'vitest';
import { parseLeadingInsert } from '../../../../src/servers/postgres/sessions/leading-insert.js';

it.each([
  ['INSERT INTO effects SELECT id FROM fresh', true],
  ['INSERT INTO effects SELECT 1', false],
  ['INSERT INTO effects VALUES (1), ((SELECT id FROM fresh))', false],
  ['INSERT INTO effects SELECT 1 WHERE true OR EXISTS (SELECT FROM fresh)', false],
  ['INSERT INTO inbox SELECT id + 1 FROM fresh', false],
  ['SELECT id FROM fresh UNION ALL SELECT id FROM inbox', false],
  ['SELECT * FROM fresh, inbox', false],
  ['SELECT random() FROM fresh', false],
  ['UPDATE effects SET id = 1 FROM fresh', false],
])('an INSERT in WITH, followed by %s, can wait: %s', (rest, canWait) => {
  expect(parseLeadingInsert(`WITH fresh AS (INSERT INTO inbox VALUES (1) RETURNING id) ${rest}`) !== null).toBe(
    canWait,
  );
});
