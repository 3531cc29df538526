import { connect, type Socket } from 'node:net';
import { maxTimerMilliseconds } from '../../armed-faults.ts';
import { type Address, ConnectionLost } from '../cluster.ts';
import { BrokenMessage } from '../codec/codec-errors.ts';
import { type DraftRequest, decodeReply, encodeRequest } from '../codec/frames.ts';
import type { ApiName, ReplyBody } from '../codec/messages.ts';
import { FrameSplitter } from '../frame-splitter.ts';
import { forwardLimits } from './forward-limits.ts';

export function addressText({ host, port }: Address): string {
  return `${host.includes(':') ? `[${host}]` : host}:${port}`;
}

/** `closed` means that the broker closed the connection, and `dropped` that we did. */
type FailureKind = 'unreachable' | 'closed' | 'not-kafka' | 'dropped';

export class SocketFailure extends ConnectionLost {
  readonly kind: FailureKind;
  readonly address: Address;

  constructor(kind: FailureKind, address: Address, message: string) {
    super(message);
    this.kind = kind;
    this.address = address;
  }
}

interface Waiter {
  resolve(frame: Uint8Array): void;
  reject(failure: SocketFailure): void;
}

/** One connection to a real broker. It sends only requests encoded by our codec, never raw client bytes. */
export class BrokerSocket {
  readonly address: Address;
  readonly onEnd: (failure: SocketFailure) => void;
  readonly #socket: Socket;
  readonly #waiters: Waiter[] = [];
  readonly #splitter = new FrameSplitter(
    (size, sizeField) => this.#checkFrameSize(size, sizeField),
    (frame) => this.#waiters.shift()?.resolve(frame),
  );
  #correlationId = 0;
  #failure: SocketFailure | null = null;

  constructor(address: Address, onEnd: (failure: SocketFailure) => void) {
    this.address = address;
    this.onEnd = onEnd;
    let isConnected = false;
    const { host, port } = address;
    this.#socket = connect({ host, port, noDelay: true, timeout: forwardLimits.answerMilliseconds })
      .on('connect', () => {
        isConnected = true;
        this.#socket.setTimeout(0);
      })
      .on('timeout', () => this.#end('unreachable', 'the connection timed out'))
      .on('error', (error: NodeJS.ErrnoException) =>
        // If the host name resolves to several addresses, the error has a code but no message.
        this.#end(isConnected ? 'closed' : 'unreachable', error.message || String(error.code)),
      )
      .on('close', () => this.#end('closed', 'the broker closed the connection'))
      .on('data', (chunk: Buffer) => this.#onData(chunk));
  }

  /**
   * Sends a request, and closes the connection if no reply arrives within `milliseconds`. Rejects with `SocketFailure`.
   */
  async send<A extends ApiName>(
    request: Omit<DraftRequest<A>, 'correlationId'>,
    milliseconds: number,
  ): Promise<ReplyBody<A>> {
    if (this.#failure) throw this.#failure;
    // The id wraps around, so that it fits in an int32.
    this.#correlationId = (this.#correlationId + 1) % 2 ** 31;
    const fullRequest = { ...request, correlationId: this.#correlationId };
    this.#socket.write(encodeRequest<A>(fullRequest));
    const onTimeout = () => this.#end('unreachable', `no reply to ${request.api} in ${milliseconds} ms`);
    const timer = setTimeout(onTimeout, Math.min(milliseconds, maxTimerMilliseconds));
    try {
      const frame = await new Promise<Uint8Array>((resolve, reject) => this.#waiters.push({ resolve, reject }));
      return decodeReply<A>(fullRequest, frame);
    } catch (error) {
      throw error instanceof BrokenMessage ? this.#end('not-kafka', error.message) : error;
    } finally {
      clearTimeout(timer);
    }
  }

  close(): void {
    this.#end('dropped', 'the port closed the connection');
  }

  #onData(chunk: Buffer): void {
    const problem = this.#splitter.push(chunk);
    if (problem) this.#end('not-kafka', problem);
  }

  #checkFrameSize(size: number, sizeField: Buffer): string | null {
    const isReply = size >= 0 && sizeField.length + size <= forwardLimits.replyBytes && this.#waiters.length > 0;
    return isReply ? null : `the answer starts with the bytes ${sizeField.toString('hex')}`;
  }

  #end(kind: FailureKind, message: string): SocketFailure {
    if (this.#failure) return this.#failure;
    this.#failure = new SocketFailure(kind, this.address, message);
    this.#socket.destroy();
    for (const { reject } of this.#waiters.splice(0)) reject(this.#failure);
    this.onEnd(this.#failure);
    return this.#failure;
  }
}
