// Workers run untrusted scenarios, so they start from a `data:` URL. Such a worker has an opaque origin, which blocks
// access to the site's storage and caches. It also inherits the page's Content-Security-Policy, which blocks other
// hosts. A worker loaded from the site's URL would need response headers for this, and a static host sets none.

import { type Bytes, type EndReason, toEndReason } from './messages.ts';

interface WorkerScope {
  readonly startData: unknown;
  runScript(...parts: (string | Bytes)[]): void;
  postMessage(message: unknown): void;
  onmessage: ((event: MessageEvent) => void) | null;
}

/** The global object inside a worker of {@link startSandboxed}. */
export const scope = self as unknown as WorkerScope;

const loader = `
const load = importScripts.bind(self);
self.runScript = (...parts) => {
  const url = URL.createObjectURL(new Blob(parts, { type: 'text/javascript' }));
  load(url);
  URL.revokeObjectURL(url);
};
onunhandledrejection = (event) => {
  event.preventDefault();
  reportError(event.reason);
};
onmessage = ({ data }) => {
  self.startData = data.startData;
  try { runScript(''); } catch { throw new Error('The Content-Security-Policy forbids blob: scripts'); }
  runScript(data.script);
};`;

/** Runs `script` in a new worker. The script must set `scope.onmessage` before it waits for any event. */
export function startSandboxed(script: Bytes, startData: unknown, onFailure: (reason: EndReason) => void): Worker {
  const worker = new Worker(`data:text/javascript,${encodeURIComponent(loader)}`);
  worker.onerror = (event) => {
    event.preventDefault();
    // The event has no message if the browser refused to start the worker.
    onFailure(event.message ? toEndReason(event.message) : 'unsupported');
  };
  worker.onmessageerror = () => onFailure('memory');
  worker.postMessage({ script, startData });
  return worker;
}

/**
 * Removes the network APIs, because the Content-Security-Policy still allows requests to the site itself. A worker
 * needs none: the page supplies every file.
 */
export function removeNetwork(): void {
  const names = ['fetch', 'XMLHttpRequest', 'WebSocket', 'WebSocketStream', 'WebTransport', 'EventSource'];
  for (let owner: object | null = self; owner; owner = Object.getPrototypeOf(owner)) {
    for (const name of [...names, 'importScripts']) Reflect.deleteProperty(owner, name);
  }
}
