import { fileURLToPath } from 'node:url';
import { expect, test } from 'vitest';
import { locateFunction } from '../../../src/javascript/inspection/function-source.ts';

test('a function is located in the file that defines it', () => {
  const own = () => {};
  const file = fileURLToPath(import.meta.url);
  expect([own, own.bind(null), Math.max, new Function('')].map(locateFunction)).toEqual([file, file, null, null]);
});
