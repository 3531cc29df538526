import { expect, test } from 'vitest';
import { findUnknownLines, listInstructions, parseCode } from '../../../../../src/simulator/programs/inline/code.ts';

const parse = (code: string) => parseCode(code.replaceAll('|', '\n'), 'poller');
const kindsOf = (code: string) =>
  listInstructions(parse(code))
    .map(({ kind }) => kind)
    .join(' ');

test.each([
  'SELECT id,|fail|FROM t',
  'SELECT count(*)|fail|FROM t',
  'SELECT|effect e|FROM t',
  'SELECT 1|effect FROM|t',
  'SELECT * FROM|fail',
  'SELECT * FROM t JOIN|effect e|ON true',
  'SELECT * FROM t|wait|FOR UPDATE',
  'SELECT * FROM t ORDER BY|effect DESC',
  'SELECT * FROM t WHERE NOT|fail',
  'SELECT 2 *|fail',
  'SELECT CASE WHEN a THEN|fail|END',
  'SELECT now() AT TIME|ZONE zone FROM t',
  'UPDATE|effect e|SET wait = 1,|fail = 2|RETURNING|notify n',
  'INSERT INTO t (|fail|)|VALUES (1)|ON CONFLICT|DO|NOTHING',
  'SELECT * FROM t|FOR UPDATE|SKIP LOCKED|LIMIT 1',
  'INSERT INTO t VALUES (1) ON CONFLICT (a) DO UPDATE|SET local = 1',
  'CALL effect(1)',
  "NOTIFY work,|'payload'",
  'SELECT * FROM t JOIN errors error|ON error.id = t.id',
  'SELECT * FROM t JOIN u USING (id) LEFT JOIN v|ON duplicate',
  'MERGE INTO t USING u bad|ON bad.id = t.id|WHEN MATCHED THEN|DELETE',
  'SELECT id,|release.name,|start,|send|FROM|call c|WHERE|lock IS NULL',
  'UPDATE t SET|send = true,|begin = 1,|delete = false|RETURNING|start',
  'INSERT INTO t (|send,|commit|) VALUES (1, 2)',
  'SELECT CASE WHEN a < :end THEN t.end|ELSE 0|END',
  'INSERT INTO t (a)|WITH u AS (SELECT 1)|SELECT * FROM u',
  'SELECT * FROM unnest(:ids)|WITH ORDINALITY AS u (id, n)',
  'SELECT * FROM t ORDER BY a FETCH FIRST ROW|WITH TIES',
  'SELECT a::timestamp|WITH TIME ZONE',
])('stays one SQL statement, without a warning: %s', (code) => {
  expect([kindsOf(code), findUnknownLines(parse(code))]).toEqual(['sql', []]);
});

test.each([
  ['SELECT * FROM t JOIN u ON true|on error 40001|fail', 'sql fail'],
  ['SELECT * FROM t NATURAL LEFT JOIN u CROSS JOIN v|on duplicate|fail', 'sql fail'],
  ['DELETE FROM t USING u|on bad data|fail', 'sql fail'],
  ['SELECT * FROM search|CALL f()', 'sql sql'],
  ['SELECT :from|LOCK t', 'sql sql'],
  ['INSERT INTO t VALUES (1)|WITH ties AS (SELECT 1) TABLE ties', 'sql sql'],
  ['INSERT INTO t TABLE u|WITH v AS (SELECT 1) TABLE v', 'sql sql'],
  ['BEGIN|UPDATE t SET a = 1,|COMMIT|SELECT 1', 'begin sql commit sql'],
])('%s has the instructions %s', (code, kinds) => {
  expect(kindsOf(code)).toBe(kinds);
});

const statements = [
  'SELECT * FROM t',
  'SELECT * FROM t FOR UPDATE',
  'DELETE FROM t RETURNING *',
  'DELETE FROM t RETURNING t.*',
  'UPDATE t SET a = :to',
  'INSERT INTO t DEFAULT VALUES',
  'INSERT INTO t VALUES (1) ON CONFLICT DO NOTHING',
  'SELECT * FROM t FETCH FIRST ROW ONLY',
];

test.each([
  ['fail', 'fail'],
  ['effect charge', 'effect'],
  ['effect release', 'effect'],
  ['Effect send-mail KEY :id -- once', 'effect'],
  ['wait for notification or 5s', 'wait'],
  ["SET LOCAL lock_timeout = '1s'", 'sql'],
  ['LISTEN work', 'sql'],
  ['UNLISTEN *', 'sql'],
  ["NOTIFY work, 'a'", 'sql'],
])('%s ends the statement above it', (command, kind) => {
  for (const statement of statements)
    expect([statement, kindsOf(`${statement}|${command}|${command}|${statement}`)]).toEqual([
      statement,
      `sql ${kind} ${kind} sql`,
    ]);
});

test.each([
  ['efect charge', '"effect NAME"'],
  ['effect charge key id', '"effect NAME"'],
  ['wait 5s', '"wait for notification"'],
  ['wait for notify', '"wait for notification"'],
  ['COMIT', '"COMMIT"'],
  ['comit offset', '"COMMIT"'],
  ['UPDTE t SET a = 1', 'UPDATE'],
  ['throw', 'commands start with'],
])('%s is reported, alone or after a statement', (line, hint) => {
  for (const before of ['BEGIN', ...statements])
    expect(findUnknownLines(parse(`${before}|${line}`))).toMatchObject([
      { line: 2, why: { en: expect.stringContaining(hint) } },
    ]);
});

test('a misspelled INSERT is not reported as SELECT INTO', () => {
  expect(() => parse('SELECT 1|INSRT INTO t VALUES (1)')).toThrow('did you mean INSERT?');
});

test('an error section lists SQLSTATEs', () => {
  const { errorSections } = parse('SELECT 1|on error 40001, 40p01 or P0001:|fail');
  expect(errorSections).toEqual([{ error: ['40001', '40P01', 'P0001'], body: [{ line: 3, kind: 'fail' }] }]);
});

test.each([
  'on error',
  'on error 4001',
  'on error retry',
  'wait for notification or soon',
  'wait for notification or 0s',
])('rejects %s', (line) => {
  expect(() => parse(`SELECT 1|${line}`)).toThrow('write only this on the line');
});

test('only a poller waits', () => {
  expect(() => parseCode('wait for notification', 'handler')).toThrow('only a poller');
});
