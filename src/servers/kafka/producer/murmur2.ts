/**
 * Kafka's 32-bit murmur2 of `data`, as a signed integer (`org.apache.kafka.common.utils.Utils.murmur2`).
 * All arithmetic is modulo 2^32.
 */
export function murmur2(data: Uint8Array): number {
  const multiplier = 0x5bd1e995;
  const shift = 24;
  const view = new DataView(data.buffer, data.byteOffset, data.byteLength);
  let hash = 0x9747b28c ^ data.length;

  const wholeWords = data.length >> 2;
  for (let word = 0; word < wholeWords; word++) {
    let mixedWord = Math.imul(view.getInt32(word * 4, true), multiplier);
    mixedWord ^= mixedWord >>> shift;
    mixedWord = Math.imul(mixedWord, multiplier);
    hash = Math.imul(hash, multiplier) ^ mixedWord;
  }

  const tailStart = wholeWords * 4;
  const tailBytes = data.length - tailStart;
  if (tailBytes >= 3) hash ^= view.getUint8(tailStart + 2) << 16;
  if (tailBytes >= 2) hash ^= view.getUint8(tailStart + 1) << 8;
  if (tailBytes >= 1) hash = Math.imul(hash ^ view.getUint8(tailStart), multiplier);

  hash ^= hash >>> 13;
  hash = Math.imul(hash, multiplier);
  return hash ^ (hash >>> 15);
}

/** Java's `toPositive(murmur2(keyBytes)) % partitions` (rule P1). An empty key is hashed like any other. */
export function murmur2Partition(key: string | Uint8Array, partitions: number): number {
  const keyBytes = typeof key === 'string' ? new TextEncoder().encode(key) : key;
  const positiveHash = murmur2(keyBytes) & 0x7fffffff;
  return positiveHash % partitions;
}
