// Calls whose operation a header names, as in AWS JSON and SOAP.

import { expect, test } from 'vitest';
import { findOperation } from '../../../../src/verify/model/call-operation.ts';
import { call, state, trainChecker } from './states.ts';

const given = ['{"id":"t1","user":"anna"}'];
const operation = (name: string) => call('POST /', { id: 't1' }, { 'x-amz-target': `DynamoDB_20120810.${name}` });
const get = operation('GetItem');
const update = operation('UpdateItem');
const train = (ignore: string[] = []) => trainChecker(() => state(get, update), { given, ignore });

test.each([
  [{ 'x-amz-target': 'AmazonSQS.SendMessage' }, 'SendMessage'],
  [{ soapaction: '"http://example.org/IShop/GetOrder"' }, 'GetOrder'],
  [{ soapaction: 'GetOrder' }, 'GetOrder'],
  [{ soapaction: '""' }, undefined],
  [{ 'content-type': 'application/soap+xml; charset=utf-8; action="urn:shop#GetOrder"' }, 'GetOrder'],
  [{ 'content-type': 'text/plain; action=GetOrder' }, undefined],
])('the headers %o name the operation %s', (headers, name) => {
  expect(findOperation({ headers })).toBe(name);
});

test('another operation with the same body is a difference', () => {
  expect(train().name(state(get, get))).not.toBe('same');
});

test('the suggested entry allows the repeats of one operation only', () => {
  const { checker, expected } = train();
  const entries = checker.suggestIgnoreEntries(expected, state(get, get, update));
  expect(entries).toEqual(['copies of bank POST / GetItem']);
  const { lines, name } = train(entries);
  expect([lines(state(get, get, update)), name(state(get, get, update, update))]).toEqual([[], 'duplicated']);
});

test('no entry is suggested if anything else differs', () => {
  const { checker, expected } = train();
  expect(checker.suggestIgnoreEntries(expected, state(get, get))).toEqual([]);
});

test.each(['copies of bank POST /', 'bank POST /', 'copies of bank'])(
  'the entry "%s" covers every operation',
  (entry) => {
    expect(train([entry]).lines(state(get, get, update, update))).toEqual([]);
  },
);
