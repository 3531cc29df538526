// Describes a site's files to its service worker, which uses that to reject an outdated or half-uploaded file.

import { platform } from '#platform';
import { readBundle } from '../../simulator/report/html/page.ts';
import type { OfflineFiles, OfflineVersion } from './offline.ts';

export type Content = string | Uint8Array;
type MakeContent = () => Content | Promise<Content>;

/** Hosts may minify or re-encode text, so its size proves nothing. */
const textFile = /\.(?:js|css|json|txt)$/;

function shortHash(text: string): string {
  return platform.sha256(text).slice(0, 16);
}

export function renderServiceWorker(files: OfflineFiles, published?: OfflineVersion['published']): string {
  const code = readBundle('lab/service-worker.js');
  const version = shortHash(JSON.stringify([files, published, code]));
  const offline: OfflineVersion = { ...files, version, ...(published && { published }) };
  return `const OFFLINE_FILES = ${JSON.stringify(offline)};\n${code}`;
}

/**
 * Makes each page of `site` end with its revision. Returns a function that renders the service worker, whose bytes
 * then change with any page. Call it last, or it makes the files a second time.
 */
export function trackRevisions(site: Map<string, MakeContent>, files: OfflineFiles): () => Promise<string> {
  const revisions = new Map<string, string>();
  const sizes = new Map<string, number>();
  const binaries = files.assets.filter((path) => !textFile.test(path));
  for (const [path, makeContent] of site) {
    if (files.pages.includes(path))
      site.set(path, async () => {
        const html = String(await makeContent());
        const revision = shortHash(html);
        revisions.set(path, revision);
        // Hosts add scripts to pages and strip comments, so neither a checksum nor a comment would work.
        return html.replace(/<\/body>\s*<\/html>\s*$/, `<template data-revision="${revision}"></template>\n$&`);
      });
    else if (binaries.includes(path))
      site.set(path, async () => {
        const content = await makeContent();
        sizes.set(path, content.length);
        return content;
      });
  }
  const collect = async <Value>(paths: readonly string[], values: ReadonlyMap<string, Value>) => {
    for (const path of paths) if (!values.has(path)) await site.get(path)?.();
    return Object.fromEntries(paths.map((path) => [path, values.get(path)]));
  };
  return async () =>
    renderServiceWorker(files, {
      revisions: await collect(files.pages, revisions),
      sizes: await collect(binaries, sizes),
    });
}
