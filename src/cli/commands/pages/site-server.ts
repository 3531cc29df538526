import { once } from 'node:events';
import { createServer, type IncomingMessage, type Server } from 'node:http';
import type { AddressInfo } from 'node:net';
import { extname } from 'node:path';
import { NothingPlayed, UsageError } from '../../../app/errors.js';
import { fileErrorText, words } from '../../../app/words.js';
import { indexAddress, type Site } from '../../../report/html/site.js';
import { writeStderr } from '../../stderr.js';
import { bugText } from '../../version.js';

const contentTypes: Readonly<Record<string, string>> = {
  '.html': 'text/html',
  '.css': 'text/css',
  '.js': 'text/javascript',
};

/** Another name means that a foreign site has pointed its DNS here. Any port will do, because a tunnel may change it. */
const loopbackHost = /^(?:127\.0\.0\.1|localhost|\[::1\])(?::\d+)?$/i;

interface Reply {
  readonly status: number;
  readonly body: string;
  readonly type?: string | undefined;
}

/**
 * Serves the site on loopback; port 0 picks a free one. A request's path is only a key of `site`, never a file name.
 * @throws UsageError if the port cannot be used.
 */
export async function serveSite(site: Site, port: number): Promise<{ server: Server; address: string }> {
  const cache = new Map<string, string | Promise<string>>();
  const server = createServer(async (request, response) => {
    const { status, body, type = 'text/plain' } = await replyTo(request, site, cache);
    response.writeHead(status, {
      Allow: 'GET, HEAD',
      'Cache-Control': 'no-cache',
      'Content-Length': Buffer.byteLength(body),
      'Content-Type': `${type}; charset=utf-8`,
      'X-Content-Type-Options': 'nosniff',
    });
    response.end(body);
  });
  try {
    await once(server.listen(port, '127.0.0.1'), 'listening');
  } catch (error) {
    const { cannotListen, portInUse } = words().pages;
    const isInUse = (error as NodeJS.ErrnoException).code === 'EADDRINUSE';
    throw new UsageError(cannotListen(port, isInUse ? portInUse : fileErrorText(error)));
  }
  return { server, address: `http://127.0.0.1:${(server.address() as AddressInfo).port}/` };
}

async function replyTo(
  { headers, method, url = '/' }: IncomingMessage,
  site: Site,
  cache: Map<string, string | Promise<string>>,
): Promise<Reply> {
  const texts = words().pages;
  if (!loopbackHost.test(headers.host ?? '')) return { status: 403, body: texts.wrongHost };
  if (method !== 'GET' && method !== 'HEAD') return { status: 405, body: '' };
  const path = url.replace(/^\/|\?.*/g, '') || indexAddress;
  const makeContent = site.get(path);
  if (!makeContent) return { status: 404, body: texts.noPage };
  try {
    const content = cache.get(path) ?? makeContent();
    cache.set(path, content);
    return { status: 200, body: await content, type: contentTypes[extname(path)] };
  } catch (error) {
    cache.delete(path);
    const body = error instanceof UsageError || error instanceof NothingPlayed ? error.message : bugText(error);
    writeStderr(`inbox-sim: ${body}\n`);
    return { status: 500, body };
  }
}
