import { headerBytes, sizeAt } from '../../postgres/framing.ts';
import { sqlState } from './sql-state.ts';

/** PostgreSQL's MAX_STARTUP_PACKET_LENGTH. */
export const maxStartupBytes = 10_000;

const lengthFieldBytes = 4;
/** The length field and the protocol version. */
const minStartupBytes = 8;

/** The length field is a signed integer. */
const maxMessageSize = 2 ** 31;

/** A source of bytes. Each PostgreSQL port supplies its own reading strategy and error types. */
export interface MessageSource {
  /** Resolves to null when the connection closes. */
  nextChunk(): Promise<Buffer | null>;
  /** Creates the error for a client that does not speak protocol version 3. */
  notPostgres(code: string, text: string): Error;
  broken(text: string): Error;
  /** `size` and `maxBytes` include the header. */
  tooLarge(size: number, maxBytes: number): Error;
}

/** Splits a stream into messages, reading only on demand. Its methods return null if the connection closes first. */
export class MessageReader {
  readonly source: MessageSource;
  private readonly maxBytes: number;
  #buffered: Buffer;

  constructor(source: MessageSource, maxBytes: number, received: Buffer = Buffer.alloc(0)) {
    this.source = source;
    this.maxBytes = maxBytes;
    this.#buffered = received;
  }

  /** Reads the body of a startup-phase message, which has no type byte. */
  async startupBody(): Promise<Buffer | null> {
    if (!(await this.#fill(lengthFieldBytes))) return null;
    const size = this.#buffered.readInt32BE();
    if (size < minStartupBytes || size > maxStartupBytes)
      throw this.source.notPostgres(sqlState.protocolViolation, 'invalid length of startup packet');
    return (await this.#fill(size)) ? this.#take(size).subarray(lengthFieldBytes) : null;
  }

  async message(maxBytes = this.maxBytes): Promise<Buffer | null> {
    if (!(await this.#fill(headerBytes))) return null;
    const size = this.#nextSize();
    if (size < headerBytes || size > maxMessageSize) throw this.source.broken('invalid message length');
    if (size > maxBytes) throw this.source.tooLarge(size, maxBytes);
    return (await this.#fill(size)) ? this.#take(size) : null;
  }

  /** Returns all complete buffered messages, waiting for at least one. */
  async messages(): Promise<Buffer[] | null> {
    const first = await this.message();
    if (!first) return null;
    const messages = [first];
    for (let size = this.#nextSize(); size >= headerBytes && size <= this.#buffered.length; size = this.#nextSize()) {
      messages.push(this.#take(size));
    }
    return messages;
  }

  #nextSize(): number {
    return this.#buffered.length < headerBytes ? 0 : sizeAt(this.#buffered, 0);
  }

  #take(count: number): Buffer {
    const taken = this.#buffered.subarray(0, count);
    this.#buffered = this.#buffered.subarray(count);
    return taken;
  }

  async #fill(count: number): Promise<boolean> {
    if (this.#buffered.length >= count) return true;
    const chunks = [this.#buffered];
    for (let size = this.#buffered.length; size < count;) {
      const chunk = await this.source.nextChunk();
      if (!chunk) return false;
      chunks.push(chunk);
      size += chunk.length;
    }
    this.#buffered = Buffer.concat(chunks);
    return true;
  }
}
