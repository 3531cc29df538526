import { afterAll, beforeAll, describe, expect, it, vi } from 'vitest';
import { bytesToText } from '../../../../src/servers/kafka/protocol/record-text.ts';
import type { Baseline } from '../../../../src/verify/baseline/baseline.ts';
import { decodeBytes } from '../../../../src/verify/compare/binary.ts';
import { opaqueTopicHints } from '../../../../src/verify/plan/hints.ts';
import { event, hex, NOW, state, trainChecker, uuid } from './states.ts';

beforeAll(() => vi.useFakeTimers({ now: NOW, toFake: ['Date'] }));
afterAll(() => vi.useRealTimers());

const varint = (number: number): number[] =>
  number < 128 ? [number] : [(number % 128) + 128, ...varint(Math.floor(number / 128))];

function message(...fields: (readonly [number, number | string | Buffer])[]): Buffer {
  return Buffer.from(
    fields.flatMap(([number, value]) =>
      typeof value === 'number'
        ? [...varint(number * 8), ...varint(value)]
        : [...varint(number * 8 + 2), ...varint(Buffer.from(value).length), ...Buffer.from(value)],
    ),
  );
}

const avro = (...values: (number | string)[]) =>
  Buffer.from(
    values.flatMap((value) =>
      typeof value === 'number' ? varint(2 * value) : [2 * value.length, ...Buffer.from(value)],
    ),
  );
const framed = (schema: number, ...rest: Uint8Array[]) => Buffer.concat([Buffer.from([0, 0, 0, 0, schema]), ...rest]);
const entries = ['colour', 'size'].map((key) => [4, message([1, key], [2, 'x'])] as const);
/** The third run has no nanoseconds, so Protobuf leaves them out. */
const timestamp = (run: number) => message([1, NOW / 1000 + run], ...(run < 3 ? [[2, run * 1e6] as const] : []));

describe.each<[string, (run: number, amount: number) => Buffer, string]>([
  ['plain', (run, n) => message([1, uuid(run)], [2, n], [3, NOW + run * 1111]), 'value.2'],
  ['with a Timestamp', (run, n) => message([1, uuid(run)], [2, n], [3, timestamp(run)]), 'value.2'],
  ['nested', (run, n) => message([1, message([1, uuid(run)])], [2, message([1, 'tea'], [3, n])]), 'value.2.3'],
  ['of a long id and an amount, which is no Timestamp', (_run, n) => message([1, 4_000_123_456], [2, n]), 'value.2'],
  [
    'without a text, whose length is that of an id in one run',
    (run, n) => message([1, 7], [2, n], [4, message([1, NOW / 1000 + run], [2, run < 3 ? run * 1e8 : 5e8])], [5, 1]),
    'value.2',
  ],
  ['of a registry, without a text', (_run, n) => framed(1, Buffer.from([0]), message([1, 7], [2, n])), 'value.2'],
  ['with an id of 16 bytes', (run, n) => message([1, Buffer.from(hex(run, 32), 'hex')], [2, n]), 'value.2'],
  ['with a oneof last', (run, n) => message([1, uuid(run)], [5, NOW + run * 1111], [2, n]), 'value.2'],
  ['with a map', (run, n) => message([1, uuid(run)], [2, n], ...entries), 'value.2'],
  ['with the highest field number', (run, n) => message([1, uuid(run)], [2 ** 29 - 1, n]), 'value.536870911'],
  ['of numbers, with a high field number', (_run, n) => message([1, 7], [5000, n]), 'value.5000'],
  ['with interleaved fields', (run, n) => message([1, uuid(run)], [7, 'tea'], [9, n], [7, 'milk']), 'value.9'],
  ['of interleaved numbers', (_run, n) => message([1, 7], [2, n], [1, 8]), 'value.2'],
  ['of a registry, with one number', (run, n) => framed(run, Buffer.from([0]), message([1, n])), 'value.1'],
  ['of a registry, with sparse numbers', (run, n) => framed(run, Buffer.from([0]), message([1, 7], [6, n])), 'value.6'],
  [
    'of a registry',
    (run, n) => framed(run, Buffer.from([0]), message([1, uuid(run)], [2, n], [3, timestamp(run)])),
    'value.2',
  ],
  [
    'of a registry, not first in its file',
    (run, n) => framed(1, Buffer.from([2, 2]), message([1, uuid(run)], [2, n])),
    'value.2',
  ],
  ['that is JSON, of a registry', (run, n) => framed(1, Buffer.from(`{"id":"${uuid(run)}","n":${n}}`)), 'value.n'],
])('a message %s', (_name, bytesOf, field) => {
  it.each(['value', 'key', 'header'])('is compared field by field in the %s of a record', (part) => {
    const end = (run: number, amount = 300) => {
      const text = bytesToText(bytesOf(run, amount));
      const headers = part === 'header' ? { data: text } : {};
      return state(event('orders', part === 'key' ? text : 'anna', part === 'value' ? text : 'placed', headers));
    };
    const { lines } = trainChecker(end);
    const name = field.replace('value', part === 'header' ? 'headers.data' : part);
    expect([lines(end(3)), lines(end(3, 600))]).toEqual([[], [`orders ${name} 600, not 300`]]);
  });
});

it.each([9, 10, 13, 32, 60, 91, 123])('a message with a string of %i characters is not read as text', (length) => {
  expect(decodeBytes(message([1, 'a'.repeat(length)], [4, 70]), 0).kind).toBe('message');
});

it.each([`\n {"id":"${'a'.repeat(23)}"}`, `\n  ${'a'.repeat(31)}`])('%j is text, although it parses', (text) => {
  expect(decodeBytes(Buffer.from(text), 0)).toEqual({ kind: 'text', text });
});

describe.each<[string, (run: number, item: number) => string | number]>([
  ['words', (_run, item) => (item === 1 ? 'tea' : 'milk')],
  ['integers', (_run, item) => item],
  ['product codes', (_run, item) => `sku-100${item}`],
  ['generated ids', (run, item) => uuid(10 * run + item)],
])('key-value pairs whose keys are %s', (_name, key) => {
  const entry = 'order of orders.value.4';
  const end = (run: number, items = [1, 2], amounts = items.map((item) => 300 * item)) => {
    const pairs = items.map((item, at) => [4, message([1, key(run, item)], [2, amounts[at]!])] as const);
    return state(event('orders', 'anna', bytesToText(message([1, uuid(run)], ...pairs))));
  };
  const check = (found: ReturnType<typeof end>, lists = {}) => {
    const { checker, expected, lines } = trainChecker((run) => end(run), lists);
    return checker.compare(expected, found).length > 0 ? 'different' : lines(found);
  };

  it('raise a question if only their order changes, which the service file can answer', () => {
    expect({
      same: check(end(3)),
      reordered: check(end(3, [2, 1])),
      asMap: check(end(3, [2, 1]), { ignore: [entry] }),
      asList: check(end(3, [2, 1]), { compare: [entry] }),
      otherValue: check(end(3, [2, 1], [600, 900]), { ignore: [entry] }),
    }).toEqual({ same: [], reordered: [`? ${entry}`], asMap: [], asList: 'different', otherValue: 'different' });
  });
});

it('pairs with a repeated key are a list, so their order is compared', () => {
  const end = (...amounts: number[]) =>
    state(
      event('orders', 'anna', bytesToText(message(...amounts.map((n) => [4, message([1, 'tea'], [2, n])] as const)))),
    );
  expect(trainChecker(() => end(300, 600)).lines(end(600, 300))).toEqual([
    'orders value.4.2 600, not 300; value.4.2 300, not 600',
  ]);
});

describe('Avro', () => {
  const sent = (...values: Buffer[]) =>
    state(...values.map((payload) => event('orders', 'anna', bytesToText(payload))));

  const hintsOf = ({ checker, expected }: ReturnType<typeof trainChecker>) =>
    opaqueTopicHints({ checker, runs: [{ end: expected }, { end: expected }] } as unknown as Baseline);

  it('gets a note about how much is compared, unlike Protobuf', () => {
    const ends = [
      (run: number) => sent(framed(1, avro(uuid(run), 'tea', 300))),
      (run: number) => sent(framed(1, avro(uuid(run), 'tea', 300, NOW + run * 1111))),
      (run: number) => sent(message([1, uuid(run)], [2, 300])),
    ];
    expect(ends.map((end) => hintsOf(trainChecker(end)))).toEqual([
      [{ kind: 'opaque-records', topic: 'orders', varies: false }],
      [{ kind: 'opaque-records', topic: 'orders', varies: true }],
      [],
    ]);
  });

  it.each([framed(1), Buffer.alloc(0)])('is not mistaken for an id of the same length', (head) => {
    const of = (amount: number) => sent(Buffer.concat([head, avro('o'.repeat(12 - head.length), 'anna', amount)]));
    const { checker, expected } = trainChecker(() => of(70));
    expect(checker.compare(expected, of(140)).map(({ kind }) => kind)).not.toEqual([]);
  });

  it('is compared in full, except for its UUIDs', () => {
    const of = (run: number, amount = 300) => framed(1, avro(uuid(run), 'tea', amount));
    const { checker, expected } = trainChecker((run) => sent(of(run)));
    expect([sent(of(3)), sent(of(3, 600))].map((found) => checker.compare(expected, found).length > 0)).toEqual([
      false,
      true,
    ]);
  });

  it('with a timestamp reveals only lost events and duplicates with a new id, and its value is reported as ignored', () => {
    const of = (run: number, amount = 300) => framed(1, avro(uuid(run), 'tea', amount, NOW + run * 1111));
    const { lines, ignoredItems } = trainChecker((run) => sent(of(run)));
    expect([sent(of(3, 600)), sent(of(3), of(3)), sent(), sent(of(3), of(4))].map(lines)).toEqual([
      [],
      [],
      ['orders missing'],
      ['orders copy'],
    ]);
    expect(ignoredItems()).toContain('orders.value varies');
  });

  it.each<[string, (seed: number) => Buffer]>([
    ['of a registry', (seed) => framed(1, avro(uuid(seed), 'anna', 300, NOW + seed * 977))],
    ['of a registry, after a null', (seed) => framed(1, avro(0, uuid(seed), 'anna', uuid(-seed), NOW + seed * 977))],
    ['bare', (seed) => avro(uuid(seed), 'anna', 300, NOW + seed * 977)],
    ['bare, with long texts', (seed) => avro(uuid(seed), uuid(-seed), uuid(2 * seed), uuid(3 * seed), 300)],
  ])('%s is never mistaken for Protobuf because of its random ids', (_name, bytesOf) => {
    const seeds = Array.from({ length: 3000 }, (_, seed) => seed + 1);
    expect(seeds.filter((seed) => decodeBytes(bytesOf(seed), 0).kind !== 'opaque').length).toBe(0);
  });
});

it.each([16, 20, 32])('random ids of %i bytes are rarely mistaken for a message', (length) => {
  const kinds = Array.from(
    { length: 5000 },
    (_, seed) => decodeBytes(Buffer.from(hex(seed + 1, 2 * length), 'hex'), 1).kind,
  );
  expect(kinds.filter((kind) => kind !== 'id').length).toBeLessThan(3);
});
