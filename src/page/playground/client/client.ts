import type { Language } from '../../../common/model/text.ts';
import { Countdown } from '../worker/countdown.ts';
import type { EndReason, FromSimulator, PostgresState } from '../worker/messages.ts';
import type { ArgsOf, MethodName, ProgressOf, ResultOf } from '../worker/methods.ts';
import { Connection } from './connection.ts';
import { Downloads } from './downloads.ts';
import { type PlaygroundError, playgroundError } from './playground-error.ts';

export type PlaygroundStatus =
  /** `busy` means that pending calls have reported no result or progress for several seconds. */
  | { readonly kind: 'idle' | 'ready' | 'busy' }
  /** At 100 percent, PostgreSQL is starting. */
  | { readonly kind: 'loading'; readonly percent: number }
  | { readonly kind: 'ended'; readonly reason: EndReason };

export interface CallOptions<Progress> {
  readonly lang: Language;
  /**
   * Asks the method to return early. The call fails as `cancelled` if it is still waiting for PostgreSQL or holds it
   * for too long.
   */
  readonly signal?: AbortSignal | undefined;
  onProgress?(progress: Progress): void;
}

interface PendingCall extends CallOptions<unknown> {
  resolve(value: unknown): void;
  reject(error: PlaygroundError): void;
}

const busySeconds = 3;

/**
 * The page's client for the simulator worker. The worker is stateless, so the first call after a failure starts a new
 * one.
 */
export class PlaygroundClient {
  #status: PlaygroundStatus = { kind: 'idle' };
  #connection: Connection | null = null;
  #lastCallId = 0;
  readonly #downloads: Downloads;
  readonly #pending = new Map<number, PendingCall>();
  readonly #subscribers = new Set<(status: PlaygroundStatus) => void>();
  readonly #busyTimer = new Countdown(busySeconds, () => {
    if (this.#status.kind === 'ready') this.#setStatus({ kind: 'busy' });
  });

  /** `assets` is a directory URL with a trailing slash. */
  constructor(assets: URL) {
    this.#downloads = new Downloads(assets, () => {
      if (this.#status.kind === 'loading') this.#showState('loading');
    });
  }

  get status(): PlaygroundStatus {
    return this.#status;
  }

  /** Subscribes to status changes, and returns an unsubscribe function. */
  subscribe(listener: (status: PlaygroundStatus) => void): () => void {
    this.#subscribers.add(listener);
    return () => void this.#subscribers.delete(listener);
  }

  /** Loads and starts PostgreSQL before a call needs it. */
  start(): void {
    if (this.#status.kind !== 'idle' && this.#status.kind !== 'ended') return;
    this.#connect().send({ kind: 'start' });
    this.#showState('loading');
  }

  /** Terminates both workers, whatever they are doing. Pending calls fail as `stopped`. */
  end(): void {
    this.#end('stopped');
  }

  /** Calls a simulator method in the worker. On failure, rejects with a {@link PlaygroundError}. */
  async call<Name extends MethodName>(
    name: Name,
    args: ArgsOf<Name>,
    options: CallOptions<ProgressOf<Name>>,
  ): Promise<ResultOf<Name>> {
    const { lang, signal } = options;
    if (signal?.aborted) throw playgroundError('cancelled', lang);
    const id = ++this.#lastCallId;
    const connection = this.#connect();
    const abort = () => {
      connection.send({ kind: 'abort', id });
      if (!connection.hasWorker) this.#pending.get(id)?.reject(playgroundError('cancelled', lang));
    };
    connection.send({ kind: 'call', id, name, args, lang });
    signal?.addEventListener('abort', abort);
    if (this.#pending.size === 0) this.#busyTimer.restart();
    try {
      const value = await new Promise((resolve, reject) => this.#pending.set(id, { ...options, resolve, reject }));
      return value as ResultOf<Name>;
    } finally {
      signal?.removeEventListener('abort', abort);
      this.#pending.delete(id);
      if (this.#pending.size === 0) this.#resetBusy();
    }
  }

  #connect(): Connection {
    this.#connection ??= new Connection(this.#downloads, {
      onMessage: (message) => this.#receive(message),
      onFailure: (reason) => this.#end(reason),
    });
    return this.#connection;
  }

  #receive(message: FromSimulator): void {
    const call = 'id' in message ? this.#pending.get(message.id) : undefined;
    if (message.kind === 'postgres') this.#showState(message.state);
    else if (message.kind === 'result') call?.resolve(message.value);
    else if (message.kind === 'failed') call?.reject(playgroundError(message.failure, call.lang, message.detail));
    else if (message.kind === 'progress') {
      this.#resetBusy();
      call?.onProgress?.(message.value);
    }
  }

  #end(reason: EndReason): void {
    this.#connection?.close();
    this.#connection = null;
    for (const { reject, lang } of this.#pending.values()) reject(playgroundError(reason, lang));
    this.#showState(reason);
  }

  #showState(state: PostgresState): void {
    if (state === 'loading') this.#setStatus({ kind: state, percent: this.#downloads.percent });
    else this.#setStatus(state === 'ready' ? { kind: state } : { kind: 'ended', reason: state });
    this.#resetBusy();
  }

  #resetBusy(): void {
    if (this.#pending.size > 0) this.#busyTimer.restart();
    else this.#busyTimer.stop();
    if (this.#status.kind === 'busy') this.#setStatus({ kind: 'ready' });
  }

  #setStatus(status: PlaygroundStatus): void {
    if (JSON.stringify(status) === JSON.stringify(this.#status)) return;
    this.#status = status;
    for (const listener of [...this.#subscribers]) listener(status);
  }
}
