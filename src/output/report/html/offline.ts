// What a site and its service worker agree on.

/** Beside the pages, because a service worker serves only its own folder. Browsers know earlier releases by this name. */
export const serviceWorkerAddress = 'inbox-sim-offline.js';

/** The relative addresses of the only files that the service worker handles. */
export interface OfflineFiles {
  /** The folder of the laboratory, whose name differs between releases. */
  readonly release: string;
  /** Each address has a hash, so its content never changes. */
  readonly assets: readonly string[];
  readonly pages: readonly string[];
  /** The pages to store before the reader opens them. */
  readonly pagesAhead: readonly string[];
}
