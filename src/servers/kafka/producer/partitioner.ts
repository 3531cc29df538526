import { fnv1a } from '../../../common/base/fnv.ts';
import { murmur2Partition } from './murmur2.ts';

/** The partitioners of the client libraries, named after their algorithm or their library (rule P2). */
export const PARTITIONERS = ['murmur2', 'crc32', 'fnv-1a', 'kafkajs', 'round-robin'] as const;
export type PartitionerName = (typeof PARTITIONERS)[number];

/** CRC-32 of `data` as zlib computes it, unsigned. */
export function crc32(data: Uint8Array): number {
  const reversedPolynomial = 0xedb88320;
  let crc = 0xffffffff;
  for (const byte of data) {
    crc ^= byte;
    for (let bit = 0; bit < 8; bit++) crc = (crc >>> 1) ^ (crc & 1 ? reversedPolynomial : 0);
  }
  return ~crc >>> 0;
}

/**
 * Returns null if the partitioner treats the record as keyless.
 * - `murmur2` is the default of Java and franz-go; `kafkajs` hashes keys in the same way.
 * - `crc32` is librdkafka's `consistent_random`, the only one that treats an empty key as missing.
 * - `fnv-1a` is sarama's hash partitioner, which takes the remainder first and then the absolute value.
 * - `round-robin` is kafka-go's default and ignores keys.
 */
export function partitionOfKey(partitioner: PartitionerName, key: string, partitions: number): number | null {
  const bytes = new TextEncoder().encode(key);
  switch (partitioner) {
    case 'murmur2':
    case 'kafkajs':
      return murmur2Partition(key, partitions);
    case 'crc32':
      return bytes.length === 0 ? null : crc32(bytes) % partitions;
    case 'fnv-1a':
      return Math.abs(fnv1a(bytes) % partitions);
    case 'round-robin':
      return null;
  }
}
