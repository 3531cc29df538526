// Decoders expect a frame without its four-byte size prefix; encoders include the prefix. Byte fields in a decoded body
// are views of the frame.

import { BrokenMessage, UnsupportedRequest } from './codec-errors.ts';
import { errorNumber } from './error-codes.ts';
import { keyNames } from './generated/keys.ts';
import { tables } from './generated/tables.ts';
import { buildLayout, type Layout, type Struct } from './layout.ts';
import { type ApiName, apiNames, apis, type Draft, type ReplyBody, type RequestBody } from './messages.ts';
import { StructReader } from './struct-reader.ts';
import { StructWriter } from './struct-writer.ts';

/** The request header fields needed to encode or decode the reply. */
export interface RequestHead<A extends ApiName = ApiName> {
  readonly api: A;
  readonly version: number;
  readonly correlationId: number;
}

export type WireRequest<A extends ApiName = ApiName> = {
  readonly [Name in A]: RequestHead<Name> & { readonly clientId: string; readonly body: RequestBody<Name> };
}[A];

export interface DraftRequest<A extends ApiName = ApiName> extends RequestHead<A> {
  readonly clientId: string;
  readonly body: Draft<RequestBody<NoInfer<A>>>;
}

/** The maximum total number of array items in a request. A one-byte item can use a hundred bytes of memory. */
export const maxRequestItems = 100_000;

const noTaggedFields = 0;
const sizePrefixBytes = 4;
const correlationIdBytes = 4;

const apiByKey = new Map(apiNames.map((name) => [tables[name].key, name]));
const layouts = new Map<string, Layout>();

function layoutFor(api: ApiName, side: 'request' | 'reply', version: number): Layout {
  const key = `${api} ${side} ${version}`;
  let layout = layouts.get(key);
  if (layout === undefined) {
    const table = tables[api];
    layout = buildLayout(table[side], version, version >= (table.firstFlexibleVersion ?? Infinity));
    layouts.set(key, layout);
  }
  return layout;
}

/** Decodes a request. Like a broker, it ignores trailing bytes. Throws `UnsupportedRequest` or `BrokenMessage`. */
export function decodeRequest(frame: Uint8Array): WireRequest {
  const reader = new StructReader(frame, maxRequestItems);
  const key = reader.int16();
  const version = reader.int16();
  const correlationId = reader.int32();
  // A null client id has the length -1, and is read as an empty string.
  const clientId = reader.text(Math.max(0, reader.int16()));
  const api = apiByKey.get(key);
  if (api === undefined || version < apis[api].acceptedMinVersion || version > apis[api].maxVersion)
    throw new UnsupportedRequest(keyNames[key] ?? `key ${key}`, key, version, correlationId, clientId);
  const layout = layoutFor(api, 'request', version);
  if (layout.isFlexible) reader.taggedFields();
  return { api, version, correlationId, clientId, body: reader.struct(layout) } as WireRequest;
}

export function encodeRequest<A extends ApiName>(request: DraftRequest<A>): Uint8Array {
  const layout = layoutFor(request.api, 'request', request.version);
  return writeFrame((writer) => {
    writer.int16(tables[request.api].key);
    writer.int16(request.version);
    writer.int32(request.correlationId);
    // The client id keeps its int16 length in flexible versions.
    const isClientIdFlexible = false;
    writer.string('clientId', request.clientId, isClientIdFlexible);
    if (layout.isFlexible) writer.unsignedVarint(noTaggedFields);
    writer.struct(layout, request.body as Struct);
  });
}

export function encodeReply<A extends ApiName>(
  request: RequestHead<A>,
  draft: Draft<ReplyBody<NoInfer<A>>>,
): Uint8Array {
  const layout = replyLayout(request, (draft as Struct).errorCode);
  return writeFrame((writer) => {
    writer.int32(request.correlationId);
    if (layout.isFlexible && request.api !== 'ApiVersions') writer.unsignedVarint(noTaggedFields);
    writer.struct(layout, draft as Struct);
  });
}

/** Decodes a reply. Throws `BrokenMessage` if the reply is invalid or belongs to another request. */
export function decodeReply<A extends ApiName>(request: RequestHead<A>, frame: Uint8Array): ReplyBody<A> {
  const reader = new StructReader(frame, Infinity);
  const correlationId = reader.int32();
  if (correlationId !== request.correlationId)
    throw new BrokenMessage(`the reply is for request ${correlationId}, not ${request.correlationId}`);
  // In an ApiVersions reply, an int16 error code follows the correlation id.
  const highByte = frame[correlationIdBytes] ?? 0;
  const lowByte = frame[correlationIdBytes + 1] ?? 0;
  const apiVersionsErrorCode = (highByte << 8) | lowByte;
  const layout = replyLayout(request, apiVersionsErrorCode);
  if (layout.isFlexible && request.api !== 'ApiVersions') reader.taggedFields();
  return reader.struct(layout) as ReplyBody<A>;
}

/**
 * A client must be able to read the ApiVersions reply before versions are negotiated. That reply therefore never has
 * tagged header fields, and uses version 0 when it rejects the request's version (KIP-511).
 */
function replyLayout({ api, version }: RequestHead, errorCode: unknown): Layout {
  const isVersionRejected = api === 'ApiVersions' && errorCode === errorNumber('UNSUPPORTED_VERSION');
  return layoutFor(api, 'reply', isVersionRejected ? 0 : version);
}

function writeFrame(write: (writer: StructWriter) => void): Uint8Array {
  const writer = new StructWriter();
  writer.int32(0); // The size, which is set below.
  write(writer);
  writer.setInt32(0, writer.length - sizePrefixBytes);
  return writer.writtenBytes();
}
