// These flags apply to the whole process, so only a process of our own may set them.

import { setV8FlagsInThreads } from './platform.ts';

/**
 * How long a WebAssembly function runs as baseline code before V8 optimizes it (in V8's own unit; the default is 13
 * million). A short run ends before optimization pays off, and on two cores the compiler slows down the first
 * statements. A long run reaches the budget anyway.
 */
const wasmTieringBudget = 50_000_000;

/** The newest Node known to accept the flags. V8 prints an error to stderr for an unknown flag. */
const newestSupportedNode = 26;
const acceptsFlags = Number.parseInt(process.versions.node, 10) <= newestSupportedNode;

/** Speeds up the start of PGlite. Call it before the database thread starts. */
export function postponeOptimization(): void {
  if (acceptsFlags) setV8FlagsInThreads(`--wasm-tiering-budget=${wasmTieringBudget}`);
}

/** V8 optimizes JavaScript in background threads, which costs nothing only while a core is idle. Inlining is much of that work. */
export async function reduceOptimization(): Promise<void> {
  if (acceptsFlags) (await import('node:v8')).setFlagsFromString('--no-turbo-inlining');
}
