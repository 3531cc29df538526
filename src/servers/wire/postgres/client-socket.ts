import type { Socket } from 'node:net';
import { headerBytes, messageType } from '../../postgres/framing.ts';
import { type FirstRequest, readFirstRequest } from '../postgres-framing/handshake.ts';
import { MessageReader, type MessageSource } from '../postgres-framing/message-reader.ts';
import { sqlState } from '../postgres-framing/sql-state.ts';
import { MessageBody } from './message-body.ts';
import { Disconnected, fatalError } from './wire-error.ts';
import type { WireHints } from './wire-hints.ts';
import { wireLimits } from './wire-limits.ts';

export interface ClientMessage {
  readonly type: string;
  readonly body: MessageBody;
}

/**
 * Reads a client socket as a sequence of messages. Callers cannot see how much input is buffered, so behavior never
 * depends on TCP segmentation. Messages received before a disconnect are still delivered.
 */
export class ClientSocket {
  private readonly socket: Socket;
  private readonly input: Buffer[] = [];
  private inputBytes = 0;
  private hasInputEnded = false;
  private readonly peekedMessages: ClientMessage[] = [];
  private output: Buffer[] = [];
  private outputBytes = 0;
  private wake = () => {};
  private readonly reader: MessageReader;

  constructor(socket: Socket, hints: WireHints) {
    this.socket = socket;
    const source: MessageSource = {
      nextChunk: () => this.nextChunk(),
      notPostgres: fatalError,
      broken: (text) => fatalError(sqlState.protocolViolation, text),
      tooLarge: (size, maxBytes) => tooLargeError(size - headerBytes, maxBytes - headerBytes, hints),
    };
    this.reader = new MessageReader(source, headerBytes + wireLimits.messageBytes);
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

  async firstRequest(): Promise<FirstRequest> {
    const request = await readFirstRequest(this.reader, (reply) => {
      this.send(reply);
      this.flush();
    });
    if (!request) throw new Disconnected();
    return request;
  }

  async nextMessage(maxBytes: number = wireLimits.messageBytes): Promise<ClientMessage> {
    return this.peekedMessages.shift() ?? this.readMessage(maxBytes);
  }

  /** Waits for the upcoming message at the 0-based `index`, and returns its type without consuming it. */
  async peekType(index: number): Promise<string | undefined> {
    while (this.peekedMessages.length <= index)
      this.peekedMessages.push(await this.readMessage(wireLimits.messageBytes));
    return this.peekedMessages[index]?.type;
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
    while (this.socket.writableLength > wireLimits.messageBytes && !this.socket.destroyed)
      await this.waitForSocketEvent();
    const message = await this.reader.message(headerBytes + maxBytes);
    if (!message) throw new Disconnected();
    return { type: messageType(message), body: new MessageBody(message.subarray(headerBytes)) };
  }

  private async nextChunk(): Promise<Buffer | null> {
    while (this.input.length === 0 && !this.hasInputEnded) {
      this.socket.resume();
      await this.waitForSocketEvent();
    }
    const chunk = this.input.shift() ?? null;
    this.inputBytes -= chunk?.length ?? 0;
    return chunk;
  }

  private waitForSocketEvent(): Promise<void> {
    return new Promise((resolve) => {
      this.wake = resolve;
    });
  }
}

function tooLargeError(bytes: number, maxBytes: number, hints: WireHints): Error {
  const hint = maxBytes === wireLimits.messageBytes ? hints.messageSize : undefined;
  return fatalError(
    sqlState.programLimitExceeded,
    `message of ${bytes} bytes exceeds the limit of ${maxBytes} bytes`,
    hint,
  );
}
