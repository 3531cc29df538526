import { request } from 'node:http';
import { connect } from 'node:net';
import type { HttpInput } from '../../service/service.js';
import { timing } from '../timing.js';

export interface HttpResponse {
  /** Null if no reply has come. */
  readonly status: number | null;
  /** Its start, or the reason why there is no reply. */
  readonly body: string;
}

const shownCharacters = 400;
/** A server that listens on `localhost` may have either. */
const loopbacks = ['127.0.0.1', '::1'];

/** The address on which a process accepts connections; null if it does not yet. */
export async function listeningHost(port: number): Promise<string | null> {
  for (const host of loopbacks) {
    const socket = connect({ host, port, timeout: timing.reread });
    const isOpen = await new Promise<boolean>((resolve) => {
      socket.on('connect', () => resolve(true));
      for (const failure of ['error', 'timeout']) socket.on(failure, () => resolve(false));
    });
    socket.destroy();
    if (isOpen) return host;
  }
  return null;
}

/** Sends the request once, on a connection of its own. */
export async function sendRequest(input: HttpInput, port: number, signal: AbortSignal): Promise<HttpResponse> {
  const { method, path, headers, body } = input;
  const host = (await listeningHost(port)) ?? loopbacks[0];
  return new Promise((resolve) => {
    const sent = request({ host, port, method, path, headers, signal, agent: false }, (response) => {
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
