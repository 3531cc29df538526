import { stripVTControlCharacters } from 'node:util';
import { expect, test } from 'vitest';
import { highlight } from '../../../../../src/course/report/challenge/highlight.ts';
import { numberedLines } from '../../../../../src/course/report/challenge/parts.ts';
import { Formatter } from '../../../../../src/simulator/report/formatter.ts';

test('highlights keywords, parameters, strings and comments, also across lines', () => {
  const lines = highlight("select :offset::text, data, 'end\n:a' -- if\n\non bad data\n  fail -- x\nselect fail");
  expect(
    lines.map((spans) => spans.map(({ kind, text }) => (kind === 'plain' ? text : `${kind}<${text}>`)).join('')),
  ).toEqual([
    "keyword<select> parameter<:offset>::text, data, literal<'end>",
    "literal<:a'> comment<-- if>",
    '',
    'keyword<on bad data>',
    '  keyword<fail> comment<-- x>',
    'keyword<select> fail',
  ]);
});

test.each(['', "\t'open\r\n", '/* open', '$$ :', '<b>😀</b> "x', 'on\nany  error :'])(
  'keeps every character of %j',
  (code) => {
    expect(highlight(code).map((spans) => spans.map(({ text }) => text).join(''))).toEqual(code.split('\n'));
  },
);

test('colors do not change how a marked line wraps', () => {
  const format = new Formatter('en', { columns: 40, color: 1, tables: 'changed' });
  const rows = numberedLines('  INSERT INTO payments VALUES (:event_id, :customer)', [1], format).flat();
  expect(rows.map(stripVTControlCharacters)).toEqual([
    '▶ 1    INSERT INTO payments VALUES',
    '       (:event_id, :customer)',
  ]);
  expect(rows[1]).toContain(format.paint.question(':customer'));
});
