// The contract between a site and its service worker.

/**
 * Must be next to the pages, because a service worker's scope is its own directory. Do not rename it: browsers
 * registered earlier releases under this name.
 */
export const serviceWorkerAddress = 'inbox-sim-offline.js';

/** The relative URLs that the service worker handles. It ignores all others. */
export interface OfflineFiles {
  /** The playground directory, whose name differs between releases. */
  readonly release: string;
  /** Immutable assets: each URL contains a content hash. */
  readonly assets: readonly string[];
  readonly pages: readonly string[];
  /** The pages to precache. */
  readonly pagesAhead: readonly string[];
}

export interface OfflineVersion extends OfflineFiles {
  /** A hash of everything else in the service worker. */
  readonly version: string;
  /** Absent under `open`, which makes each page on request. Both tables are keyed by relative URL. */
  readonly published?: {
    /** The hash at the end of each page. */
    readonly revisions: Readonly<Record<string, string | undefined>>;
    /** The size of each binary asset, in bytes. */
    readonly sizes: Readonly<Record<string, number | undefined>>;
  };
}

/** The reply to a page that sent its URL: the worker's `release` once all files are cached, or null if one is missing. */
export type OfflineReply = string | null;

/** Lists the URLs that a page may be stored under. Some hosts drop `index.html` or `.html` from URLs. */
export function listPageAddresses(address: string): string[] {
  const path = address.replace(/[?#].*/, '');
  return [path, `${path}index.html`, `${path}.html`];
}
