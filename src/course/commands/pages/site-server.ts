import { once } from 'node:events';
import { createServer, type IncomingMessage, type OutgoingHttpHeaders, type Server } from 'node:http';
import type { AddressInfo } from 'node:net';
import { extname } from 'node:path';
import { fileErrorText } from '../../../common/messages/common-messages.ts';
import { SetupAborted, UsageError } from '../../../common/model/errors.ts';
import { writeStderr } from '../../../terminal/stderr.ts';
import { bugText } from '../../../terminal/version.ts';
import { courseCommandMessages } from '../../messages/course-command-messages.ts';
import { type Content, indexAddress, type Site } from '../../site/site.ts';

/** The browser cache is per port, so reusing a port avoids downloading everything again. */
const defaultPorts = [24_900, 24_901, 24_902, 0];

const plainText = 'text/plain; charset=utf-8';
const contentTypes: Readonly<Record<string, string>> = {
  '.html': 'text/html; charset=utf-8',
  '.cjs': 'text/javascript; charset=utf-8',
  '.gz': 'application/gzip',
  '.css': 'text/css; charset=utf-8',
  '.js': 'text/javascript; charset=utf-8',
};

/**
 * Protects against DNS rebinding by accepting only loopback host names. Any port is allowed, because a tunnel may
 * change it.
 */
const loopbackHost = /^(?:127\.0\.0\.1|localhost|\[::1\])(?::\d+)?$/i;

interface Reply {
  readonly status: number;
  readonly body: Content;
  readonly headers?: OutgoingHttpHeaders;
}

/**
 * Serves the site on loopback; port 0 picks a free one. A request's path is only a key of `site`, never a file name.
 * @throws UsageError if the port cannot be used.
 */
export async function serveSite(site: Site, port?: number): Promise<{ server: Server; address: string }> {
  const cache = new Map<string, Content | Promise<Content>>();
  const server = createServer(async (request, response) => {
    const { status, body, headers } = await replyTo(request, site, cache);
    response.writeHead(status, {
      Allow: 'GET, HEAD',
      'Cache-Control': 'no-cache',
      'Content-Length': Buffer.byteLength(body),
      'Content-Type': plainText,
      'X-Content-Type-Options': 'nosniff',
      ...headers,
    });
    response.end(body);
  });
  await listen(server, port === undefined ? defaultPorts : [port]);
  return { server, address: `http://127.0.0.1:${(server.address() as AddressInfo).port}/` };
}

async function listen(server: Server, [port = 0, ...fallbackPorts]: readonly number[]): Promise<void> {
  try {
    await once(server.listen(port, '127.0.0.1'), 'listening');
  } catch (error) {
    if (fallbackPorts.length > 0) return listen(server, fallbackPorts);
    throw new UsageError(courseCommandMessages().pages.cannotListen(port, fileErrorText(error)));
  }
}

function responseHeaders(path: string): OutgoingHttpHeaders {
  // The playground's folder name includes a content hash.
  const isPlaygroundAsset = path.startsWith('assets/lab-');
  return {
    'Content-Type': contentTypes[extname(path)] ?? plainText,
    ...(isPlaygroundAsset && { 'Cache-Control': 'max-age=31536000, immutable' }),
  };
}

async function replyTo(
  { headers, method, url = '/' }: IncomingMessage,
  site: Site,
  cache: Map<string, Content | Promise<Content>>,
): Promise<Reply> {
  const texts = courseCommandMessages().pages;
  if (!loopbackHost.test(headers.host ?? '')) return { status: 403, body: texts.wrongHost };
  if (method !== 'GET' && method !== 'HEAD') return { status: 405, body: '' };
  const leadingSlashOrQuery = /^\/|\?.*/g;
  const path = url.replace(leadingSlashOrQuery, '') || indexAddress;
  const makeContent = site.get(path);
  if (!makeContent) return { status: 404, body: texts.noPage };
  try {
    const content = cache.get(path) ?? makeContent();
    cache.set(path, content);
    return { status: 200, body: await content, headers: responseHeaders(path) };
  } catch (error) {
    cache.delete(path);
    const body = error instanceof UsageError || error instanceof SetupAborted ? error.message : bugText(error);
    writeStderr(`inbox-sim: ${body}\n`);
    return { status: 500, body };
  }
}
