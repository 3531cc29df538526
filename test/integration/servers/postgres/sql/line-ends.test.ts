import { expect, test } from 'vitest';
import { normalizeLineEnds } from '../../../../../src/servers/postgres/sql/line-ends.ts';

const file = "-- it's\nINSERT INTO t VALUES ('a\nb');\nDO $$\nBEGIN END\n$$";

test.each(['\r\n', '\r'])('a file whose lines all end in %j equals one with LF', (lineEnd) => {
  expect(normalizeLineEnds(file.replaceAll('\n', lineEnd))).toBe(file);
});

test.each([
  ["SELECT 1;\nSELECT 'a\r\nb';\r\n", "SELECT 1;\nSELECT 'a\r\nb';\n"],
  ["SELECT 'a\rb'", "SELECT 'a\rb'"],
  ['SELECT 1;\r\nSELECT $$a\rb$$;\r\n', 'SELECT 1;\nSELECT $$a\rb$$;\n'],
])('%j keeps the CR in its string', (written, normalized) => {
  expect(normalizeLineEnds(written)).toBe(normalized);
});
