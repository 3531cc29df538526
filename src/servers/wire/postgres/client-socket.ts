import type { Socket } from 'node:net';
import { MessageBody } from './message-body.js';
import { Disconnected, fatalError } from './wire-error.js';
import { wireLimits } from './wire-limits.js';
import type { WireHints } from './wire-words.js';

export interface ClientMessage {
  readonly type: string;
  readonly body: MessageBody;
}

/**
 * Frames the messages of one socket. Callers ask for the next message and cannot see how much input has arrived, so
 * nothing depends on how TCP splits it. Messages that arrived before the client left are still delivered.
 */
export class ClientSocket {
  private input: Buffer[] = [];
  private inputBytes = 0;
  private hasInputEnded = false;
  private readonly peeked: ClientMessage[] = [];
  private output: Buffer[] = [];
  private outputBytes = 0;
  private wake = () => {};

  constructor(
    private readonly socket: Socket,
    private readonly hints: WireHints,
  ) {
    socket.on('data', (chunk: Buffer) => {
      this.input.push(chunk);
      this.inputBytes += chunk.length;
      if (this.inputBytes > wireLimits.messageBytes) socket.pause();
      this.wake();
    });
    socket.on('drain', () => this.wake());
    for (const event of ['end', 'error', 'close']) {
      socket.on(event, () => {
        this.hasInputEnded = true;
        this.wake();
      });
    }
  }

  /** The first messages of a connection have no type. */
  async nextStartup(): Promise<MessageBody> {
    const length = (await this.read(4)).readInt32BE();
    if (length < 8 || length > wireLimits.startupBytes) throw fatalError('08P01', 'invalid length of startup packet');
    return new MessageBody(await this.read(length - 4));
  }

  async next(maxBytes: number = wireLimits.messageBytes): Promise<ClientMessage> {
    return this.peeked.shift() ?? this.readMessage(maxBytes);
  }

  /** Waits for the type of a coming message, counted from 0, without consuming it. */
  async peekType(index: number): Promise<string | undefined> {
    while (this.peeked.length <= index) this.peeked.push(await this.readMessage(wireLimits.messageBytes));
    return this.peeked[index]?.type;
  }

  send(message: Buffer): void {
    this.output.push(message);
    this.outputBytes += message.length;
    if (this.outputBytes >= wireLimits.outputBytes) this.flush();
  }

  flush(): void {
    if (this.outputBytes > 0 && this.socket.writable) this.socket.write(Buffer.concat(this.output));
    this.output = [];
    this.outputBytes = 0;
  }

  /** Drops the replies that were not flushed. Further input is read and ignored, so the client gets no reset. */
  end(): void {
    this.socket.removeAllListeners('data').resume().end();
  }

  private async readMessage(maxBytes: number): Promise<ClientMessage> {
    // A client that never reads its replies must not fill the memory.
    while (this.socket.writableLength > wireLimits.messageBytes && !this.socket.destroyed) await this.nextEvent();
    const header = await this.read(5);
    const length = header.readInt32BE(1) - 4;
    if (length < 0) throw fatalError('08P01', 'invalid message length');
    if (length > maxBytes) {
      const hint = maxBytes === wireLimits.messageBytes ? this.hints.messageSize : undefined;
      throw fatalError('54000', `message of ${length} bytes exceeds the limit of ${maxBytes} bytes`, hint);
    }
    return { type: header.toString('latin1', 0, 1), body: new MessageBody(await this.read(length)) };
  }

  private async read(count: number): Promise<Buffer> {
    while (this.inputBytes < count) {
      if (this.hasInputEnded) throw new Disconnected();
      this.socket.resume();
      await this.nextEvent();
    }
    let [first] = this.input;
    if (!first || first.length < count) {
      first = Buffer.concat(this.input);
      this.input = [first];
    }
    this.input[0] = first.subarray(count);
    this.inputBytes -= count;
    return first.subarray(0, count);
  }

  private nextEvent(): Promise<void> {
    return new Promise((resolve) => {
      this.wake = resolve;
    });
  }
}
