// Whole messages as bytes: https://www.postgresql.org/docs/18/protocol-message-formats.html

import type { Socket } from 'node:net';
import { headerBytes, int32 } from '../../postgres/framing.js';
import { protocolVersion } from '../postgres-framing/handshake.js';
import { MessageReader, type MessageSource } from '../postgres-framing/message-reader.js';
import { errorOf, messageOf } from '../postgres-framing/messages.js';
import { brokenMessage, pastLimit, Refused } from './proxy-event.js';

/** Names and values are bytes as Latin-1 text, because the client chooses their encoding. */
export function startupMessage(parameters: Iterable<readonly [string, string]>): Buffer {
  return messageOf('', int32(protocolVersion), Buffer.from(`${[...parameters].flat().join('\0')}\0\0`, 'latin1'));
}

/** The fields of an ErrorResponse or a NoticeResponse, by their letters. */
export function fieldsOf(message: Buffer): Readonly<Record<string, string>> {
  const fields = message.toString('utf8', headerBytes).split('\0');
  return Object.fromEntries(fields.map((field) => [field.charAt(0), field.slice(1)]));
}

export function errorMessage(
  severity: 'ERROR' | 'FATAL',
  code: string,
  text: string,
  { detail, hint }: { readonly detail?: string; readonly hint?: string } = {},
): Buffer {
  return errorOf(severity, code, text, { D: detail || null, H: hint || null });
}

/** Resolves when the socket takes more, or has closed. */
export async function send(socket: Socket, messages: readonly Buffer[]): Promise<void> {
  if (messages.length === 0 || !socket.writable || socket.write(Buffer.concat(messages))) return;
  await new Promise<void>((resolve) => {
    const done = () => {
      socket.off('drain', done).off('close', done);
      resolve();
    };
    socket.on('drain', done).on('close', done);
  });
}

/** Reads a socket only on demand, so a slow consumer slows the sender down. The reader throws `Refused`. */
export function readerOf(socket: Socket, maxBytes: number, received?: Buffer): MessageReader {
  const chunks: AsyncIterator<Buffer> = socket.iterator({ destroyOnReturn: false });
  const source: MessageSource = {
    nextChunk: () =>
      chunks.next().then(
        ({ done, value }) => (done ? null : value),
        () => null,
      ),
    notPostgres: (code, text) => new Refused({ reason: 'not-postgres' }, code, text),
    broken: brokenMessage,
    tooLarge: () => pastLimit('messageBytes', maxBytes),
  };
  return new MessageReader(source, maxBytes, received);
}
