import { request } from 'node:http';
import type { ServiceCopy } from '../launch/service-copy.js';
import type { HttpInput } from '../service-file/service.js';
import { timing } from '../timing.js';

export interface HttpResponse {
  /** Null if no reply has come. */
  readonly status: number | null;
  /** Its start, or the reason why there is no reply. */
  readonly body: string;
}

const shownCharacters = 400;

/** Whether the process accepts connections. */
export async function acceptsConnections(copy: ServiceCopy, process: string): Promise<boolean> {
  const socket = await copy.connect(process);
  socket?.destroy();
  return socket !== null;
}

/** Sends the request once, on a connection of its own. */
export async function sendRequest(input: HttpInput, copy: ServiceCopy, signal: AbortSignal): Promise<HttpResponse> {
  const { method, path, headers, body } = input;
  const port = copy.portOf(input.to);
  const socket = await copy.connect(input.to);
  if (!socket) return { status: null, body: `connect ECONNREFUSED 127.0.0.1:${port}` };
  const target = { host: socket.remoteAddress, port, createConnection: () => socket };
  return new Promise((resolve) => {
    const sent = request({ ...target, method, path, headers, signal }, (response) => {
      let text = '';
      response.setEncoding('utf8');
      response.on('data', (chunk: string) => {
        text = (text + chunk).slice(0, shownCharacters);
      });
      response.on('error', () => {});
      response.on('close', () => resolve({ status: response.statusCode ?? null, body: text }));
    });
    const deadline = setTimeout(() => sent.destroy(new Error('timeout')), timing.request);
    sent.on('close', () => clearTimeout(deadline));
    sent.on('error', ({ message }) => resolve({ status: null, body: message }));
    sent.end(body ?? undefined);
  });
}
