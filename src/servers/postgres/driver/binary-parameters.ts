// Only PostgreSQL knows the type of a parameter, and thus what its bytes mean. A caller that has not described the
// statement therefore passes the bytes on. They travel as a string that starts with NUL, which no text value can have.

import type { SqlValue } from '../../../common/model/sql.ts';
import type { BoundValue } from '../backend-reply.ts';
import { decodeHex, encodeHex } from './binary-format.ts';

const marker = '\0';

/** The parameter for `execute` of a driver session. */
export function packParameter(value: BoundValue): SqlValue {
  return typeof value === 'string' || value === null ? value : marker + encodeHex(value);
}

export function unpackBytes(value: SqlValue): Uint8Array | null {
  return value?.startsWith(marker) ? decodeHex(value.slice(marker.length)) : null;
}

/** Shows bytes as PostgreSQL prints a bytea. */
export function showParameter(value: SqlValue): SqlValue {
  return value?.replace(marker, '\\x') ?? null;
}
