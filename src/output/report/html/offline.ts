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
