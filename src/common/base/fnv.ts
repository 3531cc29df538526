const offsetBasis = 0x811c9dc5;
const prime = 0x01000193;

/** 32-bit FNV-1a of `data`, as a signed integer. */
export function fnv1a(data: Uint8Array): number {
  let hash = offsetBasis | 0;
  for (const byte of data) hash = Math.imul(hash ^ byte, prime);
  return hash;
}
