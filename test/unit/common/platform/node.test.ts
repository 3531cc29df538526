import { expect, test } from 'vitest';
import { platform } from '../../../../src/common/platform/node/platform.ts';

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

// The first two are the vectors of FIPS 180-2; the third shows that text is hashed as UTF-8.
test.each([
  ['', 'e3b0c44298fc1c149afbf4c8996fb92427ae41e4649b934ca495991b7852b855'],
  ['abc', 'ba7816bf8f01cfea414140de5dae2223b00361a396177a9cb410ff61f20015ad'],
  ['日本', 'cf2abf0c5be326cb922a70f8163f91079c4d9aa8655c60ead89ad545c9de2e92'],
])('sha256 of %j', (text, digest) => {
  expect(platform.sha256(text)).toBe(digest);
});
