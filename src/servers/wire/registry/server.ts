import { createServer, type IncomingMessage } from 'node:http';
import type { AddressInfo } from 'node:net';
import type { Address } from '../kafka/cluster.ts';
import { listenOnLoopback } from '../own-listeners.ts';
import { RegistryApi, type RegistryProblem } from './api.ts';
import type { SchemaStore } from './store.ts';

/** The rest of a longer body is dropped. It is large enough for the longest schema, with its quotes escaped. */
const maxBodyBytes = 8 * 1024 * 1024;

export interface RegistryOptions {
  readonly port: number;
  onProblem(problem: RegistryProblem): void;
  /** Called for an error in our own code. */
  onBug(error: unknown): void;
}

/**
 * Serves the store over HTTP, and accepts any credentials.
 * @throws Node's error if it cannot listen.
 */
export async function openRegistry(
  store: SchemaStore,
  { port, onProblem, onBug }: RegistryOptions,
): Promise<{ readonly address: Address; close(): void }> {
  const api = new RegistryApi(store);
  const server = createServer(async (request, response) => {
    const requestBody = await readBody(request).catch(() => null);
    if (requestBody === null) return;
    try {
      const { status, body, problem } = api.respond({
        method: request.method ?? '',
        path: request.url ?? '',
        body: requestBody,
        client: String(request.headers['confluent-client-version'] ?? ''),
      });
      if (problem) onProblem(problem);
      // A client may accept only one of the two.
      const acceptsOnlyJson = /^application\/json$/i.test(request.headers.accept ?? '');
      const contentType = acceptsOnlyJson ? 'application/json' : 'application/vnd.schemaregistry.v1+json';
      response.writeHead(status, { 'content-type': contentType }).end(body);
    } catch (error) {
      response.writeHead(500).end();
      onBug(error);
    }
  });
  // Otherwise a client could reuse a connection just as the server closes it, which would be a fault that no schedule has.
  server.keepAliveTimeout = 0;
  await listenOnLoopback(server, port);
  return {
    address: { host: '127.0.0.1', port: (server.address() as AddressInfo).port },
    close: () => server.close().closeAllConnections(),
  };
}

async function readBody(request: IncomingMessage): Promise<string> {
  const chunks: Buffer[] = [];
  let length = 0;
  for await (const chunk of request as AsyncIterable<Buffer>) {
    length += chunk.length;
    if (length <= maxBodyBytes) chunks.push(chunk);
  }
  return Buffer.concat(chunks).toString();
}
