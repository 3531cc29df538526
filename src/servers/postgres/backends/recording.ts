import { EngineBroken } from '../database.ts';
import { Image } from './image.ts';
import type { Memory, Range } from './memory.ts';

/** A statement that reads more than this from files can finish, but can no longer wait. */
const maxBytes = 128 * 1024 * 1024;
/** An estimate of the memory that an entry takes besides its output. */
const entryBytes = 200;

/** How to record a call of the operating system. */
export interface SystemCall {
  readonly name: string;
  run(...args: number[]): number;
  /** The memory that the call wrote. */
  output?(args: readonly number[], result: number): readonly Range[];
  /** Repeats a change of the backend's own state, before its output is restored. */
  repeat?(args: readonly number[], result: number): void;
}

interface Entry {
  readonly name: string;
  readonly args: readonly number[];
  readonly result: number;
  readonly output: Image | null;
}

/**
 * The system calls of one request to a backend. C code is deterministic, so from the same memory and with the same
 * results it takes the same path again, without touching a file or the client.
 */
export class Recording {
  readonly memory: Memory;
  #entries: Entry[] = [];
  #position = 0;
  #bytes = 0;
  /** Why a replay is impossible; null if it is possible. */
  whyNotReplayable: string | null = null;

  constructor(memory: Memory) {
    this.memory = memory;
  }

  get isReplaying(): boolean {
    return this.#position < this.#entries.length;
  }

  rewind(): void {
    this.#position = 0;
  }

  /** Runs and records the call, or returns its recorded result during a replay. */
  call(call: SystemCall, args: number[]): number {
    if (this.isReplaying) return this.#replay(call, args);
    const result = call.run(...args);
    if (this.whyNotReplayable !== null) return result;
    const ranges = call.output?.(args, result) ?? [];
    const output = ranges.length > 0 ? new Image().save(this.memory, ranges) : null;
    this.#entries.push({ name: call.name, args, result, output });
    this.#position = this.#entries.length;
    this.#bytes += entryBytes + (output?.byteLength ?? 0);
    if (this.#bytes > maxBytes) this.abandon(`it has read more than ${maxBytes} bytes`);
    return result;
  }

  /** Stops recording, and frees the entries. */
  abandon(whyNotReplayable: string): void {
    this.whyNotReplayable ??= whyNotReplayable;
    this.#entries = [];
  }

  #replay(call: SystemCall, args: readonly number[]): number {
    const entry = this.#entries[this.#position++];
    if (entry?.name !== call.name || entry.args.some((value, index) => value !== args[index])) {
      throw new EngineBroken(`a replay diverged: it calls ${call.name}(${args}), not ${entry?.name}(${entry?.args})`);
    }
    call.repeat?.(args, entry.result);
    entry.output?.load(this.memory);
    return entry.result;
  }
}
