import { expect, test } from 'vitest';
import { platform } from '../../src/platform/node/platform.js';

test('inflate reverses deflate, whose result needs no quoting in a shell or a URL', () => {
  const text = JSON.stringify(Array.from({ length: 200 }, (_, index) => `шаг ${index}`));
  const deflated = platform.deflate(text);
  expect(deflated).toMatch(/^[\w-]+$/);
  expect(platform.inflate(deflated, 10_000)).toBe(text);
});

test('inflate rejects damaged input and output above the limit', () => {
  const deflated = platform.deflate('a'.repeat(1000));
  expect(platform.inflate(deflated, 1000)).toHaveLength(1000);
  expect(() => platform.inflate(deflated, 999)).toThrow();
  expect(() => platform.inflate(deflated.slice(0, 4), 1000)).toThrow();
});

test('concatBytes returns a Buffer, which the parser of pg needs', () => {
  expect(platform.concatBytes([Uint8Array.of(1), Uint8Array.of(2, 3)])).toStrictEqual(Buffer.of(1, 2, 3));
});
