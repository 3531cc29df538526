import { listPageAddresses, type OfflineReply, serviceWorkerAddress } from '../../course/site/offline.ts';

/** How long to wait for the host to say whether it has a new version. */
const updateTimeoutMilliseconds = 8000;

/** Asks the service worker to store the site, and shows its progress in the `data-offline` attribute of the page. */
export async function storeForOffline(release: string): Promise<void> {
  try {
    await startWorker(release);
  } catch {
    // Without https, or with storage blocked, there is no service worker, and the site works only online.
  }
}

async function startWorker(release: string): Promise<void> {
  const workers = navigator.serviceWorker;
  const current = await workers.getRegistration();
  const existing = current?.installing ?? current?.waiting ?? current?.active;
  // Registering would take over this scope from the host website's service worker.
  if (existing && !existing.scriptURL.endsWith(`/${serviceWorkerAddress}`)) return;
  // In Chromium, registering again would revive a worker that has just retired.
  const isControlled = workers.controller?.scriptURL === new URL(serviceWorkerAddress, location.href).href;
  const registration = isControlled ? current : await workers.register(serviceWorkerAddress);
  if (registration) await followWorkers(registration, release);
}

/** An earlier worker answers until the new one takes over, but it has stored only the earlier version. */
async function followWorkers(registration: ServiceWorkerRegistration, release: string): Promise<void> {
  const workers = navigator.serviceWorker;
  let isUpdatePending = false;
  let hasNewWorker = false;
  const watchUpdate = () => {
    if (!registration.installing && !registration.waiting) return;
    isUpdatePending = true;
    showStatus('saving');
    watchInstallation(registration.installing);
  };
  workers.onmessage = async ({ data }: MessageEvent<OfflineReply>) => {
    // During an upload, or behind a CDN, the host may send a new page together with the earlier worker.
    const isStored = hasNewWorker ? data !== null : data === release && (await isThisPageStored());
    if (!isUpdatePending) showStatus(isStored ? 'ready' : 'failed');
  };
  workers.oncontrollerchange = () => {
    isUpdatePending = false;
    hasNewWorker = true;
    workers.controller?.postMessage(location.href);
  };
  showStatus('saving');
  registration.onupdatefound = watchUpdate;
  watchUpdate();
  if (isUpdatePending) return;
  // This page may be unchanged in a new version, so only the worker's script reveals one. Offline, the check fails.
  const timeout = new Promise((resolve) => window.setTimeout(resolve, updateTimeoutMilliseconds));
  await Promise.race([registration.update().catch(() => {}), timeout]);
  watchUpdate();
  if (!isUpdatePending) registration.active?.postMessage(location.href);
}

/** A page of `open` has no revision. */
async function isThisPageStored(): Promise<boolean> {
  const revision = document.querySelector<HTMLElement>('template[data-revision]')?.dataset.revision;
  if (!revision) return true;
  for (const address of listPageAddresses(location.href)) {
    const stored = await caches.match(address).catch(() => undefined);
    if ((await stored?.text())?.includes(revision)) return true;
  }
  return false;
}

function watchInstallation(worker: ServiceWorker | null): void {
  worker?.addEventListener('statechange', () => worker.state === 'redundant' && showStatus('failed'), { once: true });
}

function showStatus(status: 'saving' | 'ready' | 'failed'): void {
  document.documentElement.dataset.offline = status;
}
