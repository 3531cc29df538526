import { assume } from './assumptions.ts';
import { stackBytes } from './c-definitions.ts';
import { Image } from './image.ts';
import type { Memory, Range } from './memory.ts';
import { pgliteBuild } from './pglite-build.ts';

const mebibyte = 1024 * 1024;

/** Reserved addresses. Pages that are never touched take no memory. */
const libraryBytes = 8 * mebibyte;
const sharedBytes = 64 * mebibyte;

/** The layout of a chunk in dlmalloc, Emscripten's allocator. A free chunk keeps its list links in its header. */
const chunkLayout = { sizeOffset: 4, flags: 7, inUse: 2, freeHeaderBytes: 32 };

/** A smaller free chunk is copied, because that is faster than skipping it. */
const skippedChunkBytes = 16 * 1024;
/** The share of extra room in an image, so that a growing heap does not need a new buffer each time. */
const imageSlack = 0.25;

/** The private memory of a backend. */
export class PrivateImage extends Image {
  stackPointer = 0;
  /** The end of the library data at the time of the copy. */
  librariesEnd = 0;
}

/**
 * Divides the memory as in the diagram in README.md. As after `fork()`, all backends use the same addresses, so there
 * is one heap, which grows as usual, and a context switch swaps its contents.
 */
export class AddressSpace {
  readonly memory: Memory;
  readonly shared: Range;
  readonly #globals: Range;
  readonly #stackTop: number;
  #librariesEnd: number;
  /** The data of each library as it was right after loading. */
  readonly #libraries: { readonly start: number; readonly image: Image }[] = [];

  /** Call this before the first `malloc()`. */
  constructor(memory: Memory) {
    this.memory = memory;
    this.#stackTop = memory.addressOf('__heap_base');
    assume(memory.stackPointer === this.#stackTop, 'the heap starts at the top of the stack');
    this.#globals = [pgliteBuild.globalsStart, this.#stackTop - stackBytes];
    this.#librariesEnd = this.#stackTop;
    const sharedStart = this.#stackTop + libraryBytes;
    const heapStart = sharedStart + sharedBytes;
    this.shared = [sharedStart, heapStart];
    memory.write(memory.call('emscripten_get_sbrk_ptr'), heapStart);
  }

  save(image: PrivateImage): void {
    image.stackPointer = this.memory.stackPointer;
    image.librariesEnd = this.#librariesEnd;
    const stackAndLibraries: Range = [image.stackPointer, this.#librariesEnd];
    image.save(this.memory, [this.#globals, stackAndLibraries, ...this.#usedHeap()], imageSlack);
  }

  load(image: PrivateImage): void {
    image.load(this.memory);
    this.memory.stackPointer = image.stackPointer;
    for (const library of this.#libraries) {
      if (library.start >= image.librariesEnd) library.image.load(this.memory);
    }
  }

  /** Reserves room for the C globals of a library. It is loaded once, so they need the same address in all backends. */
  allocateLibraryData(size: number): number {
    const start = this.#librariesEnd;
    const [sharedStart] = this.shared;
    assume(start + size <= sharedStart, `the data of all libraries fits into ${libraryBytes} bytes`);
    this.#librariesEnd += size;
    return start;
  }

  /** Runs `load`, which may load a library, and keeps the library's initial data for the other backends. */
  loadLibrary<Result>(load: () => Result): Result {
    const start = this.#librariesEnd;
    const result = load();
    const end = this.#librariesEnd;
    if (end > start) this.#libraries.push({ start, image: new Image().save(this.memory, [[start, end]]) });
    return result;
  }

  /** The heap without its large free chunks. It never shrinks, so one large statement would slow down every switch. */
  #usedHeap(): Range[] {
    const { view } = this.memory;
    const heapEnd = this.memory.read(this.memory.call('emscripten_get_sbrk_ptr'));
    const ranges: Range[] = [];
    const [, heapStart] = this.shared;
    let start = heapStart;
    let chunkStart = start;
    while (chunkStart < heapEnd) {
      const sizeAndFlags = view.getUint32(chunkStart + chunkLayout.sizeOffset, true);
      const size = sizeAndFlags & ~chunkLayout.flags;
      assume(size > 0, 'the heap is one sequence of dlmalloc chunks');
      if ((sizeAndFlags & chunkLayout.inUse) === 0 && size >= skippedChunkBytes) {
        ranges.push([start, chunkStart + chunkLayout.freeHeaderBytes]);
        start = chunkStart + size;
      }
      chunkStart += size;
    }
    assume(chunkStart === heapEnd, 'the last dlmalloc chunk ends with the heap');
    return [...ranges, [start, heapEnd]];
  }
}
