// The first script on every site page. Loads either the playground or the plain player.

import { serviceWorkerAddress } from '../../output/report/html/offline.js';

/** The files that lab.js imports statically. The build fills them in. */
declare const FIRST_CHUNKS: readonly string[];

const withoutPlayground = {
  file: {
    en: 'To inject your own faults, use “inbox-sim open” or put this folder on a web server.',
    ru: 'Чтобы устраивать свои сбои, запустите «inbox-sim open» или выложите эту папку на веб-сервер.',
  },
  unsupported: { en: 'This host blocks the playground.', ru: 'Этот хостинг блокирует плейграунд.' },
  download: {
    en: 'The playground did not load. Check your connection, then reload the page.',
    ru: 'Плейграунд не загрузился. Проверьте соединение и обновите страницу.',
  },
};

const { lab: assetFolder = '', style = '', script = '' } = document.currentScript?.dataset ?? {};
const domReady = new Promise((resolve) => addEventListener('DOMContentLoaded', resolve));

// A page opened from `file://` or in a sandboxed frame has no origin, so it can load neither modules nor workers.
if (origin.startsWith('http')) void startPlayground();
else void startPlayer(location.protocol === 'file:' ? 'file' : 'unsupported');

async function startPlayground(): Promise<void> {
  const stylesheet = append('link', { rel: 'stylesheet', href: `${assetFolder}lab.css` });
  for (const name of ['lab.js', ...FIRST_CHUNKS]) append('link', { rel: 'modulepreload', href: assetFolder + name });
  try {
    await Promise.all([waitForLoad(stylesheet), domReady]);
    await waitForLoad(append('script', { type: 'module', src: `${assetFolder}lab.js` }));
  } catch {
    stylesheet.remove();
    return startPlayer('download');
  }
  // Most users of an embedded page only watch, and should not download the whole site for that.
  if (new URLSearchParams(location.search).has('embed')) await waitForSimulatorFetch();
  // Without https, or with storage blocked, there is no service worker, and the page works only online.
  await storeForOffline().catch(() => {});
}

async function startPlayer(reason: keyof typeof withoutPlayground): Promise<void> {
  await Promise.all([waitForLoad(append('link', { rel: 'stylesheet', href: style })), domReady]);
  await waitForLoad(append('script', { src: script }));
  // The embedding site chose the iframe's sandbox, so the user cannot do anything about it.
  if (reason === 'unsupported' && parent !== window) return;
  const note = document.body.appendChild(document.createElement('footer'));
  note.style.cssText = 'padding: 12px 16px; color: var(--soft); font-size: 14px; text-align: center';
  const translate = () =>
    note.replaceChildren(withoutPlayground[reason][document.documentElement.lang === 'ru' ? 'ru' : 'en']);
  new MutationObserver(translate).observe(document.documentElement, { attributeFilter: ['lang'] });
  translate();
}

async function storeForOffline(): Promise<void> {
  const workers = navigator.serviceWorker;
  const newestWorker = (registration?: ServiceWorkerRegistration) =>
    registration?.installing ?? registration?.waiting ?? registration?.active;
  const existing = newestWorker(await workers.getRegistration());
  // Registering would take over this scope from the host website's service worker.
  if (existing && !existing.scriptURL.endsWith(`/${serviceWorkerAddress}`)) return;
  workers.onmessage = ({ data }) => document.documentElement.toggleAttribute('data-stored', data === assetFolder);
  workers.oncontrollerchange = () => workers.controller?.postMessage(location.href);
  (await workers.register(serviceWorkerAddress)).active?.postMessage(location.href);
}

function waitForSimulatorFetch(): Promise<void> {
  return new Promise((resolve) => {
    new PerformanceObserver((list) => {
      if (list.getEntries().some(({ name }) => name.endsWith('/simulator.js'))) resolve();
    }).observe({ type: 'resource', buffered: true });
  });
}

function append<Tag extends 'link' | 'script'>(tag: Tag, properties: Partial<HTMLElementTagNameMap[Tag]>): HTMLElement {
  return document.head.appendChild(Object.assign(document.createElement(tag), properties));
}

function waitForLoad(element: HTMLElement): Promise<unknown> {
  return new Promise((onload, onerror) => Object.assign(element, { onload, onerror }));
}
