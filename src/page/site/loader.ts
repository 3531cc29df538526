// Runs first in a page of a site, and loads the laboratory or the plain player.

import { serviceWorkerAddress } from '../../report/html/offline.js';

/** The files that lab.js imports at once. The build fills them in. */
declare const FIRST_CHUNKS: readonly string[];

const { lab = '', style = '', script = '' } = document.currentScript?.dataset ?? {};
const parsed = new Promise((resolve) => addEventListener('DOMContentLoaded', resolve));

// A page from a disk or in a sandboxed frame has no origin, so it can load neither modules nor workers.
if (origin.startsWith('http')) void startLab();
else void startPlayer();

async function startLab(): Promise<void> {
  const sheet = append('link', { rel: 'stylesheet', href: `${lab}lab.css` });
  for (const name of ['lab.js', ...FIRST_CHUNKS]) append('link', { rel: 'modulepreload', href: lab + name });
  try {
    await Promise.all([loaded(sheet), parsed]);
    await loaded(append('script', { type: 'module', src: `${lab}lab.js` }));
  } catch {
    sheet.remove();
    return startPlayer();
  }
  // Without https, or with storage blocked, there is no service worker, and the page works only online.
  await storeForOffline().catch(() => {});
}

async function startPlayer(): Promise<void> {
  await Promise.all([loaded(append('link', { rel: 'stylesheet', href: style })), parsed]);
  append('script', { src: script });
}

async function storeForOffline(): Promise<void> {
  const workers = navigator.serviceWorker;
  const newestOf = (each?: ServiceWorkerRegistration) => each?.installing ?? each?.waiting ?? each?.active;
  const existing = newestOf(await workers.getRegistration());
  // Registering would take this folder away from the service worker of the surrounding website.
  if (existing && !existing.scriptURL.endsWith(`/${serviceWorkerAddress}`)) return;
  workers.onmessage = ({ data }) => document.documentElement.toggleAttribute('data-stored', data === lab);
  workers.oncontrollerchange = () => workers.controller?.postMessage(location.href);
  (await workers.register(serviceWorkerAddress)).active?.postMessage(location.href);
}

function append<Tag extends 'link' | 'script'>(tag: Tag, properties: Partial<HTMLElementTagNameMap[Tag]>): HTMLElement {
  return document.head.appendChild(Object.assign(document.createElement(tag), properties));
}

function loaded(element: HTMLElement): Promise<unknown> {
  return new Promise((onload, onerror) => Object.assign(element, { onload, onerror }));
}
