import { afterAll, expect, test } from 'vitest';
import {
  type BreakChallenge,
  findMoveTargets,
  moveToEdit,
  runWithoutMoves,
} from '../../../../src/course/challenge/moves.ts';
import { locateCodeError, parseSolutionFile } from '../../../../src/course/challenge/solution-file.ts';
import { formatBreakSolution, formatFixSolution } from '../../../../src/course/challenge/solution-format.ts';
import { describeSolutionError } from '../../../../src/course/challenge/solution-texts.ts';
import { loadFile } from '../../../../src/simulator/load/load.ts';
import { readScenario } from '../../../../src/simulator/load/scenario-files.ts';
import { openServer } from '../../../support/server.ts';

const server = openServer();
afterAll(() => server.close());

const id = 'save-boris';
const fixChallenge = loadFile(readScenario(id), 'en');
const parts = fixChallenge.scenario.challenge?.parts ?? [];
const texts = { 'schema:billing': 'CREATE TABLE payments ()', 'code:billing': 'if row\n\tSELECT ‘Борис’\nend' };
const saved = formatFixSolution(id, parts, texts);

/** Returns the solution, or its first error. */
function parse(content: string | Buffer, loaded = fixChallenge) {
  const file = parseSolutionFile(Buffer.from(content), loaded);
  if ('errors' in file) return file.errors.map((error) => describeSolutionError(error, 'en'))[0];
  return { texts: file.unpaddedTexts, moves: file.moves.map(moveToEdit) };
}

test.each([
  '',
  '  BEGIN\nCOMMIT',
  '\n   \n\tBEGIN\n\n  \nend',
  '# a: b\n---\n- "c" \\n |',
  'null',
  'a\u001b\rb',
  'a\u00a0\u2028\ufeff😀',
])('the text %j is loaded as it was saved', (text) => {
  const edited = { 'schema:billing': text, 'code:billing': text };
  expect(parse(formatFixSolution(id, parts, edited))).toEqual({ texts: edited, moves: [] });
});

test.each(['make-boris-pay-twice', 'twice-without-a-crash', 'lose-an-order'])(
  'every first move of %s is loaded as it was saved',
  async (breakId) => {
    const loaded = loadFile(readScenario(breakId), 'en');
    const targets = findMoveTargets(await runWithoutMoves(loaded, server), loaded.scenario.challenge as BreakChallenge);
    const allMoves = targets.flatMap(({ at, faults }) => faults.map((fault) => ({ kind: 'fault', at, fault })));
    for (const moves of [allMoves, []])
      expect(parse(formatBreakSolution(breakId, moves), loaded)).toEqual({ texts: {}, moves });
  },
);

test.each([
  ['a BOM and CRLF', `\ufeff${saved.replaceAll('\n', '\r\n')}`],
  ['UTF-16 LE', Buffer.from(`\ufeff${saved}`, 'utf16le')],
  ['UTF-16 BE', Buffer.from(`\ufeff${saved}`, 'utf16le').swap16()],
  ['no first line', saved.replace(/.*\n/, '')],
])('a file with %s is accepted', (_, content) => {
  expect(parse(content)).toEqual({ texts, moves: [] });
});

test('within the code, pasted characters are left for the grader to replace', () => {
  const code = 'SELECT\u00a0‘a’,\u00a0“b”';
  expect(parse(`code: ${code}`)).toEqual({ texts: { 'code:billing': code }, moves: [] });
});

test.each([
  [/^line 1: .*challenge two-billings, not save-boris/, `\ufeff${saved.replace(id, 'two-billings')}`],
  [/^line 3: .*\btab/, saved.replaceAll('  ', '\t')],
  [/^line 4: .*\btab/, saved.replaceAll('    ', '\t')],
  [/not UTF-8/, Buffer.from('code: { billing: \xc1\xee }', 'latin1')],
  [/not UTF-8/, Buffer.from(saved, 'utf16le')],
  [/top-level keys/, 'SELECT 1'],
  [/^line 2: found a no-break space/, 'schema:\n  billing:\u00a0 CREATE TABLE payments ()'],
  [/^line 2: found a no-break space/, 'code:\n  billing:\u00a0|\n    commit offset'],
  [/^line 2: found a no-break space/, 'code:\n  billing: \u00a0|\n    commit offset'],
  [/^line 2: found a no-break space/, 'code:\n  billing: |\u00a0\n    commit offset'],
  [/^line 2: found a no-break space/, 'code:\n\u00a0\u00a0billing: commit offset'],
  [/^line 1: found a no-break space/, 'code:\u00a0|\n  commit offset'],
  [/^line 1: found a zero-width space/, '\u200bcode: commit offset'],
  [/^line 2: found a full-width colon/, 'code:\n  billing\uff1a commit offset'],
  [/^line 2: found a typographic quote/, 'code:\n  billing: “commit offset”'],
  [/^line 1: found a typographic quote/, 'code: { “billing”: commit offset }'],
])('the error %s names the cause', (message, content) => {
  expect(parse(content)).toMatch(message);
});

test('text without a name belongs to the only editable part, and keeps its line numbers', () => {
  const file = parseSolutionFile(Buffer.from('schema: SELECT 1\ncode: |\n  BEGIN\n  COMMIT\n'), fixChallenge);
  expect('errors' in file ? file.errors : file.texts).toEqual({
    'schema:billing': 'SELECT 1',
    'code:billing': '\n\nBEGIN\nCOMMIT',
  });
});

test('the advice for joined lines quotes the key that the student wrote', () => {
  const file = parseSolutionFile(Buffer.from('code:\n  BEGIN\n  COMMIT\n'), fixChallenge);
  const error = { kind: 'mistake', part: 'code:billing', line: 1, why: { en: 'invalid', ru: '' } } as const;
  expect('errors' in file ? file.errors : locateCodeError(error, file, 'en')).toEqual([
    { line: 1, message: 'YAML joins these lines into one; write "code: |" above them' },
    { line: 1, message: 'code.billing:1: invalid' },
  ]);
});

test('a schema is refused if only the code is editable', () => {
  expect(parse('schema: CREATE TABLE t ()\ncode: BEGIN\n', loadFile(readScenario('mend-the-relay'), 'en'))).toBe(
    'line 1: "schema" is not editable in this challenge; remove it',
  );
});

test('text without a name is refused if several parts are editable', () => {
  expect(parse('code: |\n  BEGIN\n', loadFile(readScenario('build-it-all'), 'en'))).toBe(
    'line 1: "code" has several editable parts in this challenge; put each text under its name: shop, relay, billing',
  );
});
