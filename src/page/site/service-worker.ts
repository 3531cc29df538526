// Keeps a site working offline. Assets are served from the cache; pages are served from it only if the network fails.

import { type OfflineFiles, serviceWorkerAddress } from '../../output/report/html/offline.js';

/** The site build prepends this constant to the bundle. */
declare const OFFLINE_FILES: OfflineFiles;

// TypeScript cannot load the types of a service worker together with the DOM's.
type Handler<Fields = unknown> = (event: Fields & { waitUntil(work: Promise<unknown>): void }) => void;
declare const self: {
  readonly registration: ServiceWorkerRegistration;
  readonly clients: { claim(): Promise<void> };
  skipWaiting(): Promise<void>;
  setTimeout(callback: (nothing: undefined) => void, milliseconds: number): number;
  oninstall: Handler;
  onactivate: Handler;
  onmessage: Handler<{ data: string; source: { postMessage(release: string): void } }>;
  onfetch: Handler<{ request: Request; respondWith(response: Promise<Response>): void }>;
};

const { release, pagesAhead } = OFFLINE_FILES;
const { scope } = self.registration;
const assets = OFFLINE_FILES.assets.map((path) => scope + path);
const pages = OFFLINE_FILES.pages.map((path) => scope + path);
// All sites of a host share one list of caches.
const cachePrefix = `inbox-sim ${scope} `;
const cacheName = cachePrefix + release;
const downloads = new Map<string, Promise<unknown>>();
let isRetired = false;

/** How long to wait for the server before using a cached page. */
const networkTimeoutMilliseconds = 8000;
/** A host with these statuses is overloaded or restarting. A 500 may have a message that the user must see. */
const busyStatuses = [408, 429, 502, 503, 504];
/** By this time, the open page has usually loaded its files. */
const takeoverRetryMilliseconds = 5000;

self.oninstall = (event) => event.waitUntil(prepareCache().then(takeOver));

self.onactivate = (event) => event.waitUntil(removeEarlierReleases().then(() => self.clients.claim()));

self.onmessage = (event) =>
  event.waitUntil(
    precacheSite(pageAt(event.data)).then((isComplete) => isComplete && event.source.postMessage(release)),
  );

self.onfetch = (event) => {
  const { request } = event;
  if (request.method !== 'GET' || isRetired) return;
  const download = async (address: string, cache: RequestCache) => {
    const response = fetch(request, { cache });
    event.waitUntil(
      store(
        address,
        response.then((fetched) => fetched.clone()),
      ),
    );
    return response;
  };
  if (assets.includes(request.url)) {
    // The HTTP cache merges this request with a download that is already running.
    const cache = downloads.has(request.url) ? 'force-cache' : 'default';
    event.respondWith(readCache(request.url).then((cached) => cached ?? download(request.url, cache)));
  } else if (request.mode === 'navigate') {
    const page = pageAt(request.url);
    if (page) event.respondWith(networkFirst(page, download(page, 'no-cache')));
    event.waitUntil(retireIfSiteIsGone());
  }
};

/** Chromium can leave this worker waiting if the page still loads files through the earlier one, so ask twice. */
function takeOver(): void {
  void self.skipWaiting();
  self.setTimeout(() => void self.skipWaiting(), takeoverRetryMilliseconds);
}

/** Resolves a URL to a known page. Some hosts drop `index.html` or `.html` from URLs. */
function pageAt(address: string): string | undefined {
  const path = address.replace(/[?#].*/, '');
  return [path, `${path}index.html`, `${path}.html`].find((candidate) => pages.includes(candidate));
}

function readCache(address: string): Promise<Response | undefined> {
  return caches.match(address, { cacheName }).catch(() => undefined);
}

async function networkFirst(page: string, networkResponse: Promise<Response>): Promise<Response> {
  const timeout = new Promise<undefined>((resolve) => self.setTimeout(resolve, networkTimeoutMilliseconds));
  const response = await Promise.race([networkResponse.catch(() => undefined), timeout]);
  if (response && !busyStatuses.includes(response.status)) return response;
  return (await readCache(page)) ?? networkResponse.catch(() => Response.error());
}

/**
 * Downloads the missing files one at a time, to leave bandwidth for the page. Returns whether all files are now cached.
 */
async function precacheSite(openPage: string | undefined): Promise<boolean> {
  let isComplete = true;
  for (const address of [...(openPage ? [openPage] : []), ...assets, ...pagesAhead.map((path) => scope + path)]) {
    await downloads.get(address);
    if (await readCache(address)) continue;
    if (isRetired) return false;
    // On a first visit the page has loaded assets before this worker ran, so the HTTP cache has them.
    let isStored = false;
    if (assets.includes(address)) isStored = await store(address, fetch(address, { cache: 'force-cache' }));
    if (!isStored) isStored = await store(address, fetch(address, { cache: 'no-cache' }));
    isComplete &&= isStored;
  }
  return isComplete;
}

/**
 * Caches a download. Returns false if the network or the storage fails, or if the response is not this release's file.
 */
function store(address: string, download: Promise<Response>): Promise<boolean> {
  const result = download
    .then(async (response) => {
      const body = await response.blob();
      // Some hosts return their home page for every unknown URL.
      const isOwnResponse = pages.includes(address) ? await isOwnPage(body) : !body.type.startsWith('text/html');
      if (response.status !== 200 || !isOwnResponse || isRetired) return false;
      const headers = new Headers(response.headers);
      headers.delete('Vary');
      await (await caches.open(cacheName)).put(address, new Response(body, { headers }));
      return true;
    })
    .catch(() => false)
    .finally(() => downloads.delete(address));
  downloads.set(address, result);
  return result;
}

async function isOwnPage(body: Blob): Promise<boolean> {
  const html = await body.text();
  // A lesson page refers to the playground's directory, and the index page refers to its script.
  return [release, ...OFFLINE_FILES.assets].some((path) => html.includes(path));
}

async function earlierCaches(): Promise<string[]> {
  return (await caches.keys()).filter((name) => name.startsWith(cachePrefix) && name !== cacheName);
}

async function removeEarlierReleases(): Promise<void> {
  for (const name of await earlierCaches()) await caches.delete(name);
}

/** Stores a new release before it replaces an earlier one, so that the user always has one offline. */
async function prepareCache(): Promise<void> {
  const cache = await caches.open(cacheName);
  // Delete cached pages even within a release, because another `open` may serve a different scenario at the same URL.
  for (const { url } of await cache.keys()) if (!assets.includes(url)) await cache.delete(url);
  if ((await earlierCaches()).length === 0 || (await precacheSite(undefined))) return;
  // If the network is gone, this fails the installation, and the browser tries again on a later visit.
  await fetch(serviceWorkerAddress, { cache: 'no-cache' });
}

/**
 * Unregisters this worker if its script is gone, for example because another program took over the port. The browser
 * would otherwise keep it.
 */
async function retireIfSiteIsGone(): Promise<void> {
  const response = await fetch(serviceWorkerAddress, { cache: 'no-cache' }).catch(() => null);
  if (!response || response.status >= 500 || busyStatuses.includes(response.status)) return;
  if ((await response.text()).includes('OFFLINE_FILES')) return;
  isRetired = true;
  await caches.delete(cacheName);
  await self.registration.unregister();
}
