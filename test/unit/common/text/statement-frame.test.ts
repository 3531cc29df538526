import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { statementFrame } from '../../../../src/common/text/statement-frame.ts';
import { cli, inFolder } from '../../../support/cli.ts';

test.each([
  '\u2028',
  '\u2029',
  '\u0085',
  '\u202a',
  '\u202e',
  '\u2066',
  '\u2069',
  '\u200e',
  '\u200f',
  '\ufeff',
  '\u061c',
  '\u001b',
  '\u009b',
  '\t',
  '\r',
  '\u200b',
  '\u3164',
])('%j is shown as one space in a code frame, and the caret stays aligned', (character) => {
  expect(statementFrame(`SELECT ${character}x`, 9, 80)).toEqual(['SELECT  x', '        ^']);
});

test('a position on a leading line break is on the empty first line', () => {
  expect(statementFrame('\nSELECT 1', 1, 80)).toEqual(['', '^']);
});

test.each(['\n', ' \n\n'])('an error without a position shows the first line of SQL after %j', async (blank) => {
  await inFolder(async (cwd) => {
    const scenario = `id: a
title: a
databases: {history: {schema: history}}
actors: {W: {database: history}}
invariants: [{name: x, sql: ${JSON.stringify(`${blank}SELECT 1/0`)}, message: m}]
steps:
  - W: SELECT 1
`;
    writeFileSync(join(cwd, 'a.yaml'), scenario);
    const { code, err } = await cli(['run', 'a.yaml'], { cwd });
    expect([code, err]).toEqual([2, expect.stringMatching(/division by zero.*\n {2}SELECT 1\/0\n$/)]);
  });
});
