import { expect, it } from 'vitest';
import { platform } from '../../../src/common/platform/node/platform.ts';
import { deflate, inflate } from '../../../src/page/playground/worker/deflate.ts';

const long = Array.from({ length: 5000 }, (_, index) => `я${index ** 3}😀`).join('');

it('the browser and Node read what the other has compressed', () => {
  for (const text of ['', '\uFEFFa\r\n', long]) {
    expect(platform.inflate(deflate(text), 1_000_000)).toBe(text);
    expect(inflate(platform.deflate(text), Buffer.byteLength(text))).toBe(text);
  }
});

it('rejects corrupt input and data that is one byte over the limit', () => {
  expect(() => inflate(deflate(long), Buffer.byteLength(long) - 1)).toThrow(RangeError);
  for (const damaged of ['', '%', '____', deflate(long).slice(0, 4000)])
    expect(() => inflate(damaged, 1_000_000)).toThrow();
});
