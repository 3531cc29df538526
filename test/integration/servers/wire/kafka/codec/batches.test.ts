import { readFileSync } from 'node:fs';
import { gzipSync, zstdCompressSync } from 'node:zlib';
import { describe, expect, it } from 'vitest';
import { seededRandom } from '../../../../../../src/common/base/random.ts';
import { batchBytes } from '../../../../../../src/servers/kafka/protocol/batch-size.ts';
import { noProducer, type RecordBatch } from '../../../../../../src/servers/kafka/protocol/record-batch.ts';
import { textToBytes } from '../../../../../../src/servers/kafka/protocol/record-text.ts';
import {
  decodeBatches,
  encodeBatches,
  maxBatchItems,
  splitBatches,
} from '../../../../../../src/servers/wire/kafka/codec/batches.ts';
import { BrokenBatch } from '../../../../../../src/servers/wire/kafka/codec/codec-errors.ts';
import { crc32c } from '../../../../../../src/servers/wire/kafka/codec/crc32c.ts';
import { mutated, randomBytes } from '../../../../../support/kafka/codec-samples.ts';

/** Built by Kafka's classes: test/manual/kafka/Batches.java. */
const recorded = Object.fromEntries(
  readFileSync(new URL('recorded/batches.txt', import.meta.url), 'utf8')
    .trim()
    .split('\n')
    .map((line) => line.split(': '))
    .map(([name, bytes]) => [name!, new Uint8Array(Buffer.from(bytes!, 'base64'))]),
);
const none = recorded.none!;
const compressions = ['gzip', 'snappy', 'lz4', 'zstd'];
const limit = 1024 * 1024;
const time = 1_700_000_000_000;
const hex = (text: string) => Buffer.from(text.replaceAll(' ', ''), 'hex');

const headers = [
  { key: 'тип', value: textToBytes('paid') },
  { key: 'empty', value: null },
];
const small: RecordBatch = {
  baseOffset: 40,
  lastOffsetDelta: 2,
  timestampType: 'CreateTime',
  producerId: 5_000_000_000,
  producerEpoch: 2,
  baseSequence: 7,
  records: [
    { offsetDelta: 0, timestamp: time, key: textToBytes('order-1'), value: textToBytes('{"total":900}'), headers },
    { offsetDelta: 1, timestamp: time - 5_000_000_000, key: null, value: Uint8Array.of(0, 255, 128), headers: [] },
    { offsetDelta: 2, timestamp: time + 1, key: textToBytes(''), value: null, headers: [] },
  ],
};
const large: RecordBatch = {
  ...small,
  ...noProducer,
  baseOffset: 0,
  records: [0, 1, 2].map((offsetDelta) => {
    const value = textToBytes(`record ${offsetDelta} `.repeat(5000));
    return { offsetDelta, timestamp: time, key: null, value, headers: [] };
  }),
};

/** Sets the length and the CRC so that the decoder proceeds to the records. */
function sealed(bytes: Uint8Array): Uint8Array {
  const view = new DataView(bytes.buffer, bytes.byteOffset);
  view.setInt32(8, bytes.length - 12);
  view.setInt32(17, crc32c(bytes.subarray(21)));
  return bytes;
}

/** The small batch's header followed by different records. */
function withBody(attributes: number, body: Uint8Array, count = 3): Uint8Array {
  const bytes = Buffer.concat([none.subarray(0, 61), body]);
  bytes.writeInt16BE(attributes, 21);
  bytes.writeInt32BE(count, 57);
  return sealed(bytes);
}

async function outcomeOf(bytes: Uint8Array, max = limit): Promise<string> {
  return decodeBatches(bytes, max).then(
    () => 'read',
    (error: unknown) => (error instanceof BrokenBatch ? error.errorName : String(error)),
  );
}

describe("batches from Kafka's classes", () => {
  it.each(['none', ...compressions])('are read with compression %s', async (name) => {
    expect(await decodeBatches(recorded[name]!, limit)).toEqual([small]);
  });

  it.each(compressions)('are read in several blocks of %s, exactly up to the limit', async (name) => {
    const size = batchBytes(large) - 61;
    const batches = await decodeBatches(recorded[`${name} large`]!, size);
    expect(Buffer.from(encodeBatches(batches)).equals(encodeBatches([large]))).toBe(true);
    expect(await outcomeOf(recorded[`${name} large`]!, size - 1)).toBe('MESSAGE_TOO_LARGE');
  });

  it('are written with the same bytes, from new records and from decoded ones', async () => {
    const appended = recorded['log append time']!;
    expect(encodeBatches([small])).toEqual(none);
    expect(encodeBatches(await decodeBatches(recorded.zstd!, limit))).toEqual(none);
    expect(encodeBatches(await decodeBatches(appended, limit))).toEqual(appended);
  });

  it.each([
    ['format v0', 'INVALID_RECORD'],
    ['format v1', 'INVALID_RECORD'],
    ['control', 'INVALID_RECORD'],
  ])('are rejected: %s', async (name, error) => {
    expect(await outcomeOf(recorded[name]!)).toBe(error);
  });
});

describe('batches', () => {
  const body = none.subarray(61);

  it('are read from snappy without framing, and from lz4 with a stored block, a size and checksums', async () => {
    const snappy = Buffer.concat([Uint8Array.of(body.length, 60 << 2, body.length - 1), body]);
    const frameStart = hex('04224d18 7c 40 0000000000000000 00');
    const lz4 = Buffer.concat([frameStart, Uint8Array.of(body.length, 0, 0, 0x80), body, Buffer.alloc(12)]);
    expect(await decodeBatches(Buffer.concat([withBody(2, snappy), withBody(3, lz4)]), limit)).toEqual([small, small]);
  });

  it.each([
    ['a wrong CRC', none.map((byte, at) => (at === 70 ? byte + 1 : byte)), 'CORRUPT_MESSAGE'],
    ['half a batch', none.subarray(0, 80), 'CORRUPT_MESSAGE'],
    ['a control batch outside a transaction', withBody(0x20, body), 'INVALID_RECORD'],
    ['an unknown compression', withBody(5, body), 'UNSUPPORTED_COMPRESSION_TYPE'],
    ['more records than stated', withBody(0, body, 2), 'INVALID_RECORD'],
    ['two billion stated records', withBody(0, body, 2 ** 31 - 1), 'INVALID_RECORD'],
    ['gzip of zeros', withBody(1, gzipSync(Buffer.alloc(2 * limit))), 'MESSAGE_TOO_LARGE'],
    ['snappy that states 4 GB', withBody(2, hex('ffffffff0f 00 00')), 'MESSAGE_TOO_LARGE'],
    ['snappy with a literal of negative length', withBody(2, hex('10 fc faffffff 00')), 'INVALID_RECORD'],
    ['snappy that holds more than it states', withBody(2, hex('01 00 41 fe0100 fe0100')), 'INVALID_RECORD'],
    [
      'lz4 with a long match',
      withBody(3, hex(`04224d18 604000 06200000 1f 00 0100 ${'ff'.repeat(0x2000)} 00 00 00000000`)),
      'MESSAGE_TOO_LARGE',
    ],
    ['zstd of zeros', withBody(4, hex(`28b52ffd 00 58 ${'020010 00'.repeat(20_000)} 030010 00`)), 'MESSAGE_TOO_LARGE'],
    ['zstd that is cut off', withBody(4, zstdCompressSync(body).subarray(0, -1)), 'INVALID_RECORD'],
    [
      'zstd with bytes after its end',
      withBody(4, Buffer.concat([zstdCompressSync(body), hex('0102')])),
      'INVALID_RECORD',
    ],
  ])('are rejected for %s', async (_name, bytes, error) => {
    expect(await outcomeOf(bytes)).toBe(error);
  });

  it('share the limit on size', async () => {
    const two = Buffer.concat([none, recorded.gzip!]);
    const outcomes = [await outcomeOf(two, 2 * body.length), await outcomeOf(two, 2 * body.length - 1)];
    expect(outcomes).toEqual(['read', 'MESSAGE_TOO_LARGE']);
  });

  it('have a limit on the number of records', async () => {
    const count = maxBatchItems + 1;
    const tiny = Buffer.alloc(7 * count, hex('0c 00 00 00 01 01 00'));
    expect(await outcomeOf(withBody(0, tiny, count), Infinity)).toBe('MESSAGE_TOO_LARGE');
  });

  it('in a fetch response expose their offsets even if the last batch is truncated', () => {
    const fetched = Buffer.concat([recorded.lz4!, recorded.control!, none.subarray(0, 70)]);
    const offsets = splitBatches(fetched).map(({ baseOffset, lastOffsetDelta }) => [baseOffset, lastOffsetDelta]);
    expect(offsets).toEqual([
      [40, 2],
      [0, 0],
    ]);
  });

  it('round-trip, with the size that the broker calculates', async () => {
    const random = seededRandom(2);
    const field = () => (random(4) === 0 ? null : randomBytes(random(2) === 0 ? random(5) : 60 + random(10), random));
    const batches = Array.from({ length: 200 }, () => ({
      ...small,
      baseOffset: random(2 ** 40),
      records: Array.from({ length: 1 + random(3) }, (_, index) => ({
        offsetDelta: index * 100,
        timestamp: random(2 ** random(50)),
        key: field(),
        value: field(),
        headers: Array.from({ length: random(3) }, () => ({ key: 'й'.repeat(random(40)), value: field() })),
      })),
    }));
    const bytes = encodeBatches(batches);
    expect(await decodeBatches(bytes, limit)).toEqual(batches);
    expect(bytes.length).toBe(batches.reduce((sum, batch) => sum + batchBytes(batch), 0));
  });

  it('are decoded or rejected with a declared error after any corruption, without side effects', async () => {
    const random = seededRandom(3);
    const all = Object.values(recorded);
    const outcomes = new Set<string>();
    for (let round = 0; round < 4000; round++) {
      const bytes = all[random(all.length)]!;
      const isSealed = bytes.length > 61 && random(5) > 0;
      outcomes.add(await outcomeOf(isSealed ? sealed(mutated(bytes, random, 21)) : mutated(bytes, random)));
    }
    expect([...outcomes].sort()).toEqual([
      'CORRUPT_MESSAGE',
      'INVALID_RECORD',
      'MESSAGE_TOO_LARGE',
      'UNSUPPORTED_COMPRESSION_TYPE',
      'read',
    ]);
    for (const name of compressions) expect(await decodeBatches(recorded[name]!, limit)).toEqual([small]);
  });
});
