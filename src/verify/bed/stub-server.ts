import { once } from 'node:events';
import { createServer, type IncomingMessage } from 'node:http';
import type { AddressInfo } from 'node:net';
import { textOf } from '../../kafka/protocol/record-text.js';
import type { Stub } from '../../service/service.js';
import type { Address } from '../../wire/kafka/cluster.js';
import type { Call } from '../state.js';

/** A longer body is compared by its start. */
const bodyBytes = 1024 * 1024;

export const stubErrorStatus = 503;

export interface StubOwner {
  /** Decides what becomes of a call. */
  faultFor(call: Call): 'lost-request' | 'lost-reply' | 'error' | null;
  executed(call: Call): void;
  /** After `executed`, if the fault has let the call through. */
  faulted(): void;
}

export interface StubServer {
  readonly address: Address;
  close(): void;
}

/** An HTTP peer that gives every call the same answer. @throws Node's error if it cannot listen. */
export async function openStub(stub: Stub, owner: StubOwner): Promise<StubServer> {
  const server = createServer(async (request, response) => {
    const call = await callOf(stub.name, request).catch(() => null);
    if (!call) return;
    const fault = owner.faultFor(call);
    if (fault === null || fault === 'lost-reply') owner.executed(call);
    if (fault !== null) owner.faulted();
    if (fault === null) response.writeHead(stub.status, { 'content-type': stub.contentType }).end(stub.body);
    else if (fault === 'error') response.writeHead(stubErrorStatus).end();
    else request.socket.destroy();
  });
  await once(server.listen(stub.port ?? 0, '127.0.0.1'), 'listening');
  return {
    address: { host: '127.0.0.1', port: (server.address() as AddressInfo).port },
    close: () => server.close().closeAllConnections(),
  };
}

async function callOf(stub: string, request: IncomingMessage): Promise<Call> {
  const chunks: Buffer[] = [];
  let size = 0;
  for await (const chunk of request as AsyncIterable<Buffer>) {
    if (size < bodyBytes) chunks.push(chunk);
    size += chunk.length;
  }
  const headers = Object.fromEntries(Object.entries(request.headers).map(([name, value]) => [name, String(value)]));
  const body = textOf(Buffer.concat(chunks).subarray(0, bodyBytes));
  return { stub, method: request.method ?? 'GET', path: request.url ?? '/', headers, body };
}
