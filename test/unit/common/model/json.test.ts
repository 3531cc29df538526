import { expect, test } from 'vitest';
import { extractEventId, withEventId } from '../../../../src/common/model/event-id.ts';
import { isJsonObject, JsonNumber, parseJson, stringifyJson } from '../../../../src/common/model/json.ts';
import { toRecords } from '../../../../src/common/model/outbox-records.ts';
import { copyInput } from '../../../../src/explore/conditions/runs/copy-input.ts';
import { parseFields } from '../../../../src/simulator/invariants/data/fields.ts';

const members = '"id":1234567890123456789,"price":10.50,"list":[1e400,-0,{"n":0.10}]';
const value = `{${members}}`;

test.each([value, '1.0', '[1,"1.0",null,true,{"\\"1.0":2.0}]', '{"__proto__":1.0}'])(
  '%s is printed as parsed',
  (text) => {
    expect(stringifyJson(parseJson(text))).toBe(text);
  },
);

test.each(['', '01', '1.', '{1.0:2}', '[1.0', '1.0.0'])('"%s" is not JSON', (text) => {
  expect(parseJson(text)).toBeUndefined();
});

test('only a number that a double would change is wrapped, and it is no object', () => {
  expect(parseJson('[1.5, 1.50]')).toEqual([1.5, expect.any(JsonNumber)]);
  expect(isJsonObject(parseJson('1.50'))).toBe(false);
});

test('an event id keeps its digits, and adding one changes no other number', () => {
  const record = { key: null, value, headers: [] };
  expect([extractEventId(record, ['value.id']), withEventId(record, undefined, 'e1').value]).toEqual([
    '1234567890123456789',
    `{${members},"event_id":"e1"}`,
  ]);
});

test('a relay publishes the numbers of the payload', () => {
  const payload = `[{"aggregate_id":9007199254740993,${members}}]`;
  expect(toRecords({ id: 'e1', payload }, { topic: 't', records: 'fan-out' })).toEqual([
    {
      topic: 't',
      partition: null,
      key: '9007199254740993',
      value: `{"aggregate_id":9007199254740993,${members},"event_id":"e1"}`,
      headers: [],
    },
  ]);
});

test('an invariant reads the numbers of an event', () => {
  expect(['id', 'price', 'list'].map(parseFields(value))).toEqual([
    '1234567890123456789',
    '10.50',
    '[1e400,-0,{"n":0.10}]',
  ]);
});

test('the copy of a challenge input keeps its numbers', () => {
  const input = { actor: 'x', topic: 't', key: '1234567890123456789', value: Object(parseJson(value)) };
  const copy = JSON.stringify(value.replace('789,', '787,'));
  expect(copyInput(input, { id: '1234567890123456787' }, 1)).toEqual({
    yaml: `x: { produce: {"topic":"t","key":"1234567890123456787","value":${copy}} }`,
  });
});
