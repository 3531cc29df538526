import { request } from 'node:http';
import type { ServiceInstance } from '../launch/service-instance.ts';
import { timing } from '../model/timing.ts';
import { contentToBytes } from '../service-file/bytes.ts';
import type { HttpInput } from '../service-file/service.ts';
import { type FullReply, maxExcerptChars, maxReplyBytes, type Reply, reportsError } from './reply.ts';

export async function acceptsConnections(instance: ServiceInstance, process: string): Promise<boolean> {
  const socket = await instance.connect(process);
  socket?.destroy();
  return socket !== null;
}

/** Anything but a tab or printable ASCII. */
const invalidHeaderCharacter = /[^\t -~]/;

const noReply = (reason: string): FullReply => ({ reply: { status: null, body: reason }, text: '', headers: {} });

/** Sends the request once, on a new connection. */
export async function sendRequest(
  input: HttpInput,
  instance: ServiceInstance,
  signal: AbortSignal,
): Promise<FullReply> {
  const { method, path, headers, body, binary } = input;
  // Only a saved value can introduce an invalid character into a header.
  const [invalidHeader] = Object.entries(headers).find(([, value]) => invalidHeaderCharacter.test(value)) ?? [];
  if (invalidHeader !== undefined) return noReply(`ERR_INVALID_CHAR in the header ${invalidHeader}`);
  const port = instance.portOf(input.to);
  const socket = await instance.connect(input.to);
  if (!socket) return noReply(`connect ECONNREFUSED 127.0.0.1:${port}`);
  const target = { host: socket.remoteAddress, port, createConnection: () => socket };
  return new Promise((resolve) => {
    const outgoing = request({ ...target, method, path, headers, signal }, (response) => {
      let text = '';
      response.setEncoding('utf8');
      response.on('data', (chunk: string) => {
        if (text.length < maxReplyBytes) text += chunk;
      });
      response.on('error', () => {});
      response.on('close', () => {
        const status = response.statusCode ?? null;
        const body = text.slice(0, maxExcerptChars);
        const reply: Reply = { status, body, ...(reportsError(status, text) && { hasError: true }) };
        resolve({ reply, text: response.complete ? text : '', headers: response.headers });
      });
    });
    const deadline = setTimeout(() => outgoing.destroy(new Error('timeout')), timing.request);
    outgoing.on('close', () => clearTimeout(deadline));
    outgoing.on('error', ({ message }) => resolve(noReply(message)));
    outgoing.end(body === null ? undefined : contentToBytes(body, binary?.includes('content')));
  });
}
