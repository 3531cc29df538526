// Keeps a site working offline. Assets are served from the cache; pages are served from it only if the network fails.

import {
  listPageAddresses,
  type OfflineReply,
  type OfflineVersion,
  serviceWorkerAddress,
} from '../../course/site/offline.ts';

/** The site build prepends this constant to the bundle. */
declare const OFFLINE_FILES: OfflineVersion;

// TypeScript cannot load the types of a service worker together with the DOM's.
type Handler<Fields = unknown> = (event: Fields & { waitUntil(work: Promise<unknown>): void }) => void;
declare const self: {
  readonly registration: ServiceWorkerRegistration;
  readonly clients: { claim(): Promise<void> };
  skipWaiting(): Promise<void>;
  setTimeout(callback: (nothing: undefined) => void, milliseconds: number): number;
  oninstall: Handler;
  onactivate: Handler;
  onmessage: Handler<{ data: string; source: { postMessage(reply: OfflineReply): void } }>;
  onfetch: Handler<{ request: Request; respondWith(response: Promise<Response>): void }>;
};

const { release, version, published } = OFFLINE_FILES;
const { scope } = self.registration;
const assets = OFFLINE_FILES.assets.map((path) => scope + path);
const pages = OFFLINE_FILES.pages.map((path) => scope + path);
const requiredFiles = [...assets, ...OFFLINE_FILES.pagesAhead.map((path) => scope + path)];
// All sites of a host share one list of caches.
const cachePrefix = `inbox-sim ${scope} `;
const cacheName = `${cachePrefix}${release} ${version}`;
/** A cache with this entry belongs to an unfinished update, and no worker serves from it. */
const unfinishedMark = `${scope}inbox-sim-unfinished`;
const downloads = new Map<string, Promise<unknown>>();
let isRetired = false;

/** How long to wait for the server before using a cached page. */
const networkTimeoutMilliseconds = 8000;
/** A host with these statuses is overloaded or restarting. A 500 may have a message that the user must see. */
const busyStatuses = [408, 429, 502, 503, 504];
/** By this time, the open page has usually loaded its files. */
const takeoverRetryMilliseconds = 5000;

self.oninstall = (event) => event.waitUntil(prepareCache().then(takeOver));

self.onactivate = (event) => event.waitUntil(removeOtherVersions().then(() => self.clients.claim()));

self.onmessage = (event) =>
  event.waitUntil(
    precacheSite(pageAt(event.data)).then((isComplete) => event.source.postMessage(isComplete ? release : null)),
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
    event.waitUntil(updateOrRetire().catch(() => {}));
  }
};

/** Chromium can leave this worker waiting if the page still loads files through the earlier one, so ask twice. */
function takeOver(): void {
  void self.skipWaiting();
  self.setTimeout(() => void self.skipWaiting(), takeoverRetryMilliseconds);
}

/** Resolves a URL to a known page. */
function pageAt(address: string): string | undefined {
  return listPageAddresses(address).find((candidate) => pages.includes(candidate));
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
  for (const address of [...(openPage ? [openPage] : []), ...requiredFiles]) {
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
 * Caches a download. Returns false if the network or the storage fails, or if the response is not this version's file.
 */
function store(address: string, download: Promise<Response>): Promise<boolean> {
  const result = download
    .then(async (response) => {
      const body = await response.blob();
      if (response.status !== 200 || !(await isOwnFile(address, body)) || isRetired) return false;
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

async function isOwnFile(address: string, body: Blob): Promise<boolean> {
  const path = address.slice(scope.length);
  // Some hosts return their home page for every unknown URL, and some decompress a file, which makes it larger.
  if (assets.includes(address)) return !body.type.startsWith('text/html') && body.size >= (published?.sizes[path] ?? 0);
  const html = await body.text();
  const revision = published?.revisions[path];
  // A lesson page refers to the playground's directory, and the index page refers to its script.
  return (revision ? [revision] : [release, ...OFFLINE_FILES.assets]).some((text) => html.includes(text));
}

async function otherCaches(): Promise<string[]> {
  return (await caches.keys()).filter((name) => name.startsWith(cachePrefix) && name !== cacheName);
}

async function removeOtherVersions(): Promise<void> {
  for (const name of await otherCaches()) await caches.delete(name);
}

/**
 * Stores this version beside the earlier one. If a file is missing, the installation fails: the earlier worker stays,
 * and the next visit continues the download.
 */
async function prepareCache(): Promise<void> {
  const isNew = !(await caches.has(cacheName));
  const cache = await caches.open(cacheName);
  if (self.registration.active) {
    if (isNew) await cache.put(unfinishedMark, new Response());
    await copyUnchangedFiles();
    await precacheSite(undefined);
    for (const address of requiredFiles) if (!(await readCache(address))) throw new Error(`Cannot store ${address}`);
  }
  await cache.delete(unfinishedMark);
}

async function copyUnchangedFiles(): Promise<void> {
  for (const name of await otherCaches()) {
    // A page without a revision may be outdated, because another `open` may serve a different scenario at its URL.
    for (const address of published ? requiredFiles : assets) {
      const earlier = await caches.match(address, { cacheName: name });
      if (earlier && !(await readCache(address))) await store(address, Promise.resolve(earlier));
    }
    if (await caches.match(unfinishedMark, { cacheName: name })) await caches.delete(name);
  }
}

/**
 * Installs a new version, or unregisters this worker if its script is gone, for example because another program took
 * over the port. The browser would otherwise keep it. Rejects if the host does not answer.
 */
async function updateOrRetire(): Promise<void> {
  const { status, text } = await askHost(serviceWorkerAddress);
  if (text.includes('OFFLINE_FILES')) {
    if (!text.includes(version)) await self.registration.update();
    return;
  }
  if (status >= 500 || busyStatuses.includes(status)) return;
  if (published && !(await isScriptRemoved(status))) return;
  isRetired = true;
  await removeOtherVersions();
  await caches.delete(cacheName);
  await self.registration.unregister();
}

/** Tells a removed script from a host that refuses requests, asks for a login, or is empty during an upload. */
async function isScriptRemoved(status: number): Promise<boolean> {
  const index = await askHost('index.html');
  if (index.status !== 200) return false;
  if (status === 404 || status === 410) return true;
  if (!index.text.includes('data-revision')) return false;
  // For a missing file, some hosts send 403 or their home page.
  const missing = await askHost(`missing-${serviceWorkerAddress}`);
  const script = await askHost(serviceWorkerAddress);
  return missing.status === status && script.status === status && !script.text.includes('OFFLINE_FILES');
}

async function askHost(path: string): Promise<{ status: number; text: string }> {
  const response = await fetch(path, { cache: 'no-cache', signal: AbortSignal.timeout(networkTimeoutMilliseconds) });
  return { status: response.status, text: await response.text() };
}
