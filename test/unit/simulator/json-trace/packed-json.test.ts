import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { packJson, unpackJson } from '../../../../src/common/html/packed-json.ts';

test('any JSON value survives packing, with the order of its keys', async () => {
  const survives = (value: unknown) =>
    JSON.stringify(unpackJson(JSON.parse(JSON.stringify(packJson(value))))) === JSON.stringify(value);
  await fc.assert(fc.property(fc.jsonValue(), survives), { seed: 1 });
  expect(survives([JSON.parse('{"__proto__":[-1]}'), { absent: undefined }, [], '[-1]'])).toBe(true);
});

test('a repeated value is stored once and read as separate copies', () => {
  const packed = packJson([{ en: 'text' }, { en: 'text' }]);
  expect(packed).toEqual(['en', [-1, 0], 'text', [1, 2], [-1, 3, 3]]);
  expect(new Set(unpackJson(packed) as unknown[]).size).toBe(2);
});
