// The messages that a server sends: https://www.postgresql.org/docs/18/protocol-message-formats.html

import type { HostSession, TypedColumn } from '../../../common/model/external-handler.ts';
import { int16, int32, valueFields } from '../../postgres/framing.ts';
import { encodeError, encodeMessage, stringField } from '../postgres-framing/messages.ts';
import type { WireError } from './wire-error.ts';

/** `pg_type.typlen` of the common fixed-size types. Other types are reported as variable, which is -1. */
const oidsBySize = [
  { size: 1, oids: [16, 18] },
  { size: 2, oids: [21] },
  { size: 4, oids: [23, 24, 26, 28, 29, 700, 1082, 2205, 2206, 2278] },
  { size: 8, oids: [20, 701, 790, 1083, 1114, 1184, 3220, 5069] },
  { size: 12, oids: [1266] },
  { size: 16, oids: [600, 1186, 2950] },
  { size: 64, oids: [19] },
];
const typeSizes = new Map(oidsBySize.flatMap(({ size, oids }) => oids.map((oid) => [oid, size] as const)));

const statusLetters = { none: 'I', open: 'T', aborted: 'E' } as const;

const authenticationCodes = { ok: 0, cleartextPassword: 3 };
export const passwordRequest = encodeMessage('R', int32(authenticationCodes.cleartextPassword));
export const authenticationOk = encodeMessage('R', int32(authenticationCodes.ok));
export const parseComplete = encodeMessage('1');
export const bindComplete = encodeMessage('2');
export const closeComplete = encodeMessage('3');
export const emptyQueryResponse = encodeMessage('I');
export const portalSuspended = encodeMessage('s');

export function parameterStatus(name: string, value: string): Buffer {
  return encodeMessage('S', stringField(name), stringField(value));
}

export function backendKeyData(processId: number, secret: number): Buffer {
  return encodeMessage('K', int32(processId), int32(secret));
}

export function readyForQuery(transaction: HostSession['transaction']): Buffer {
  return encodeMessage('Z', Buffer.from(statusLetters[transaction]));
}

export function commandComplete(tag: string): Buffer {
  return encodeMessage('C', stringField(tag));
}

export function parameterDescription(types: readonly number[]): Buffer {
  return encodeMessage('t', int16(types.length), ...types.map(int32));
}

/** RowDescription, or NoData for a statement without rows. No column has a source table or a type modifier. */
export function rowDescription(columns: readonly TypedColumn[] | null, isBinary: readonly boolean[] = []): Buffer {
  if (!columns) return encodeMessage('n');
  const fields = columns.flatMap(({ name, type }, index) => [
    stringField(name),
    int32(0), // table OID
    int16(0), // column number
    int32(type),
    int16(typeSizes.get(type) ?? -1),
    int32(-1), // type modifier
    int16(isBinary[index] ? 1 : 0),
  ]);
  return encodeMessage('T', int16(columns.length), ...fields);
}

export function dataRow(values: readonly (Uint8Array | string | null)[]): Buffer {
  return encodeMessage('D', int16(values.length), ...values.flatMap(valueFields));
}

export function errorResponse({ failure, severity, hint }: WireError): Buffer {
  return encodeError(severity, failure.code, failure.message, {
    D: failure.fields?.detail,
    H: hint ?? failure.fields?.hint,
    P: failure.position,
    W: failure.fields?.where,
    s: failure.fields?.schema,
    t: failure.fields?.table,
    c: failure.fields?.column,
    d: failure.fields?.dataType,
    n: failure.constraint,
    R: failure.fields?.routine,
  });
}
