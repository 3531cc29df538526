import { expect, test } from 'vitest';
import { usesOnePartition, validOrders } from '../../../../src/verify/model/inputs.ts';
import { containsValue, normalizeStatement } from '../../../../src/verify/model/statement.ts';
import { splitIntoBacklogs } from '../../../../src/verify/plan/backlogs.ts';
import type { Input } from '../../../../src/verify/service-file/service.ts';
import { record, request, shop } from '../../../support/verify/shop.ts';

const to = (partition: number) => ({ ...record('e', 2), partition }) as Input;
const serviceOf = (...input: Input[]) => shop('', { input, topics: [{ name: 'orders', partitions: 2 }] });

test('input orderings preserve the order within each partition', () => {
  expect(validOrders(serviceOf(to(0), to(0), to(1)), [0, 1, 2]).map((order) => order.join(''))).toEqual([
    '012',
    '021',
    '201',
  ]);
});

test.each<[string, Input[], boolean]>([
  ['two records in one partition', [to(1), request('a'), to(1)], true],
  ['records in two partitions', [to(0), to(0), to(1)], false],
  ['records of two topics', [to(0), { ...to(0), topic: 'refunds' } as Input], false],
  ['a single record', [to(0), request('a')], false],
  ['only requests', [request('a'), request('b')], false],
])('one partition keeps records from racing: %s', (_, inputs, expected) => {
  expect(usesOnePartition(serviceOf(...inputs))).toBe(expected);
});

test('a backlog consists of consecutive records or requests, with few enough orderings to run them all', () => {
  const requests = ['a', 'b', 'c', 'd', 'e'].map((name) => request(name));
  expect(splitIntoBacklogs(serviceOf(...Array(6).fill(to(0)), ...requests))).toEqual([
    [0, 1, 2, 3, 4, 5],
    [6, 7, 8, 9],
    [10],
  ]);
});

test('a normalized statement does not depend on values, and keeps parameter numbers', () => {
  expect(normalizeStatement({ text: "UPDATE t1\n  SET n = 30, note = 'a' WHERE id = $1" })).toBe(
    'UPDATE t1 SET n = ?, note = ? WHERE id = $1',
  );
});

test.each<[string, string, (string | Buffer)[], boolean]>([
  ['e1', 'INSERT', ['e1'], true],
  ['e1', "INSERT ('e1')", [], true],
  ['e1', 'INSERT', ['{e1,e2}'], true],
  ['e1', 'INSERT', ['e12', 'be1'], false],
  ['30', 'INSERT', ['{"n":30}'], true],
  ['30', 'INSERT', [Buffer.from([0, 0, 0, 30])], true],
  ['30', 'INSERT ($30)', ['130', '2026-12-30 10:30:00'], false],
])('%s in %s with %j: %s', (value, text, parameters, has) => {
  expect(containsValue({ text, parameters: parameters.map((parameter) => Buffer.from(parameter)) }, value)).toBe(has);
});
