// The first script on every site page. Loads either the playground or the plain player.

import { isEmbeddedPage } from './embedding.ts';
import { storeForOffline } from './store-offline.ts';

/** The files that lab.js imports statically. The build fills them in. */
declare const FIRST_CHUNKS: readonly string[];

const { lab: assetFolder = '', style = '', script = '' } = document.currentScript?.dataset ?? {};
const domReady = new Promise((resolve) => addEventListener('DOMContentLoaded', resolve));

// A link must not open the rest of the course inside the frame.
if (isEmbeddedPage()) append('base', { target: '_blank' });

// A page opened from `file://` or in a sandboxed frame has no origin, so it can load neither modules nor workers.
if (origin.startsWith('http')) void startPlayground();
else void startPlayer();

async function startPlayground(): Promise<void> {
  const stylesheet = append('link', { rel: 'stylesheet', href: `${assetFolder}lab.css` });
  for (const name of ['lab.js', ...FIRST_CHUNKS]) append('link', { rel: 'modulepreload', href: assetFolder + name });
  try {
    await Promise.all([waitForLoad(stylesheet), domReady]);
    await waitForLoad(append('script', { type: 'module', src: `${assetFolder}lab.js` }));
  } catch {
    stylesheet.remove();
    return startPlayer();
  }
  // Most users of an embedded page only watch, and should not download the whole site for that.
  if (isEmbeddedPage()) await waitForSimulatorFetch();
  await storeForOffline(assetFolder);
}

async function startPlayer(): Promise<void> {
  await Promise.all([waitForLoad(append('link', { rel: 'stylesheet', href: style })), domReady]);
  append('script', { src: script });
}

function waitForSimulatorFetch(): Promise<void> {
  return new Promise((resolve) => {
    new PerformanceObserver((list) => {
      if (list.getEntries().some(({ name }) => name.endsWith('/simulator.js'))) resolve();
    }).observe({ type: 'resource', buffered: true });
  });
}

function append<Tag extends 'base' | 'link' | 'script'>(
  tag: Tag,
  properties: Partial<HTMLElementTagNameMap[Tag]>,
): HTMLElement {
  return document.head.appendChild(Object.assign(document.createElement(tag), properties));
}

function waitForLoad(element: HTMLElement): Promise<unknown> {
  return new Promise((onload, onerror) => Object.assign(element, { onload, onerror }));
}
