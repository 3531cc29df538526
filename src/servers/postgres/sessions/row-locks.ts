import { assert } from '../../../common/base/assert.js';

/** Installs `get_raw_page` from the extension `pageinspect`, for the server role only. */
export const rawPageSql = `
CREATE FUNCTION inbox_sim.get_raw_page(text, bigint) RETURNS bytea
  LANGUAGE c STRICT PARALLEL RESTRICTED AS '$libdir/pageinspect', 'get_raw_page_1_9';
REVOKE EXECUTE ON FUNCTION inbox_sim.get_raw_page FROM PUBLIC;
`;

/** Row lock strengths, weakest first. */
export const lockStrengths = ['KEY SHARE', 'SHARE', 'NO KEY UPDATE', 'UPDATE'] as const;
export type LockStrength = (typeof lockStrengths)[number];

/** A row version whose `xmax` is set: a transaction has locked, updated or deleted it. */
export interface LockedTuple {
  /** For example `(0,1)`. */
  readonly ctid: string;
  /** The ctid of the next version; equal to `ctid` if there is none. */
  readonly next: string;
  /** The transaction that wrote this version. */
  readonly xmin: number;
  /** The transaction or multixact that locks it. */
  readonly xmax: number;
  /** Null for a multixact, in which each member has its own strength. */
  readonly strength: LockStrength | null;
  /** Whether `xmax` updated or deleted the row. The change keeps the strength of an earlier lock. */
  readonly isChanged: boolean;
}

const headerBytes = 24;
const lowerOffset = 12;
const pointerBytes = 4;
const normalPointer = 1;
/** Offsets in a tuple header, whose fields are xmin, xmax, cid, ctid, infomask2, infomask. */
const xmaxOffset = 4;
const nextOffset = 12;
const infomask2Offset = 18;
const infomaskOffset = 20;
const bits = { keyShare: 0x10, exclusive: 0x40, lockOnly: 0x80, invalid: 0x800, multi: 0x1000, keysUpdated: 0x2000 };

/** Parses heap page number `block`. The layout is in PostgreSQL's `htup_details.h` and `bufpage.h`. */
export function parseLockedTuples(page: HexPage, block: number): LockedTuple[] {
  const locks: LockedTuple[] = [];
  const lines = (readUint16(page, lowerOffset) - headerBytes) / pointerBytes;
  for (let line = 1; line <= lines; line++) {
    const pointer = readUint32(page, headerBytes + (line - 1) * pointerBytes);
    const at = pointer & 0x7fff;
    if (((pointer >>> 15) & 3) !== normalPointer) continue;
    const mask = readUint16(page, at + infomaskOffset);
    const mask2 = readUint16(page, at + infomask2Offset);
    const xmax = readUint32(page, at + xmaxOffset);
    if (xmax === 0 || (mask & bits.invalid) !== 0) continue;
    const isMulti = (mask & bits.multi) !== 0;
    locks.push({
      ctid: `(${block},${line})`,
      next: readCtid(page, at + nextOffset),
      xmin: readUint32(page, at),
      xmax,
      strength: isMulti ? null : decodeStrength(mask, mask2),
      isChanged: (mask & bits.lockOnly) === 0,
    });
  }
  return locks;
}

/** An item pointer has three 16-bit fields: the high and low half of the block number, then the line number. */
function readCtid(page: HexPage, at: number): string {
  const block = readUint16(page, at) * 0x10000 + readUint16(page, at + 2);
  return `(${block},${readUint16(page, at + 4)})`;
}

function decodeStrength(mask: number, mask2: number): LockStrength {
  // An update or delete holds at least NO KEY UPDATE, regardless of the lock bits.
  if ((mask & bits.lockOnly) === 0) return (mask2 & bits.keysUpdated) === 0 ? 'NO KEY UPDATE' : 'UPDATE';
  if ((mask & bits.exclusive) === 0) return 'KEY SHARE';
  if ((mask & bits.keyShare) !== 0) return 'SHARE';
  return (mask2 & bits.keysUpdated) === 0 ? 'NO KEY UPDATE' : 'UPDATE';
}

const memberStrengths: Readonly<Record<string, LockStrength>> = {
  keysh: 'KEY SHARE',
  sh: 'SHARE',
  fornokeyupd: 'NO KEY UPDATE',
  forupd: 'UPDATE',
};

/** Translates a mode from `pg_get_multixact_members`. Null for a member that changed the row. */
export function strengthOfMember(mode: string): LockStrength | null {
  return memberStrengths[mode] ?? null;
}

/** A page as hex digits. Only its headers are read, so decoding them on demand is faster than decoding all 8 KB. */
type HexPage = string;

function readUint32(page: HexPage, at: number): number {
  return readUint16(page, at) + readUint16(page, at + 2) * 0x10000;
}

/** Reads a little-endian value, which is WebAssembly's byte order. */
function readUint16(page: HexPage, at: number): number {
  assert(2 * (at + 2) <= page.length, 'read past the end of a page');
  return readByte(page, at) | (readByte(page, at + 1) << 8);
}

function readByte(page: HexPage, at: number): number {
  return (decodeHexDigit(page.charCodeAt(2 * at)) << 4) | decodeHexDigit(page.charCodeAt(2 * at + 1));
}

/** '0' to '9' have the codes 0x30 to 0x39, 'a' to 'f' 0x61 to 0x66. */
function decodeHexDigit(code: number): number {
  return (code & 0xf) + 9 * (code >> 6);
}
