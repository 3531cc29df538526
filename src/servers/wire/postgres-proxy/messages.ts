// Whole messages as bytes: https://www.postgresql.org/docs/18/protocol-message-formats.html

import type { Socket } from 'node:net';
import { brokenMessage, pastLimit } from './proxy-event.js';

export const protocolVersion = 3 << 16;

/** The type and the length. */
export const headerBytes = 5;

export function typeOf(message: Buffer): string {
  return String.fromCharCode(message.readUInt8());
}

/** The startup message has the type ''. */
export function messageOf(type: string, ...parts: readonly Uint8Array[]): Buffer {
  const bytes = Buffer.concat([Buffer.from(type), Buffer.alloc(4), ...parts]);
  bytes.writeInt32BE(bytes.length - type.length, type.length);
  return bytes;
}

/** Names and values are bytes as Latin-1 text, because the client chooses their encoding. */
export function startupMessage(parameters: Iterable<readonly [string, string]>): Buffer {
  const version = Buffer.alloc(4);
  version.writeInt32BE(protocolVersion);
  return messageOf('', version, Buffer.from(`${[...parameters].flat().join('\0')}\0\0`, 'latin1'));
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
  const more = `${detail ? `D${detail}\0` : ''}${hint ? `H${hint}\0` : ''}`;
  return messageOf('E', Buffer.from(`S${severity}\0V${severity}\0C${code}\0M${text}\0${more}\0`));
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

/** Reads a socket only on demand, so a slow consumer slows the sender down. */
export class MessageReader {
  readonly #source: AsyncIterator<Buffer>;
  #buffered: Buffer;

  constructor(
    socket: Socket,
    private readonly maxBytes: number,
    received: Buffer = Buffer.alloc(0),
  ) {
    this.#source = socket.iterator({ destroyOnReturn: false });
    this.#buffered = received;
  }

  /** Null if the connection ends first. */
  async bytes(count: number): Promise<Buffer | null> {
    return (await this.#fill(count)) ? this.#take(count) : null;
  }

  /** All whole messages that have arrived, at least one. Null if the connection ends first. @throws Refused */
  async messages(): Promise<Buffer[] | null> {
    if (!(await this.#fill(headerBytes))) return null;
    const size = this.#nextSize();
    if (size < headerBytes) throw brokenMessage('invalid message length');
    if (size > this.maxBytes) throw pastLimit('messageBytes', this.maxBytes);
    if (!(await this.#fill(size))) return null;
    const messages: Buffer[] = [];
    for (let next = size; next >= headerBytes && next <= this.#buffered.length; next = this.#nextSize()) {
      messages.push(this.#take(next));
    }
    return messages;
  }

  #nextSize(): number {
    return this.#buffered.length < headerBytes ? 0 : this.#buffered.readInt32BE(1) + 1;
  }

  #take(count: number): Buffer {
    const taken = this.#buffered.subarray(0, count);
    this.#buffered = this.#buffered.subarray(count);
    return taken;
  }

  async #fill(count: number): Promise<boolean> {
    if (this.#buffered.length >= count) return true;
    const chunks = [this.#buffered];
    for (let size = this.#buffered.length; size < count; ) {
      const chunk = await this.#source.next().catch(() => null);
      if (!chunk || chunk.done) return false;
      chunks.push(chunk.value);
      size += chunk.value.length;
    }
    this.#buffered = Buffer.concat(chunks);
    return true;
  }
}
