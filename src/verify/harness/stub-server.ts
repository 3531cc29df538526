import { createServer, type IncomingMessage, type ServerResponse, STATUS_CODES } from 'node:http';
import type { AddressInfo } from 'node:net';
import { bytesToText } from '../../servers/kafka/protocol/record-text.ts';
import type { ArmedFaults, WireFault, WireRule } from '../../servers/wire/armed-faults.ts';
import type { Address } from '../../servers/wire/kafka/cluster.ts';
import { listenOnLoopback } from '../../servers/wire/own-listeners.ts';
import { pathPattern } from '../compare/roles/call-roles.ts';
import type { StubProblem } from '../model/setup-error.ts';
import type { Call } from '../model/state.ts';
import type { Stub } from '../service-file/service.ts';
import type { Lookup } from '../service-file/template.ts';
import { type StubResponse, StubResponses } from './stub-responses.ts';
import { routeFor } from './stub-routes.ts';

/** Longer request bodies are truncated to this size before comparison. */
const maxBodyBytes = 1024 * 1024;

const statusesWithoutBody = [204, 304];

/** The statuses of injected errors. */
export const stubErrors = { unavailable: 503, rateLimited: 429, refused: 400 } as const;

export interface CallRule extends WireRule<Call> {
  readonly fault: WireFault<string>;
  /** Called if the connection closes before the call is answered. */
  onClientGone?(): void;
}

export interface StubOwner {
  readonly faults: ArmedFaults<CallRule, Call>;
  onExecuted(call: Call, clientPort?: number): void;
  /** Called when a fault fires. If the fault affects only the reply, `onExecuted` is called first. */
  onFired(rule: CallRule): void;
  onProblem(problem: StubProblem): void;
  /** Called if the stub's own response to a call has an error status. */
  onError(call: Call, status: number): void;
  /** Resolves the stub addresses as the service sees them. */
  readonly lookup: Lookup;
}

export interface StubServer {
  readonly address: Address;
  close(): void;
}

/**
 * Starts an HTTP server that responds according to the stub's routes.
 * @throws Node's error if it cannot listen.
 */
export async function openStub(stub: Stub, owner: StubOwner): Promise<StubServer> {
  const responses = new StubResponses(owner.lookup);
  const server = createServer(async (request, response) => {
    const clientPort = request.socket.remotePort;
    const call = await readCall(stub.name, request).catch(() => null);
    if (!call) return;
    const outcome = await execute(call, response, { ...owner, onExecuted: () => owner.onExecuted(call, clientPort) });
    const route = routeFor(stub.routes, call);
    const requestName = `${call.method} ${pathPattern(call.path)}`;
    if (!route) owner.onProblem({ reason: 'no-route', stub: stub.name, request: requestName });
    const status = route?.status ?? 404;
    if (outcome === 'done' && status >= 400) owner.onError(call, status);
    if (outcome === 'broken') request.socket.destroy();
    else if (outcome !== 'done') sendInjectedError(outcome, response);
    else if (!route) send(response, status);
    else {
      const { headers, body, missingNames } = responses.respond(route, call);
      for (const name of missingNames)
        owner.onProblem({ reason: 'no-value', stub: stub.name, request: requestName, name });
      send(response, status, headers, body);
    }
  });
  await listenOnLoopback(server, stub.port ?? 0);
  return {
    address: { host: '127.0.0.1', port: (server.address() as AddressInfo).port },
    close: () => server.close().closeAllConnections(),
  };
}

/** A 4xx comes from the API itself, which explains it in JSON. A 503 comes from a gateway. */
function sendInjectedError(status: number, response: ServerResponse): void {
  if (status === stubErrors.rateLimited) response.setHeader('retry-after', '1');
  if (status === stubErrors.unavailable) send(response, status);
  else {
    const body = JSON.stringify({ error: { message: STATUS_CODES[status] } });
    send(response, status, { 'content-type': 'application/json' }, Buffer.from(body));
  }
}

/** Node would send a chunked body, and no length for HEAD. Clients such as boto3 need the length of a download. */
function send(
  response: ServerResponse,
  status: number,
  headers: StubResponse['headers'] = {},
  body: Uint8Array = new Uint8Array(),
): void {
  const length = statusesWithoutBody.includes(status) ? {} : { 'content-length': body.length };
  response.writeHead(status, { ...headers, ...length }).end(body);
}

/** Returns the status of an injected error, if there is one. */
async function execute(
  call: Call,
  response: ServerResponse,
  { faults, onExecuted, onFired }: StubOwner,
): Promise<'done' | 'broken' | number> {
  const rule = faults.take(() => call)?.rule;
  const fault = rule?.fault;
  if (!fault || fault.kind === 'lost-reply' || fault.kind === 'late-reply') onExecuted(call);
  if (!fault) return 'done';
  // Start the hold before notifying the listener, so that the listener can release it.
  const whenReleased = 'milliseconds' in fault && faults.hold(fault.milliseconds);
  onFired(rule);
  if (fault.kind === 'error') return Number(fault.code);
  response.once('close', () => {
    if (!response.writableEnded) rule.onClientGone?.();
  });
  if (!(await whenReleased)) return 'broken';
  if (fault.kind === 'delay') onExecuted(call);
  return 'done';
}

async function readCall(stub: string, request: IncomingMessage): Promise<Call> {
  const chunks: Buffer[] = [];
  let size = 0;
  for await (const chunk of request as AsyncIterable<Buffer>) {
    if (size < maxBodyBytes) chunks.push(chunk);
    size += chunk.length;
  }
  const headers = Object.fromEntries(Object.entries(request.headers).map(([name, value]) => [name, String(value)]));
  const body = bytesToText(Buffer.concat(chunks).subarray(0, maxBodyBytes));
  return { stub, method: request.method ?? 'GET', path: request.url ?? '/', headers, body };
}
