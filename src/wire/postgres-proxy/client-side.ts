import type { Socket } from 'node:net';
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

  /** Whether the client has sent a Flush since its last Sync, and so waits for replies in mid-transaction. */
  set wantsFlush(wants: boolean) {
    this.#wantsFlush = wants;
  }

  /** Sends what need not be withheld. */
  async pass(): Promise<void> {
    if (!this.#withholds || this.#wantsFlush || this.#bytes > maxWithheldBytes) await this.#send();
  }

  flush(): Promise<void> {
    this.#withholds = false;
    return this.#send();
  }

  #send(): Promise<void> {
    const messages = this.#queue;
    this.#queue = [];
    this.#bytes = 0;
    return send(this.socket, messages);
  }
}
