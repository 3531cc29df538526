import type { Socket } from 'node:net';
import { setImmediate as nextTurn } from 'node:timers/promises';
import { acceptTls, startsWithTls } from '../tls/handshake.ts';
import type { ByteBudget } from './byte-budget.ts';
import { FrameSplitter } from './frame-splitter.ts';
import type { PortRejection } from './port-event.ts';
import type { PortLimits } from './port-limits.ts';

/**
 * Reading pauses once this many requests or bytes are queued. Until then it continues, so that a disconnect is
 * detected.
 */
const maxBacklog = { frames: 256, bytes: 1024 * 1024 };

/** The size of the API key, the version and the correlation id. */
const minRequestBytes = 8;

const printableAscii = /^[ -~]+$/;

export interface SocketOwner {
  readonly limits: PortLimits;
  readonly budget: ByteBudget;
  /** False while the next frame is a bare SASL message, which has no minimum size. */
  expectsRequest(): boolean;
  onRefused(rejection: PortRejection): void;
  onBug(error: unknown): void;
  /** Called when either side closes the socket. */
  onClosed(): void;
}

/** Reads a client socket as a sequence of frames, with or without TLS, and enforces the port limits. */
export class ClientSocket {
  readonly owner: SocketOwner;
  /** The TCP socket at first, and the TLS socket after a handshake. */
  #socket: Socket;
  readonly #frames: Buffer[] = [];
  readonly #splitter: FrameSplitter<PortRejection>;
  #waitingBytes = 0;
  /** The bytes that this socket reserved from the budget. `#currentBytes` of them belong to the current request. */
  #reservedBytes = 0;
  #currentBytes = 0;
  #requestTimer: NodeJS.Timeout | null = null;
  #wake = () => {};
  #isOpen = true;
  #isFirstFrame = true;

  constructor(tcp: Socket, owner: SocketOwner) {
    this.owner = owner;
    this.#socket = tcp;
    this.#splitter = new FrameSplitter(
      (size, sizeField) => this.#checkFrameSize(size, sizeField),
      (frame) => this.#add(frame),
    );
    // Connection resets are normal, and are followed by a 'close' event.
    tcp.on('error', () => {});
    this.#open(tcp).catch((error: unknown) => {
      owner.onBug(error);
      this.close();
    });
  }

  async #open(tcp: Socket): Promise<void> {
    if (await startsWithTls(tcp)) {
      this.#startRequestTimer();
      const outcome = await acceptTls(tcp);
      this.#clearRequestTimer();
      if (outcome.socket) this.#socket = outcome.socket;
      else return outcome.rejection && this.#isOpen ? this.refuse(outcome.rejection) : this.close();
    }
    if (this.#socket.destroyed) return this.close();
    this.#socket.on('data', (chunk: Buffer) => this.#read(chunk)).on('close', () => this.#stop());
  }

  get isOpen(): boolean {
    return this.#isOpen;
  }

  /** Unlike `isOpen`, also notices a disconnect that the OS has received but Node has not read yet. */
  async isStillOpen(): Promise<boolean> {
    // Only the second turn of the event loop is certain to poll the socket.
    await nextTurn();
    await nextTurn();
    return this.#isOpen && this.#socket.readable;
  }

  /** Resolves to true when `work` succeeds, or to false as soon as it fails or the socket closes. */
  async staysOpenDuring(work: Promise<unknown>): Promise<boolean> {
    let hasSucceeded: boolean | null = null;
    const settleWith = (result: boolean) => () => {
      hasSucceeded = result;
      this.#wake();
    };
    work.then(settleWith(true), settleWith(false));
    while (hasSucceeded === null && this.#isOpen) await this.#waitForChange();
    return hasSucceeded === true && this.#isOpen;
  }

  /**
   * Returns the next request, or null if there are no more. Requests received before a disconnect are still returned.
   */
  async nextFrame(): Promise<Buffer | null> {
    this.#release(this.#currentBytes);
    while (this.#frames.length === 0 && this.#isOpen) await this.#waitForChange();
    const frame = this.#frames.shift() ?? null;
    this.#currentBytes = frame?.length ?? 0;
    this.#waitingBytes -= this.#currentBytes;
    this.#applyBackpressure();
    return frame;
  }

  /** Resolves when the OS accepts the reply, so at most one reply is buffered for a client that does not read. */
  async write(reply: Uint8Array): Promise<void> {
    if (!this.#isOpen) return;
    let isWritten = false;
    this.#socket.write(reply, () => {
      isWritten = true;
      this.#wake();
    });
    if (this.#socket.writableLength === 0) return;
    if (!this.#reserve(reply.length)) this.refuse({ reason: 'limit', limit: 'bufferedBytes' });
    while (!isWritten && this.#isOpen) await this.#waitForChange();
    this.#release(reply.length);
  }

  refuse(rejection: PortRejection): void {
    this.owner.onRefused(rejection);
    this.close();
  }

  /** Closes the socket and discards queued requests. */
  close(): void {
    this.#frames.length = 0;
    this.#socket.destroy();
    this.#stop();
  }

  /** Closes the socket and releases its budget. Must be the last call. */
  dispose(): void {
    this.close();
    this.#release(this.#reservedBytes);
  }

  #read(chunk: Buffer): void {
    const rejection = this.#isOpen ? this.#splitter.push(chunk) : null;
    if (rejection) this.refuse(rejection);
    else this.#applyBackpressure();
  }

  #checkFrameSize(size: number, sizeField: Buffer): PortRejection | null {
    const { requestBytes } = this.owner.limits;
    const minBytes = this.owner.expectsRequest() ? minRequestBytes : 0;
    if (size < minBytes || size > requestBytes) {
      if (this.#isFirstFrame && printableAscii.test(sizeField.toString('latin1'))) return { reason: 'not-kafka' };
      if (size > requestBytes) return { reason: 'limit', limit: 'requestBytes' };
      return { reason: 'broken-request', detail: `a request cannot have ${size} bytes` };
    }
    return this.#reserve(size) ? null : { reason: 'limit', limit: 'bufferedBytes' };
  }

  #add(frame: Buffer): void {
    this.#isFirstFrame = false;
    this.#frames.push(frame);
    this.#waitingBytes += frame.length;
    this.#clearRequestTimer();
    this.#wake();
  }

  /** Pauses or resumes reading. The request timeout runs only while reading is active. */
  #applyBackpressure(): void {
    if (!this.#isOpen) return;
    const isFull = this.#frames.length >= maxBacklog.frames || this.#waitingBytes >= maxBacklog.bytes;
    if (isFull) this.#socket.pause();
    else this.#socket.resume();
    if (isFull || !this.#splitter.isInsideFrame) this.#clearRequestTimer();
    else this.#startRequestTimer();
  }

  #startRequestTimer(): void {
    this.#requestTimer ??= setTimeout(
      () => this.refuse({ reason: 'limit', limit: 'requestMilliseconds' }),
      this.owner.limits.requestMilliseconds,
    );
  }

  #stop(): void {
    if (!this.#isOpen) return;
    this.#isOpen = false;
    this.#clearRequestTimer();
    this.#wake();
    this.owner.onClosed();
  }

  #waitForChange(): Promise<void> {
    return new Promise((resolve) => {
      this.#wake = resolve;
    });
  }

  #clearRequestTimer(): void {
    if (this.#requestTimer) clearTimeout(this.#requestTimer);
    this.#requestTimer = null;
  }

  #reserve(bytes: number): boolean {
    this.#reservedBytes += bytes;
    return this.owner.budget.reserve(bytes);
  }

  #release(bytes: number): void {
    this.#reservedBytes -= bytes;
    this.owner.budget.release(bytes);
  }
}
