import { expect, test } from 'vitest';
import { translateSchemaError } from '../../../../../src/servers/postgres/server/schema-errors.ts';

const schemas = ['stock', 'inbox_sim'];

function met(text: string, code: string, word: string | null = null): string {
  const position = word === null ? null : [...text.slice(0, text.indexOf(word))].length + 1;
  const found = translateSchemaError(text, { code, constraint: null, message: 'as it was', position }, schemas);
  return `${found.code} ${found.message}`;
}

test.each([
  ['SELECT * FROM stock.t', '42P01', 'stock', '42501 permission denied for schema stock'],
  ['SELECT * FROM "stock".t', '42P01', '"stock"', '42501 permission denied for schema stock'],
  ['TRUNCATE stock.t', '42P01', null, '42501 permission denied for schema stock'],
  ['CREATE TABLE stock.t(a int)', '3F000', 'stock', '42501 permission denied for schema stock'],
  ['SELECT stock.f(1)', '42883', 'stock', '42501 permission denied for schema stock'],
  ['SELECT NULL::stock.kind', '42704', 'stock', '42501 permission denied for schema stock'],
  ["SELECT 'stock.t'::regclass", '42P01', "'stock", '42501 permission denied for schema stock'],
  ['TABLE inbox_sim.capture', '42P01', 'inbox_sim', '42501 permission denied for schema inbox_sim'],
  ["SELECT 'ё🎫' FROM stock.t", '42P01', 'stock', '42501 permission denied for schema stock'],
])('a name qualified with another database may not be used: %s', (text, code, word, expected) => {
  expect(met(text, code, word)).toBe(expected);
});

test.each([
  ['SELECT * FROM nowhere.t', '42P01', 'nowhere'],
  ['SELECT * FROM nowhere', '42P01', 'nowhere'],
  // An alias named after the other database, and an unrelated error.
  ['SELECT stock.a FROM t AS stock, nowhere', '42P01', 'nowhere'],
  ['SELECT stock.b FROM t AS stock', '42703', 'stock'],
  ['SELECT 1 /* stock.t */ FROM nowhere', '42P01', null],
  ['SELECT a.stock.t FROM nowhere', '42P01', null],
])('any other error is left unchanged: %s', (text, code, word) => {
  expect(met(text, code, word)).toBe(`${code} as it was`);
});
