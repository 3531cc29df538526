// Temporary files and servers that are removed after each test.

import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { mkdtempSync, rmSync } from 'node:fs';
import { readFile } from 'node:fs/promises';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { tmpdir } from 'node:os';
import { extname, join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { expect, onTestFinished } from 'vitest';
import { playgroundAssets } from '../../../src/course/commands/pages/playground-assets.ts';
import { serveSite } from '../../../src/course/commands/pages/site-server.ts';
import { currentCourseSite } from '../../../src/course/site/course-site.ts';
import type { Site } from '../../../src/course/site/site.ts';
import type { TraceDocument } from '../../../src/simulator/json-trace/document.ts';
import { startEngine } from '../../../src/terminal/engine.ts';
import { bin } from '../../support/built.ts';
import { cli, ended } from '../../support/cli.ts';

export function tempFolder(): string {
  const folder = mkdtempSync(join(tmpdir(), 'inbox-sim-pages-'));
  onTestFinished(() => rmSync(folder, { recursive: true, force: true }));
  return folder;
}

/** Runs `inbox-sim run ... --format html`, and returns the file's address. */
export async function writePage(args: readonly string[], folder = tempFolder()): Promise<string> {
  const file = join(folder, 'lesson.html');
  const { code, err } = await cli(['run', ...args, '--format', 'html', '--out', file]);
  expect(code, err).toBe(0);
  return pathToFileURL(file).href;
}

export async function traceOf(args: readonly string[]): Promise<TraceDocument> {
  return JSON.parse((await cli(['run', ...args, '--format', 'json'])).out);
}

let course: Site | undefined;

/** The files that `open` serves. Each is made once for all tests. */
export function courseFiles(): Site {
  course ??= new Map(
    [
      ...currentCourseSite(startEngine({}), {
        lang: 'en',
        detectsLanguage: true,
        assets: playgroundAssets(),
        storesAllLessons: false,
      }),
    ].map(([path, make]) => {
      let content: ReturnType<typeof make> | undefined;
      return [path, () => (content ??= make())];
    }),
  );
  return course;
}

/** Serves the playground for a lesson or a YAML file, as `open` does, and returns the page's address. */
export async function servePlayground(target: string): Promise<string> {
  if (target.endsWith('.yaml')) return (await startOpen([target, '--port', '0'])).address;
  const { server, address } = await serveSite(courseFiles(), 0);
  onTestFinished(() => server.close().closeAllConnections());
  return `${address}${target}.html`;
}

/** Runs `inbox-sim open` in a new process. */
export async function startOpen(args: readonly string[]): Promise<{ address: string; stop(): Promise<void> }> {
  const child = spawn(process.execPath, [bin, 'open', '--no-open', ...args]);
  const result = ended(child);
  const stop = async () => {
    child.kill();
    await result;
  };
  onTestFinished(stop);
  const printed = await Promise.race([once(child.stdout, 'data'), result]);
  if (!Array.isArray(printed)) throw new Error(printed.err);
  return { address: String(printed[0]).trim(), stop };
}

const types: Readonly<Record<string, string>> = {
  '.html': 'text/html',
  '.css': 'text/css',
  '.js': 'text/javascript',
  '.wasm': 'application/wasm',
};

/** Serves a folder under a sub-path, as a static host does, and returns its address. */
export async function serve(folder: string): Promise<string> {
  return (await startHost(folder)).address;
}

/** The host compresses nothing and sends no caching headers. It logs the paths, and can drop every connection. */
export async function startHost(folder: string) {
  const host = {
    address: '',
    isDown: false,
    isSilent: false,
    errorStatus: 0,
    missingStatus: 404,
    /** An error status for single files. 0 drops the connection. */
    failures: new Map<string, number>(),
    requests: [] as string[],
  };
  const base = '/school/course/';
  const server = createServer(async (request, response) => {
    const path = new URL(request.url ?? '', 'http://127.0.0.1').pathname.replace(/\/$/, '/index.html');
    if (host.isDown) return void response.destroy();
    if (host.isSilent) return;
    if (host.errorStatus) return void response.writeHead(host.errorStatus).end('Try later');
    host.requests.push(path.slice(base.length));
    const failure = host.failures.get(path.slice(base.length));
    if (failure !== undefined) return void (failure ? response.writeHead(failure).end('No') : response.destroy());
    const body = path.startsWith(base) && (await readFile(join(folder, path.slice(base.length))).catch(() => null));
    if (body) response.writeHead(200, { 'content-type': types[extname(path)] ?? 'application/octet-stream' }).end(body);
    else response.writeHead(host.missingStatus).end();
  });
  await new Promise<void>((resolve) => server.listen(0, '127.0.0.1', resolve));
  onTestFinished(() => server.close().closeAllConnections());
  host.address = `http://127.0.0.1:${(server.address() as AddressInfo).port}${base}`;
  return host;
}
