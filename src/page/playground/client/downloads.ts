import { Countdown } from '../worker/countdown.ts';
import { type Bytes, type Manifest, postgresAssets, SimulatorStopped, toEndReason } from '../worker/messages.ts';

/** Downloads time out if none of them receives data for this long. */
const idleTimeoutSeconds = 30;

/** Fetches and decompresses the workers' files, and caches them so that a new worker can start offline. */
export class Downloads {
  readonly folder: URL;
  readonly onProgress: () => void;
  /** Stored as blobs, which a browser may keep outside the tab's memory. */
  readonly #files = new Map<string, Promise<Blob>>();
  readonly #received = new Map<string, number>();
  readonly #running = new Set<AbortController>();
  readonly #idleTimer = new Countdown(idleTimeoutSeconds, () => {
    for (const controller of this.#running) controller.abort();
  });
  #sizes: Manifest['sizes'] = {};

  constructor(folder: URL, onProgress: () => void) {
    this.folder = folder;
    this.onProgress = onProgress;
  }

  /** The PostgreSQL download progress. */
  get percent(): number {
    const sum = (sizeOf: (name: string) => number | undefined) =>
      postgresAssets.reduce((total, name) => total + (sizeOf(name) ?? 0), 0);
    const expected = sum((name) => this.#sizes[name]);
    const received = sum((name) => this.#received.get(name));
    return expected === 0 ? 0 : Math.min(100, Math.floor((100 * received) / expected));
  }

  async manifest(): Promise<Manifest> {
    const manifest: Manifest = JSON.parse(new TextDecoder().decode(await this.read('files.json.gz')));
    this.#sizes = manifest.sizes;
    return manifest;
  }

  /**
   * Reads a file that a worker requested. Only names in the manifest are allowed, so a worker cannot make the page
   * fetch other URLs.
   * @throws SimulatorStopped
   */
  async readForWorker(name: string): Promise<Bytes> {
    if (!Object.hasOwn(this.#sizes, name)) throw new SimulatorStopped('download');
    return this.read(name);
  }

  /**
   * Reads a file, downloading it on first use.
   * @throws SimulatorStopped
   */
  async read(name: string): Promise<Bytes> {
    const file = this.#files.get(name) ?? this.#fetch(name);
    this.#files.set(name, file);
    try {
      return new Uint8Array(await (await file).arrayBuffer());
    } catch (error) {
      this.#files.delete(name);
      this.#received.delete(name);
      throw new SimulatorStopped(toEndReason(error) === 'memory' ? 'memory' : 'download');
    }
  }

  async #fetch(name: string): Promise<Blob> {
    const controller = new AbortController();
    this.#running.add(controller);
    this.#idleTimer.restart();
    try {
      const { ok, body, headers } = await fetch(new URL(name, this.folder), { signal: controller.signal });
      // Some hosts and captive portals return an HTML page for every URL.
      if (!ok || !body || headers.get('Content-Type')?.startsWith('text/html')) throw new SimulatorStopped('download');
      const reader = (await gunzipIfNeeded(body)).getReader();
      const chunks: Bytes[] = [];
      for (let next = await reader.read(); !next.done; next = await reader.read()) {
        chunks.push(next.value);
        this.#received.set(name, (this.#received.get(name) ?? 0) + next.value.length);
        this.#idleTimer.restart();
        this.onProgress();
      }
      return new Blob(chunks);
    } finally {
      this.#running.delete(controller);
      if (this.#running.size === 0) this.#idleTimer.stop();
    }
  }
}

/**
 * Decompresses the body if it is gzipped. The file name is not reliable: if a host serves `.gz` with a
 * Content-Encoding, the browser has already decompressed it.
 */
async function gunzipIfNeeded(body: ReadableStream<Bytes>): Promise<ReadableStream<Bytes>> {
  const [start, whole] = body.tee();
  const reader = start.getReader();
  const { value } = await reader.read();
  reader.cancel().catch(() => {});
  if (!value) throw new SimulatorStopped('download');
  const isGzip = value[0] === 0x1f;
  return isGzip ? whole.pipeThrough(new DecompressionStream('gzip')) : whole;
}
