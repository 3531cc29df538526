// The bundles of both workers map `#platform` to this file.

import { sha256 } from '@noble/hashes/sha2.js';
import { bytesToHex } from '@noble/hashes/utils.js';
import stringWidth from 'string-width';
import type { Platform } from '../../../common/platform/platform.ts';
import { deflate, inflate } from './deflate.ts';
import { asset, browserFiles, manifest, takeAsset } from './files.ts';
import { browserHost } from './host.ts';
import { connectToSimulator, startPostgresThread } from './threads.ts';

export const platform: Platform = {
  host: browserHost,
  files: browserFiles,
  isWindows: () => false,
  stringWidth,
  preloadStringWidth: async () => {},
  // The PostgreSQL thread is the only one that the simulator starts.
  startThread: (_file, data, listener) => startPostgresThread(data, listener),
  parentThread: async () => connectToSimulator(),
  // Each worker has its own origin.
  reuseWasm: (compile) => compile(),
  getEnv: () => undefined,
  pgliteVersion: () => manifest.pgliteVersion,
  pgliteWasm: () => takeAsset('pglite/pglite.wasm.gz'),
  pgliteBundle: (name) => asset(`pglite/${name}.tar.gz`),
  sha256: (text) => bytesToHex(sha256(new TextEncoder().encode(text))),
  deflate,
  inflate,
  concatBytes,
};

function concatBytes(chunks: readonly Uint8Array[]): Uint8Array {
  const result = new Uint8Array(chunks.reduce((size, { length }) => size + length, 0));
  let offset = 0;
  for (const chunk of chunks) {
    result.set(chunk, offset);
    offset += chunk.length;
  }
  return result;
}
