import { expect, test } from 'vitest';
import { CodeProblem, parseCode } from '../../../../../src/simulator/programs/inline/code.ts';
import type { CodeRole } from '../../../../../src/simulator/programs/inline/commands.ts';
import { splitInstructions } from '../../../../../src/simulator/programs/inline/split.ts';

test.each([
  ['BEGIN\nSELECT 1\ncommit\nCommit Offset', 4],
  ['BEGIN; SELECT 1; COMMIT; commit offset;', 4],
  ['INSERT INTO a (b)\n  VALUES (:b)\n  ON CONFLICT DO NOTHING\nif row\nend', 3],
  ['INSERT INTO a\nSELECT 1\nWHERE NOT EXISTS (\nSELECT 2)\nSELECT 3', 2],
  ['INSERT INTO a VALUES (1)\nSELECT 3', 2],
  ['INSERT INTO a VALUES (1)\nON CONFLICT (b) DO\nUPDATE\nSET b = 1\nUPDATE a SET b = 2', 2],
  ['WITH a AS (INSERT INTO b VALUES (1) RETURNING c)\nINSERT INTO d\nSELECT c FROM a\nDELETE FROM e', 2],
  ['SELECT 1 FROM a\nFOR UPDATE\nfor each row\nsend\nend', 4],
  ['SELECT CASE WHEN true THEN 1\nELSE 2\nEND\nelse\nend', 3],
  ["SELECT 'a;\nCOMMIT' -- b;\n/* c\nCOMMIT */\non bad data", 2],
  ['SELECT 1\nDO\n$$ BEGIN END $$\nLANGUAGE plpgsql\ncommit offset', 3],
  ['INSERT INTO a VALUES (1) ON CONFLICT\nDO NOTHING', 1],
  ['SELECT 1\nUNION ALL\nSELECT 2', 1],
  ['INSERT INTO a VALUES (1\nCOMMIT', 2],
])('%j has %i instructions', (text, count) => {
  expect(splitInstructions(text)).toHaveLength(count);
});

test.each<[string, CodeRole, string]>([
  ['SELECT 1\nif row\nSELECT 2', 'handler', '2: "if row" needs a matching "end"'],
  ['if row\non any error\nend', 'handler', '1: "if row" needs a matching "end"'],
  ['end', 'handler', '1: this "end" has no matching "if" or "for"'],
  ['for each row\nelse\nend', 'poller', '2: this "else" has no matching "if"'],
  ['\n\nif inserted', 'handler', '3: write only this on the line: "if row", "if no row"'],
  [
    'SELECT 1\non error',
    'handler',
    '2: write only this on the line: "on duplicate", "on bad data", "on error 40001", "on any error"',
  ],
  ['BEGIN\ncommit ofset', 'handler', '2: write only this on the line: "COMMIT", "commit offset"'],
  ['SELECT 1\nCOMMIT', 'handler', '2: COMMIT needs a BEGIN above it'],
  ['respond', 'handler', '1: only an endpoint has a client to respond to'],
  ['commit offset', 'endpoint', '1: this program reads no records, so it has no offset to commit'],
  ["SELECT 'a\ncommit offset", 'handler', '1: a quote or a comment is not closed'],
  ['SELECT 1\n'.repeat(61), 'handler', '61: the code may have at most 60 statements and commands'],
  ['SELECT 1;'.repeat(61), 'handler', '1: the code may have at most 60 statements and commands'],
  ['if row\nelse\nend\n'.repeat(21), 'handler', '61: the code may have at most 60 statements and commands'],
])('%j is not valid code for a %s', (text, role, problem) => {
  const told = () => {
    try {
      return parseCode(text, role);
    } catch (error) {
      return error instanceof CodeProblem && `${error.line}: ${error.why.en}`;
    }
  };
  expect(told()).toBe(problem);
});

test('a statement of several lines counts once towards the limit, and comments and blank lines do not count', () => {
  expect(parseCode('-- next\n\nSELECT 1\nFROM t\n'.repeat(60), 'handler').main).toHaveLength(60);
});
