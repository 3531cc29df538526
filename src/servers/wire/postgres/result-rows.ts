// The host returns rows as text, which the trace needs, and the port converts the columns that a client wants in the
// binary format. Where the text would lose something, the host is asked for the binary value instead.

import { assertDefined } from '../../../common/base/assert.ts';
import type { SqlValue } from '../../../common/model/sql.ts';
import { decodeHex } from '../../postgres/driver/binary-format.ts';
import { holdsAnonymousRecords } from '../../postgres/driver/binary-records.ts';
import { dataRow } from './backend-messages.ts';
import type { HostCalls } from './host-calls.ts';
import type { BoundStatement, StoredResult } from './portal.ts';

/** Built-in types have lower OIDs. A user-defined type may contain any other type. */
const firstUserType = 16384;

/** Settings that make the text of some types inexact. The lists include the arrays of these types. */
const formatSettings = [
  {
    name: 'extra_float_digits',
    // real, double precision and the geometric types.
    types: [700, 701, 1021, 1022, 600, 601, 602, 603, 604, 628, 718, 1017, 1018, 1019, 1020, 1027, 629, 719],
    isInexact: (value: string) => Number(value) < 1,
  },
  // In this style a leading minus applies to all fields, but not when another style reads the text.
  { name: 'IntervalStyle', types: [1186, 1187], isInexact: (value: string) => value === 'sql_standard' },
];

/** The columns that the host must return in the binary format; empty if there are none. */
export async function chooseBinaryColumns(host: HostCalls, { columns, isBinary }: BoundStatement): Promise<boolean[]> {
  // A column in the text format gets the invalid OID 0, which matches no type.
  const types = (columns ?? []).map(({ type }, index) => (isBinary[index] ? type : 0));
  const inexactTypes = new Set(types.filter(holdsAnonymousRecords));
  for (const setting of formatSettings) {
    const affected = types.filter((type) => type >= firstUserType || setting.types.includes(type));
    if (affected.length === 0 || !setting.isInexact(await host.setting(setting.name))) continue;
    for (const type of affected) inexactTypes.add(type);
  }
  return inexactTypes.size === 0 ? [] : types.map((type) => inexactTypes.has(type));
}

/** Passes a DataRow message for each row to `send`, in the formats of `isBinary`. */
export async function sendRows(
  host: HostCalls,
  { columns, rows, binaryColumns = [] }: StoredResult,
  isBinary: readonly boolean[],
  send: (message: Buffer) => void,
): Promise<void> {
  for (const row of rows) {
    const values: (Uint8Array | SqlValue)[] = [...row];
    for (const [index, value] of row.entries()) {
      const wantsBinary = isBinary[index];
      const isStoredAsBinary = binaryColumns[index];
      if (value === null || (!wantsBinary && !isStoredAsBinary)) continue;
      const { type } = assertDefined(columns?.[index], 'column');
      if (!isStoredAsBinary) values[index] = await host.toBinary(type, value);
      else values[index] = wantsBinary ? decodeHex(value) : await host.toText(type, decodeHex(value));
    }
    send(dataRow(values));
  }
}
