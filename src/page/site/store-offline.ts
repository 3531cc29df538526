import { type OfflineReply, serviceWorkerAddress } from '../../course/site/offline.ts';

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
  workers.onmessage = ({ data }: MessageEvent<OfflineReply>) => {
    if (data === null) showStatus('failed');
    // The worker of an earlier release answers until the new one takes over.
    else if (data === release) showStatus('ready');
  };
  workers.oncontrollerchange = () => workers.controller?.postMessage(location.href);
  // In Chromium, registering again would revive a worker that has just retired.
  const isControlled = workers.controller?.scriptURL === new URL(serviceWorkerAddress, location.href).href;
  const registration = isControlled ? current : await workers.register(serviceWorkerAddress);
  if (!registration) return;
  showStatus('saving');
  registration.onupdatefound = () => watchInstallation(registration.installing);
  watchInstallation(registration.installing);
  registration.active?.postMessage(location.href);
}

function watchInstallation(worker: ServiceWorker | null): void {
  worker?.addEventListener('statechange', () => worker.state === 'redundant' && showStatus('failed'), { once: true });
}

function showStatus(status: 'saving' | 'ready' | 'failed'): void {
  document.documentElement.dataset.offline = status;
}
