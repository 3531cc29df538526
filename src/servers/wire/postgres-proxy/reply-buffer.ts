import type { Socket } from 'node:net';
import { messageType } from '../../postgres/framing.ts';
import { replyType } from '../postgres-framing/message-types.ts';
import { send } from './messages.ts';

/** A larger reply is sent in parts, as it would be when the server's own buffer fills up. */
const maxWithheldBytes = 1024 * 1024;

/**
 * Buffers replies to one client. The server normally buffers a reply until the commit finishes, but our triggers'
 * notices flush it early. Buffering it here lets a fault still drop the whole reply.
 */
export class ReplyBuffer {
  readonly socket: Socket;
  #queue: Buffer[] = [];
  #bytes = 0;
  #isWithholding = false;
  #wantsFlush = false;
  /**
   * The queue position at which the last row was written. Null once that statement's command tag was sent to the
   * client.
   */
  #lastWriteIndex: number | null = null;

  constructor(socket: Socket) {
    this.socket = socket;
  }

  get isWaiting(): boolean {
    return this.socket.writable;
  }

  add(message: Buffer): void {
    this.#queue.push(message);
    this.#bytes += message.length;
  }

  /** Withholds replies until the next `flush`. */
  withhold(): void {
    this.#isWithholding = true;
  }

  /** Records that the server wrote a row at this point in the reply stream. */
  markWrite(): void {
    this.#lastWriteIndex = this.#queue.length;
  }

  /** Returns the message types queued since the last write, or null if it is too late to discard them. */
  typesSinceWrite(): string[] | null {
    return this.#lastWriteIndex === null ? null : this.#queue.slice(this.#lastWriteIndex).map(messageType);
  }

  dropSinceWrite(): void {
    if (this.#lastWriteIndex !== null) this.#queue.length = this.#lastWriteIndex;
  }

  /** Whether the client sent a Flush since its last Sync, and is therefore waiting for replies mid-transaction. */
  set wantsFlush(wantsFlush: boolean) {
    this.#wantsFlush = wantsFlush;
  }

  /** Sends the queued replies unless they must be withheld. */
  async sendUnlessWithheld(): Promise<void> {
    if (!this.#isWithholding || this.#wantsFlush || this.#bytes > maxWithheldBytes) await this.send();
  }

  flush(): Promise<void> {
    this.#isWithholding = false;
    return this.send();
  }

  /** Sends everything queued so far, but keeps withholding later replies. */
  send(): Promise<void> {
    const types = this.typesSinceWrite();
    const isWriteAnswered =
      types === null || types.includes(replyType.commandComplete) || types.includes(replyType.portalSuspended);
    this.#lastWriteIndex = isWriteAnswered ? null : 0;
    const messages = this.#queue;
    this.#queue = [];
    this.#bytes = 0;
    return send(this.socket, messages);
  }
}
