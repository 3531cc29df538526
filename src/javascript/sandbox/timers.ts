import { AsyncResource } from 'node:async_hooks';
import type { Instant } from '../../common/base/time.ts';

/** Node uses 1 ms for a longer delay. */
const maxDelayMilliseconds = 2 ** 31 - 1;

/** A timer on the virtual clock, with the methods of Node's `Timeout`. */
export class VirtualTimer {
  readonly queue: TimerQueue;
  readonly id: number;
  readonly delay: number;
  readonly repeats: boolean;
  /** Identifies the code that set the timer; null for the housekeeping of a connection pool. */
  readonly origin: string | null;
  dueAt: Instant = 0;
  #isReferenced = true;

  readonly callback: () => void;
  readonly setInTurn: number;

  constructor(
    queue: TimerQueue,
    id: number,
    callback: () => void,
    delay: number,
    repeats: boolean,
    origin: string | null,
  ) {
    this.queue = queue;
    this.id = id;
    this.delay = delay;
    this.repeats = repeats;
    this.origin = origin;
    this.setInTurn = queue.turn();
    // As in Node, the callback keeps the stores of `AsyncLocalStorage`.
    this.callback = AsyncResource.bind(() => callback.call(this), 'VirtualTimer');
  }

  ref(): this {
    this.#isReferenced = true;
    return this;
  }

  unref(): this {
    this.#isReferenced = false;
    return this;
  }

  hasRef(): boolean {
    return this.#isReferenced;
  }

  refresh(): this {
    this.queue.schedule(this);
    return this;
  }

  close(): this {
    this.queue.clear(this);
    return this;
  }

  [Symbol.dispose](): void {
    this.close();
  }

  [Symbol.toPrimitive](): number {
    return this.id;
  }
}

/** The timers of one start of a process. */
export class TimerQueue {
  readonly now: () => Instant;
  readonly turn: () => number;
  /** The callbacks of `setImmediate`, which run before anything else happens. */
  readonly immediates = new Set<VirtualTimer>();
  /** Sorted by due time, and then by the order of scheduling. */
  #timers: VirtualTimer[] = [];
  readonly #cleared = new WeakSet<VirtualTimer>();
  #lastId = 0;

  constructor(now: () => Instant, turn: () => number) {
    this.now = now;
    this.turn = turn;
  }

  get lastId(): number {
    return this.#lastId;
  }

  get pending(): readonly VirtualTimer[] {
    return this.#timers;
  }

  add(callback: () => void, delay: unknown, repeats: boolean, origin: string | null): VirtualTimer {
    const milliseconds = Number(delay);
    const isValid = milliseconds >= 1 && milliseconds <= maxDelayMilliseconds;
    const timer = new VirtualTimer(
      this,
      ++this.#lastId,
      callback,
      isValid ? Math.trunc(milliseconds) : 1,
      repeats,
      origin,
    );
    this.schedule(timer);
    return timer;
  }

  addImmediate(callback: () => void): VirtualTimer {
    const immediate = new VirtualTimer(this, ++this.#lastId, callback, 0, false, null);
    this.immediates.add(immediate);
    return immediate;
  }

  schedule(timer: VirtualTimer): void {
    if (this.#cleared.has(timer)) return;
    timer.dueAt = this.now() + timer.delay;
    const others = this.#timers.filter((other) => other !== timer);
    this.#timers = [...others, timer].sort((one, other) => one.dueAt - other.dueAt);
  }

  /** Accepts a timer or its id. Returns false for anything else. */
  clear(handle: unknown): boolean {
    const hasId = ({ id }: VirtualTimer) => id === handle || String(id) === handle;
    const timer = handle instanceof VirtualTimer ? handle : this.#timers.find(hasId);
    if (!timer) return false;
    this.#cleared.add(timer);
    this.immediates.delete(timer);
    this.#timers = this.#timers.filter((other) => other !== timer);
    return true;
  }

  /** Takes the first timer that is due. As in Node, an interval that is late fires only once. */
  takeDue(): VirtualTimer | undefined {
    const [timer] = this.#timers;
    if (!timer || timer.dueAt > this.now()) return undefined;
    this.#take(timer);
    return timer;
  }

  /** Runs a timer before it is due, unless it has been cleared. */
  fire(timer: VirtualTimer): void {
    if (!this.#timers.includes(timer)) return;
    this.#take(timer);
    timer.callback();
  }

  #take(timer: VirtualTimer): void {
    this.#timers = this.#timers.filter((other) => other !== timer);
    if (timer.repeats) this.schedule(timer);
  }
}
