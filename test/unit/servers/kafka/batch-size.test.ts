import { expect, test } from 'vitest';
import { fnv1a } from '../../../../src/common/base/fnv.ts';
import { crc32, PARTITIONERS, partitionOfKey } from '../../../../src/servers/kafka/producer/partitioner.ts';
import { batchBytes } from '../../../../src/servers/kafka/protocol/batch-size.ts';
import { createBatch } from '../../../../src/servers/kafka/protocol/record-text.ts';
import { newRecord } from '../../../support/kafka/rules/lab.ts';

// 68 is the smallest batch with a record; a transaction marker, of 4 and 6 bytes, is known to take 78.
test.each([
  [{}, 68],
  [{ key: '', value: '' }, 68],
  [{ key: 'kkkk', value: 'vvvvvv' }, 78],
  [{ value: 'я' }, 70],
  [{ value: 'v'.repeat(57) }, 125],
  [{ value: 'v'.repeat(58) }, 127],
  [{ value: 'v'.repeat(63) }, 132],
  [{ value: 'v'.repeat(64) }, 134],
  [{ headers: [['h', null]] as const }, 71],
  [
    {
      headers: [
        ['h', ''],
        ['h', 'xyz'],
      ] as const,
    },
    77,
  ],
])('%j takes %d bytes', (fields, bytes) => {
  expect(batchBytes(createBatch(newRecord(fields), 0))).toBe(bytes);
});

const utf8 = (text: string) => new TextEncoder().encode(text);

// The check value of the CRC catalogue, and vectors of the FNV reference code.
test('hashes of the partitioners', () => {
  expect(crc32(utf8('123456789'))).toBe(0xcbf43926);
  expect([fnv1a(utf8('')) >>> 0, fnv1a(utf8('a')) >>> 0, fnv1a(utf8('foobar')) >>> 0]).toEqual([
    0x811c9dc5, 0xe40c292c, 0xbf9cf968,
  ]);
});

test('sarama takes the absolute value after the remainder, and librdkafka picks a random partition for an empty key', () => {
  // The signed hash of "foobar" is -1080231576.
  expect(partitionOfKey('fnv-1a', 'foobar', 7)).toBe(1_080_231_576 % 7);
  expect(PARTITIONERS.map((name) => partitionOfKey(name, '', 3))).toEqual([
    275_646_681 % 3,
    null,
    Math.abs((0x811c9dc5 | 0) % 3),
    275_646_681 % 3,
    null,
  ]);
});
