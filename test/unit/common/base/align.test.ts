import { describe, expect, test } from 'vitest';
import { align, commonAffixLengths } from '../../../../src/common/base/align.ts';

/** Two strings match if they have the same first letter. */
function score(one: string, other: string): number {
  if (one === other) return 2;
  return one[0] === other[0] ? 1 : -1;
}

/** Formats both sides of each row, with `-` for a missing side. */
function rows(left: readonly string[], right: readonly string[], maxPairs = 100): string[] {
  return align(left, right, score, maxPairs).map((pair) => `${pair.left ?? '-'} | ${pair.right ?? '-'}`);
}

describe('two lists', () => {
  test.each<[string, string[], string[], string[]]>([
    ['are nothing', [], [], []],
    ['are the same', ['a', 'b'], ['a', 'b'], ['a | a', 'b | b']],
    ['are there on one side only', ['a', 'b'], [], ['a | -', 'b | -']],
    ['lack the first', ['b', 'c'], ['a', 'b', 'c'], ['- | a', 'b | b', 'c | c']],
    ['lack the middle', ['a', 'b', 'c'], ['a', 'c'], ['a | a', 'b | -', 'c | c']],
    ['lack the last', ['a'], ['a', 'b'], ['a | a', '- | b']],
    ['tell of one thing differently', ['a', 'b1', 'c'], ['a', 'b2', 'c'], ['a | a', 'b1 | b2', 'c | c']],
    ['have nothing in common', ['a'], ['b'], ['a | -', '- | b']],
    ['have one thing once and twice', ['a'], ['a', 'a'], ['a | a', '- | a']],
    ['have two orders', ['a', 'b'], ['b', 'a'], ['a | -', 'b | b', '- | a']],
    [
      'differ in several places',
      ['a', 'x', 'b1', 'c'],
      ['a', 'b2', 'y', 'c'],
      ['a | a', 'x | -', 'b1 | b2', '- | y', 'c | c'],
    ],
  ])('that %s', (_, left, right, expected) => {
    expect(rows(left, right)).toEqual(expected);
  });

  test('that are too long to search for an alignment are paired by position, unless the items are unrelated', () => {
    expect(rows(['a', 'x', 'b1', 'c'], ['a', 'y', 'b2'], 11)).toEqual(['a | a', 'x | -', '- | y', 'b1 | b2', 'c | -']);
  });

  test('have a common prefix and suffix that do not overlap', () => {
    const ends = (left: string, right: string) => commonAffixLengths([...left], [...right], Object.is);
    expect([ends('abxc', 'abyyc'), ends('aa', 'aaa'), ends('', 'a')]).toEqual([
      [2, 1],
      [2, 0],
      [0, 0],
    ]);
  });
});
