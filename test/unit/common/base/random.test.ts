import { describe, expect, it } from 'vitest';
import { seededRandom } from '../../../../src/common/base/random.ts';

const drawn = (seed: number, count: number) => {
  const next = seededRandom(seed);
  return Array.from({ length: 10 }, () => next(count));
};

describe('random numbers', () => {
  it('never change for a given seed', () => {
    expect(drawn(42, 100)).toEqual([60, 44, 85, 66, 17, 52, 27, 62, 86, 47]);
  });

  it('cover every value below the count, and no other', () => {
    const next = seededRandom(7);
    const seen = new Set(Array.from({ length: 1000 }, () => next(5)));
    expect([...seen].sort()).toEqual([0, 1, 2, 3, 4]);
  });
});
