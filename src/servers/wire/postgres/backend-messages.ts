// The messages that a server sends: https://www.postgresql.org/docs/18/protocol-message-formats.html

import type { HostSession, TypedColumn } from '../../../common/model/own-program.js';
import type { WireError } from './wire-error.js';

function message(type: string, fields: readonly Uint8Array[] = []): Buffer {
  const bytes = Buffer.concat([Buffer.from(type), int32(0), ...fields]);
  bytes.writeInt32BE(bytes.length - 1, 1);
  return bytes;
}

function int16(value: number): Buffer {
  return Buffer.from([value >> 8, value]);
}

function int32(value: number): Buffer {
  return Buffer.from([value >> 24, value >> 16, value >> 8, value]);
}

function string(text: string): Buffer {
  return Buffer.from(`${text}\0`);
}

/** `pg_type.typlen` of the common fixed-size types. Other types are reported as variable, which is -1. */
const oidsBySize = [
  [1, [16, 18]],
  [2, [21]],
  [4, [23, 24, 26, 28, 29, 700, 1082, 2205, 2206, 2278]],
  [8, [20, 701, 790, 1083, 1114, 1184, 3220, 5069]],
  [12, [1266]],
  [16, [600, 1186, 2950]],
  [64, [19]],
] as const;
const typeSizes = new Map<number, number>(
  oidsBySize.flatMap(([size, oids]) => oids.map((oid) => [oid, size] as const)),
);

const statusLetters = { none: 'I', open: 'T', aborted: 'E' } as const;

export const encryptionDeclined = Buffer.from('N');
export const passwordRequest = message('R', [int32(3)]);
export const authenticationOk = message('R', [int32(0)]);
export const parseComplete = message('1');
export const bindComplete = message('2');
export const closeComplete = message('3');
export const emptyQueryResponse = message('I');
export const portalSuspended = message('s');

export function negotiateProtocolVersion(version: number, unknownOptions: readonly string[]): Buffer {
  return message('v', [int32(version), int32(unknownOptions.length), ...unknownOptions.map(string)]);
}

export function parameterStatus(name: string, value: string): Buffer {
  return message('S', [string(name), string(value)]);
}

export function backendKeyData(processId: number, secret: number): Buffer {
  return message('K', [int32(processId), int32(secret)]);
}

export function readyForQuery(transaction: HostSession['transaction']): Buffer {
  return message('Z', [Buffer.from(statusLetters[transaction])]);
}

export function commandComplete(tag: string): Buffer {
  return message('C', [string(tag)]);
}

export function parameterDescription(types: readonly number[]): Buffer {
  return message('t', [int16(types.length), ...types.map(int32)]);
}

/** RowDescription, or NoData for a statement without rows. No column has a source table or a type modifier. */
export function rowDescription(columns: readonly TypedColumn[] | null, isBinary: readonly boolean[] = []): Buffer {
  if (!columns) return message('n');
  const fields = columns.flatMap(({ name, type }, index) => [
    ...[string(name), int32(0), int16(0)],
    ...[int32(type), int16(typeSizes.get(type) ?? -1), int32(-1)],
    int16(isBinary[index] ? 1 : 0),
  ]);
  return message('T', [int16(columns.length), ...fields]);
}

export function dataRow(values: readonly (Uint8Array | string | null)[]): Buffer {
  const fields = values.flatMap((value) => {
    const bytes = typeof value === 'string' ? Buffer.from(value) : value;
    return bytes === null ? [int32(-1)] : [int32(bytes.length), bytes];
  });
  return message('D', [int16(values.length), ...fields]);
}

export function errorResponse({ failure, severity, hint }: WireError): Buffer {
  const fields = [
    ['S', severity],
    ['V', severity],
    ['C', failure.code],
    ['M', failure.message],
    ['D', failure.fields?.detail],
    ['H', hint ?? failure.fields?.hint],
    ['P', failure.position],
    ['W', failure.fields?.where],
    ['s', failure.fields?.schema],
    ['t', failure.fields?.table],
    ['c', failure.fields?.column],
    ['d', failure.fields?.dataType],
    ['n', failure.constraint],
    ['R', failure.fields?.routine],
  ].filter(([, value]) => value !== null && value !== undefined);
  return message('E', [...fields.map(([type, value]) => string(`${type}${value}`)), string('')]);
}
