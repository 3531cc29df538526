import stringWidth from 'string-width';
import { describe, expect, test } from 'vitest';
import { splitGraphemes, widthOf, wrap, wrapDiffLine, wrapParagraph } from '../../../../src/common/text/layout.ts';
import { renderTextTable } from '../../../../src/common/text/table.ts';
import { escapeControlChars } from '../../../../src/common/text/visible.ts';

describe('untrusted text', () => {
  test.each([
    ['\u001b[31mred', '\\u{1b}[31mred'],
    ['a\rb\bc\u0000', 'a\\u{d}b\\u{8}c\\u{0}'],
    ['line\nline', 'line\\u{a}line'],
    ['\u202eright to left', '\\u{202e}right to left'],
    ['\u200bnothing', '\\u{200b}nothing'],
    ['Событие 日本 ✓ 👩‍💻 👩🏽‍💻 ❤️‍🔥', 'Событие 日本 ✓ 👩‍💻 👩🏽‍💻 ❤️‍🔥'],
    ['a\u200db', 'a\\u{200d}b'],
    ['a\ufe0f\u3164\u034f\u2060', 'a\\u{fe0f}\\u{3164}\\u{34f}\\u{2060}'],
    ['\ud83d half', '\\u{d83d} half'],
    ['\u{e0041}tag', '\\u{e0041}tag'],
  ])('%j is shown as %s', (text, shown) => {
    expect(escapeControlChars(text)).toBe(shown);
  });
});

test('the width of a character follows the Unicode tables', () => {
  const characters = Array.from({ length: 0x3000 }, (_, code) => String.fromCharCode(code));
  const different = characters.filter((character) => widthOf(`a${character}`) !== stringWidth(`a${character}`));
  expect(different).toEqual([]);
});

describe('wrap', () => {
  test.each([
    ['one two three', 7, ['one two', 'three']],
    ['event-ticket-900', 8, ['event-ti', 'cket-900']],
    ['a event-ticket-900', 8, ['a', 'event-ti', 'cket-900']],
    ['{"a":"open","b":"x"}', 13, ['{"a":"open",', '"b":"x"}']],
    ['日本日本', 5, ['日本', '日本']],
    ['👩‍💻👩‍💻👩‍💻', 4, ['👩‍💻👩‍💻', '👩‍💻']],
    ['', 5, ['']],
  ])('%j in %i columns', (text, columns, lines) => {
    expect(wrap(text, columns)).toEqual(lines);
  });
});

describe('a grid', () => {
  /** The terminal column at which the last cell of each row begins. */
  const starts = (lines: string[], last: string[]) =>
    lines.map((line, index) => stringWidth(line.slice(0, line.lastIndexOf(last[index] ?? ''))));

  test('Cyrillic, CJK and emoji keep the columns aligned', () => {
    const values = ['plain', 'Событие', '日本', '👩‍💻 ok', '✓ ✗', 'é'];
    const lines = renderTextTable(
      values.map((value) => ({ sign: '+', cells: [value, 'end'] })),
      3,
      80,
    );
    expect(new Set(starts(lines, Array(values.length).fill('end')))).toEqual(new Set([14]));
  });

  test('a word that is too long turns its row into a list, and is not cut', () => {
    const long = 'x'.repeat(100);
    const lines = renderTextTable([{ cells: ['id', 'value', 'end'] }, { sign: '+', cells: ['1', long, 'z'] }], 3, 40);
    expect(lines.every((line) => stringWidth(line) <= 40)).toBe(true);
    expect(lines.join('').replace(/[^x]/g, '')).toBe(long);
    expect(lines.slice(0, 2)).toEqual(['   + id     1', `     value  ${'x'.repeat(28)}`]);
  });

  test('a value keeps its spaces, and its wrapped lines align with its start', () => {
    const plan = [['Limit'], ['  ->  Seq Scan on jobs'], ['        Filter: (id = 1)'], ['two  blanks']];
    expect(
      renderTextTable(
        plan.map((cells) => ({ cells })),
        0,
        22,
      ),
    ).toEqual([
      '  Limit',
      '    ->  Seq Scan on',
      '    jobs',
      '          Filter: (id',
      '          = 1)',
      '  two  blanks',
    ]);
  });

  test('the sign precedes its row, and colors do not count toward column widths', () => {
    const paint = (text: string) => `\u001b[32m${text}\u001b[39m`;
    expect(renderTextTable([{ cells: ['a', 'b'] }, { sign: '~', cells: ['1', '2'], paint }], 2, 80)).toEqual([
      '    a  b',
      `  ${paint('~ 1  2')}`,
    ]);
  });

  test('rows become lists if the columns would be too narrow to read', () => {
    const rows = [
      { cells: ['event_id', 'from_status', 'to_status'] },
      { sign: '+', cells: ['event-ticket-900', 'open', 'resolved'] },
      { cells: ['event-ticket-901', 'resolved', 'closed'] },
    ];
    expect(renderTextTable(rows, 3, 30)).toEqual([
      '   + event_id     event-ticket',
      '                  -900',
      '     from_status  open',
      '     to_status    resolved',
      '   · event_id     event-ticket',
      '                  -901',
      '     from_status  resolved',
      '     to_status    closed',
    ]);
  });
});

test('a paragraph is indented and ends before the right edge', () => {
  expect(wrapParagraph('Compare commit-never-arrived, where the client saw the same.', 3, 30)).toEqual([
    '   Compare',
    '   commit-never-arrived, where',
    '   the client saw the same.',
  ]);
});

describe('a diff line', () => {
  test.each([
    ['- ["a  b"]', ['   - ["a  b"]']],
    ['  ["a"]', ['     ["a"]']],
    ['+ ["один два три"]', ['   + ["один два ', '     три"]']],
    ['- ["0123456789"]', ['   - ["012345678', '     9"]']],
    ['line 7: rows differ', ['   line 7: rows', '   differ']],
  ])('%j', (line, lines) => {
    expect(wrapDiffLine(line, 3, 16)).toEqual(lines);
  });
});

test('a long text splits into the same graphemes as a short one, and fills its lines if it has no spaces', () => {
  const text = 'é👨‍👩‍👧🇩🇪ab'.repeat(400);
  const whole = [...new Intl.Segmenter('en', { granularity: 'grapheme' }).segment(text)].map(({ segment }) => segment);
  expect([...splitGraphemes(text)]).toEqual(whole);
  // A layout that takes quadratic time needs minutes for this text.
  expect(wrap('x'.repeat(300_000), 75)).toEqual(Array.from({ length: 4000 }, () => 'x'.repeat(75)));
  expect(widthOf('日'.repeat(300_000))).toBe(600_000);
});
