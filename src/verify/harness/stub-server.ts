import { once } from 'node:events';
import { createServer, type IncomingMessage } from 'node:http';
import type { AddressInfo } from 'node:net';
import { textOf } from '../../servers/kafka/protocol/record-text.js';
import type { ArmedFaults, WireFault, WireRule } from '../../servers/wire/armed-faults.js';
import type { Address } from '../../servers/wire/kafka/cluster.js';
import type { Stub } from '../service-file/service.js';
import type { Call } from '../state.js';

/** A longer body is compared by its start. */
const bodyBytes = 1024 * 1024;

export const stubErrorStatus = 503;

export interface CallRule extends WireRule<Call> {
  readonly fault: WireFault<string>;
}

export interface StubOwner {
  readonly faults: ArmedFaults<CallRule, Call>;
  executed(call: Call): void;
  /** After `executed`, if the fault spoils only the reply. */
  fired(rule: CallRule): void;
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
    const status = await answer(call, owner, stub.status);
    if (status === null) request.socket.destroy();
    else if (status === stub.status) response.writeHead(status, { 'content-type': stub.contentType }).end(stub.body);
    else response.writeHead(status).end();
  });
  await once(server.listen(stub.port ?? 0, '127.0.0.1'), 'listening');
  return {
    address: { host: '127.0.0.1', port: (server.address() as AddressInfo).port },
    close: () => server.close().closeAllConnections(),
  };
}

/** Null if the connection breaks. */
async function answer(call: Call, { faults, executed, fired }: StubOwner, status: number): Promise<number | null> {
  const rule = faults.take(() => call)?.rule;
  const fault = rule?.fault;
  if (!fault || fault.kind === 'lost-reply' || fault.kind === 'late-reply') executed(call);
  if (!fault) return status;
  // The hold begins first, so that a listener can release it.
  const goesOn = 'milliseconds' in fault && faults.hold(fault.milliseconds);
  fired(rule);
  if (fault.kind === 'error') return stubErrorStatus;
  if (!(await goesOn)) return null;
  if (fault.kind === 'delay') executed(call);
  return status;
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
