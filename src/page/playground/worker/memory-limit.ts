// A browser kills a tab that takes too much memory, so PostgreSQL's worker checks before it allocates.
// Its memory has two parts: the WebAssembly heap, and Emscripten's in-memory files with tables and temporary data.

import { endThisThread } from './threads.ts';

const limitBytes = 512 * 1024 * 1024;
const pageBytes = 65_536;

interface FileNode {
  readonly contents?: Uint8Array | Readonly<Record<string, FileNode>> | null;
}

type Resize = (file: FileNode, bytes: number) => void;

export interface EmscriptenFiles {
  readonly root: FileNode & {
    readonly mount: { readonly type: Record<'expandFileStorage' | 'resizeFileStorage', Resize> };
  };
}

let heapBytes = 0;
/** An upper bound: deleted files are subtracted only when the limit seems reached. */
let fileBytes = 0;
let root: FileNode = {};

function allocate<T>(bytes: number, action: () => T): T {
  const fits = () => heapBytes + fileBytes + bytes <= limitBytes;
  if (!fits()) fileBytes = sizeOf(root);
  if (!fits()) endThisThread('memory-limit');
  try {
    return action();
  } catch {
    return endThisThread('memory');
  }
}

function sizeOf({ contents }: FileNode): number {
  if (ArrayBuffer.isView(contents)) return contents.byteLength;
  return Object.values(contents ?? {}).reduce((sum, child) => sum + sizeOf(child), 0);
}

export function limitHeap(): void {
  WebAssembly.Memory = class extends WebAssembly.Memory {
    override grow(pages: number): number {
      const previousPages = allocate(pages * pageBytes, () => super.grow(pages));
      heapBytes = this.buffer.byteLength;
      return previousPages;
    }
  };
  WebAssembly.Memory = new Proxy(WebAssembly.Memory, {
    construct: (Memory, [descriptor]) => {
      heapBytes = descriptor.initial * pageBytes;
      return allocate(0, () => new Memory(descriptor));
    },
  });
}

export function limitFiles(files: EmscriptenFiles): void {
  root = files.root;
  fileBytes = sizeOf(root);
  const memoryFiles = files.root.mount.type;
  for (const name of ['expandFileStorage', 'resizeFileStorage'] as const) {
    const resize = memoryFiles[name];
    memoryFiles[name] = (file, bytes) => {
      const previousBytes = sizeOf(file);
      allocate(bytes - previousBytes, () => resize(file, bytes));
      fileBytes += sizeOf(file) - previousBytes;
    };
  }
}
