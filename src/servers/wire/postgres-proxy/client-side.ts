import type { Socket } from 'node:net';
import { typeOf } from '../../postgres/framing.js';
import { send } from './messages.js';

/** A larger reply goes on in part, as it does when the server's own buffer is full. */
const maxWithheldBytes = 1024 * 1024;

/**
 * The replies on their way to one client. The server keeps a reply in its buffer until the commit is done, but the
 * messages of the triggers push it out early. So it is kept here instead, and a fault can still lose all of it.
 */
export class ClientSide {
  #queue: Buffer[] = [];
  #bytes = 0;
  #withholds = false;
  #wantsFlush = false;
  /** Where in the queue the last row was written. Null once the client has the tag of that statement. */
  #writeAt: number | null = null;

  constructor(readonly socket: Socket) {}

  get waits(): boolean {
    return this.socket.writable;
  }

  add(message: Buffer): void {
    this.#queue.push(message);
    this.#bytes += message.length;
  }

  /** Until the next `flush`. */
  withhold(): void {
    this.#withholds = true;
  }

  /** The server has written a row at this point of its replies. */
  markWrite(): void {
    this.#writeAt = this.#queue.length;
  }

  /** The types of the replies since the last write. Null if they cannot be taken back. */
  typesSinceWrite(): string[] | null {
    return this.#writeAt === null ? null : this.#queue.slice(this.#writeAt).map(typeOf);
  }

  dropSinceWrite(): void {
    if (this.#writeAt !== null) this.#queue.length = this.#writeAt;
  }

  /** Whether the client has sent a Flush since its last Sync, and so waits for replies in mid-transaction. */
  set wantsFlush(wants: boolean) {
    this.#wantsFlush = wants;
  }

  /** Sends what need not be withheld. */
  async pass(): Promise<void> {
    if (!this.#withholds || this.#wantsFlush || this.#bytes > maxWithheldBytes) await this.send();
  }

  flush(): Promise<void> {
    this.#withholds = false;
    return this.send();
  }

  /** Sends all that has come so far, and goes on withholding. */
  send(): Promise<void> {
    // CommandComplete and PortalSuspended.
    const isAnswered = this.typesSinceWrite()?.some((type) => type === 'C' || type === 's') ?? true;
    this.#writeAt = isAnswered ? null : 0;
    const messages = this.#queue;
    this.#queue = [];
    this.#bytes = 0;
    return send(this.socket, messages);
  }
}
