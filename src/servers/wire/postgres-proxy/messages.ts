// Helpers for raw protocol messages: https://www.postgresql.org/docs/18/protocol-message-formats.html

import type { Socket } from 'node:net';
import { headerBytes, int32 } from '../../postgres/framing.ts';
import { protocolVersion } from '../postgres-framing/handshake.ts';
import { MessageReader, type MessageSource } from '../postgres-framing/message-reader.ts';
import { encodeError, encodeMessage } from '../postgres-framing/messages.ts';
import { brokenMessage, ConnectionRejected, limitExceeded } from './proxy-event.ts';

/** Names and values are raw bytes held in Latin-1 strings, because the client chooses their encoding. */
export function startupMessage(parameters: Iterable<readonly [string, string]>): Buffer {
  const namesAndValues = [...parameters].flat().join('\0');
  return encodeMessage('', int32(protocolVersion), Buffer.from(`${namesAndValues}\0\0`, 'latin1'));
}

/** Parses the fields of an ErrorResponse or NoticeResponse, keyed by their one-letter codes. */
export function parseErrorFields(message: Buffer): Readonly<Record<string, string>> {
  const fields = message.toString('utf8', headerBytes).split('\0');
  return Object.fromEntries(fields.map((field) => [field.charAt(0), field.slice(1)]));
}

export function errorMessage(
  severity: 'ERROR' | 'FATAL',
  code: string,
  text: string,
  { detail, hint }: { readonly detail?: string; readonly hint?: string } = {},
): Buffer {
  return encodeError(severity, code, text, { D: detail || null, H: hint || null });
}

/** Writes messages, and resolves when the socket can accept more data or closes. */
export async function send(socket: Socket, messages: readonly Buffer[]): Promise<void> {
  if (messages.length === 0 || !socket.writable) return;
  const canAcceptMore = socket.write(Buffer.concat(messages));
  if (canAcceptMore) return;
  await new Promise<void>((resolve) => {
    const done = () => {
      socket.off('drain', done).off('close', done);
      resolve();
    };
    socket.on('drain', done).on('close', done);
  });
}

/**
 * Creates a reader that reads only on demand, which applies backpressure to the sender. The reader throws
 * `ConnectionRejected`.
 */
export function createReader(socket: Socket, maxBytes: number, received?: Buffer): MessageReader {
  const chunks: AsyncIterator<Buffer> = socket.iterator({ destroyOnReturn: false });
  const source: MessageSource = {
    nextChunk: () =>
      chunks.next().then(
        ({ done, value }) => (done ? null : value),
        () => null,
      ),
    notPostgres: (code, text) => new ConnectionRejected({ reason: 'not-postgres' }, code, text),
    broken: brokenMessage,
    tooLarge: () => limitExceeded('messageBytes', maxBytes),
  };
  return new MessageReader(source, maxBytes, received);
}
