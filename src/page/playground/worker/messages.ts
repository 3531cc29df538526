// The messages exchanged between the page and the simulator worker.

import type { Language } from '../../../common/model/text.ts';

export type Bytes = Uint8Array<ArrayBuffer>;

/** Decompressed files, keyed by their names in the assets directory. */
export type Assets = Map<string, Bytes>;

/** The content of `files.json.gz`. */
export interface Manifest {
  readonly pgliteVersion: string;
  /** The size of each asset. For PostgreSQL's three large files, this is the decompressed size. */
  readonly sizes: Readonly<Record<string, number>>;
  /** The text files of this package, by path. */
  readonly files: Readonly<Record<string, string>>;
}

/** What PostgreSQL needs to start. Other extensions are downloaded when a scenario creates them. */
export const postgresAssets: readonly string[] = [
  'pglite/pglite.wasm.gz',
  'pglite/pglite.data.gz',
  'data.tar.gz',
  'pglite/index.cjs',
  'postgres.js',
];

/** Why the simulator or its PostgreSQL is not running. */
export type EndReason =
  'stopped' | 'download' | 'memory' | 'memory-limit' | 'time-limit' | 'unsupported' | 'file' | 'stuck' | 'crashed';

/** `scenario` means an error in the scenario or in the call's arguments. */
export type FailureKind = EndReason | 'scenario' | 'cancelled' | 'bug';

/** Carries a stop reason to the code that can localize it. */
export class SimulatorStopped extends Error {
  readonly reason: EndReason;

  constructor(reason: EndReason) {
    super(reason);
    this.reason = reason;
  }
}

export function toEndReason(error: unknown): EndReason {
  if (error instanceof SimulatorStopped) return error.reason;
  // The page shows only the reason, but a bug report needs the error.
  self.console.warn(error);
  // Browsers have no common error classes for these.
  if (/Content.Security.Policy|\bCSP\b/i.test(String(error))) return 'unsupported';
  return /out of memory|allocation failed|(?:not|failed to) allocate/i.test(String(error)) ? 'memory' : 'crashed';
}

export interface Call {
  readonly kind: 'call';
  readonly id: number;
  readonly name: string;
  readonly args: unknown;
  readonly lang: Language;
}

export type ToSimulator =
  | Call
  | { readonly kind: 'abort'; readonly id: number }
  | { readonly kind: 'downloaded'; readonly id: number; readonly assets: Assets | EndReason }
  | { readonly kind: 'start' | 'ping' };

export type PostgresState = 'loading' | 'ready' | EndReason;

export type FromSimulator =
  | { readonly kind: 'result' | 'progress'; readonly id: number; readonly value: unknown }
  | { readonly kind: 'failed'; readonly id: number; readonly failure: FailureKind; readonly detail: string }
  | { readonly kind: 'download'; readonly id: number; readonly names: readonly string[] }
  | { readonly kind: 'postgres'; readonly state: PostgresState }
  | { readonly kind: 'pong' };
