import { describe, expect, it } from 'vitest';
import { canonicalJson } from '../../../../src/common/base/canonical.ts';

describe('canonical text', () => {
  it('does not depend on the order of keys', () => {
    const one = { b: [1, { d: null, c: 'x' }], a: true };
    const other = { a: true, b: [1, { c: 'x', d: null }] };
    expect(canonicalJson(one)).toBe('{"a":true,"b":[1,{"c":"x","d":null}]}');
    expect(canonicalJson(other)).toBe(canonicalJson(one));
  });

  it('distinguishes list order, strings from numbers, and null from a missing value', () => {
    const texts = [[1, 2], [2, 1], ['1', 2], { a: null }, { a: undefined }, null, 'null'].map((value) =>
      canonicalJson(value),
    );
    expect(new Set(texts).size).toBe(texts.length);
  });

  it('writes the replacement of a value', () => {
    expect(canonicalJson({ keep: 1, drop: 2 }, (key, value) => (key === 'drop' ? '-' : value))).toBe(
      '{"drop":"-","keep":1}',
    );
  });
});
