import { assertDefined } from '../../../common/base/assert.ts';
import { offsets } from './c-definitions.ts';
import type { Memory, Range } from './memory.ts';

/** Emscripten's error numbers. */
export const errors = { EEXIST: 20, EINVAL: 28, ENOENT: 44, ENOMEM: 48, ESRCH: 71 } as const;

const flags = { IPC_CREAT: 0o1000, IPC_EXCL: 0o2000 };
const commands = { IPC_RMID: 0, IPC_STAT: 2 };
const pageBytes = 4096;
const cacheLineBytes = 128;

interface Segment {
  /** Null once the segment is removed. A later segment of the same size then reuses it. */
  key: number | null;
  /** Also serves as the segment's id. */
  readonly start: number;
  readonly size: number;
}

/** System V shared memory. The first segment is PostgreSQL's main one; the others are dynamic, as for statistics. */
export class SharedMemory {
  readonly memory: Memory;
  readonly region: Range;
  readonly #segments: Segment[] = [];
  #end: number;

  constructor(memory: Memory, region: Range) {
    this.memory = memory;
    this.region = region;
    const [regionStart] = region;
    this.#end = alignUp(regionStart);
  }

  /** The ranges in use. The unallocated end of the main segment, into which the lock tables grow, is left out. */
  get ranges(): Range[] {
    return this.#segments.flatMap(({ key, start, size }, index): Range[] => {
      const usedBytes = index === 0 ? this.memory.read(this.#freeOffsetAddress(start)) : size;
      return key === null ? [] : [[start, start + alignUp(usedBytes)]];
    });
  }

  /** Takes memory from the end of the main segment, like `ShmemAllocNoError()`. Returns 0 if there is no room. */
  allocate(size: number): number {
    const { memory } = this;
    const { start } = assertDefined(this.#segments[0], 'main segment');
    const freeOffsetAddress = this.#freeOffsetAddress(start);
    const offset = alignUp(memory.read(freeOffsetAddress), cacheLineBytes);
    if (offset + size > memory.read(start + offsets.PGShmemHeader.totalsize)) return 0;
    memory.write(freeOffsetAddress, offset + size);
    return start + offset;
  }

  /** The allocator's state follows the header of the main segment. */
  #freeOffsetAddress(start: number): number {
    return (
      start + this.memory.read(start + offsets.PGShmemHeader.content_offset) + offsets.ShmemAllocatorData.free_offset
    );
  }

  /** Like `shmget()`, but returns an error as a negative number. */
  get(key: number, size: number, options: number): number {
    const existing = this.#segments.find((segment) => segment.key === key);
    if (existing) return options & flags.IPC_EXCL ? -errors.EEXIST : existing.start;
    if ((options & flags.IPC_CREAT) === 0) return -errors.ENOENT;
    const removedSegment = this.#segments.find((segment) => segment.key === null && segment.size === size);
    if (removedSegment) {
      removedSegment.key = key;
      this.memory.bytes.fill(0, removedSegment.start, removedSegment.start + size);
      return removedSegment.start;
    }
    const start = this.#end;
    const [, regionEnd] = this.region;
    if (start + alignUp(size) > regionEnd) return -errors.ENOMEM;
    this.#end += alignUp(size);
    this.#segments.push({ key, start, size });
    return start;
  }

  /** The range that {@link get} may have filled with zeros. */
  rangesCreated(id: number, size: number, options: number): Range[] {
    const isDynamic = id > (this.#segments[0]?.start ?? 0);
    return isDynamic && options & flags.IPC_CREAT ? [[id, id + size]] : [];
  }

  /** Like `shmctl()`. */
  control(id: number, command: number, status: number): number {
    const segment = this.#segments.find(({ start }) => start === id);
    if (!segment) return -errors.EINVAL;
    if (command === commands.IPC_RMID) segment.key = null;
    if (command === commands.IPC_STAT) this.memory.write(status + offsets.shmid_ds.shm_segsz, segment.size);
    return 0;
  }
}

function alignUp(size: number, alignment = pageBytes): number {
  return Math.ceil(size / alignment) * alignment;
}
