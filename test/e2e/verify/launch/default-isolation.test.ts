// What a user gets without any setting. The outside addresses are reserved for documentation.

import { once } from 'node:events';
import { existsSync, writeFileSync } from 'node:fs';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { join } from 'node:path';
import { beforeEach, describe, expect, onTestFinished, test } from 'vitest';
import { listenOnLoopback } from '../../../../src/servers/wire/own-listeners.ts';
import { openServiceLauncher } from '../../../../src/verify/launch/service-launcher.ts';
import { inFolder, plain, program } from '../../../support/cli.ts';
import { skipWithoutNamespaces } from '../../../support/namespaces.ts';
import { addresses, eventually, ports, processOf, serviceWith } from '../../../support/verify/launch.ts';
import { writeFiles } from '../../../support/write-files.ts';
import { timeout } from '../own-server.ts';

const node = `"${process.execPath}"`;

/** Calls the stub for each request. Before that it calls the URL in its argument, and with `exit` fails if that does. */
const api = `import { createServer } from 'node:http';
const [url, onError] = process.argv.slice(2);
createServer(async (_, response) => {
  if (url) await fetch(url, { method: 'POST' }).catch(() => onError === 'exit' && process.exit(1));
  await fetch(process.env.BILLING + '/charges', { method: 'POST', body: '{}' }).catch(() => {});
  response.end('{}');
}).listen(process.env.PORT, '127.0.0.1');`;

function writeService(cwd: string, args = '', moreKeys = ''): void {
  writeFiles(cwd, {
    'api.mjs': api,
    'service.yaml': `postgres: none
recovery-timeout: 1s
stubs: { billing: {} }
env: { BILLING: '\${stubs.billing.url}' }
processes: { api: 'touch started; exec ${node} api.mjs ${args}' }
input: [{ http: { post: /orders, json: {} } }]
${moreKeys}`,
  });
}

async function verify(cwd: string, flags: readonly string[] = [], env: NodeJS.ProcessEnv = plain) {
  const { code, out, err } = await program(['verify', 'service.yaml', '--replay', '1a', ...flags], { cwd, env });
  return { code, text: (out + err).replace(/\s+/g, ' ') };
}

const findTargets = (text: string) => /outside the test: (.*?)\. Isolation/.exec(text)?.[1] ?? null;
const localPort = 'a localhost port that belongs to no test server';

async function startMailApi() {
  const mail = { url: '', calls: 0 };
  const server = createServer((_, response) => response.end(String(mail.calls++)));
  await once(server.listen(0, '127.0.0.1'), 'listening');
  onTestFinished(() => server.close().closeAllConnections());
  mail.url = `http://127.0.0.1:${(server.address() as AddressInfo).port}/mail`;
  return mail;
}

describe('with namespaces', { tags: 'linux', timeout }, () => {
  beforeEach(skipWithoutNamespaces);

  test('no call reaches a server of this machine, and the error says why the service fails', () =>
    inFolder(async (cwd) => {
      const mail = await startMailApi();
      writeService(cwd, `${mail.url} exit`);
      const { code, text } = await verify(cwd);
      expect([code, mail.calls, findTargets(text)]).toEqual([2, 0, localPort]);
      expect(text).toMatch(/Isolation blocked that\..*"stubs".*"helpers".*beforehand.*--no-isolate/);
    }));

  test.each([
    ['nothing', '', null],
    ['a host name', 'http://mail.example.invalid/', 'mail.example.invalid'],
    ['an IP address', 'http://192.0.2.1/', 'the IP address of another machine'],
    ['a local port', 'http://localhost:4601/', localPort],
  ])('a service that swallows the failure to reach %s (%s)', { tags: 'slow' }, (_, url, targets) =>
    inFolder(async (cwd) => {
      writeService(cwd, url);
      const { text } = await verify(cwd);
      expect([findTargets(text), text.includes('they were not tested')]).toEqual([targets, targets !== null]);
    }),
  );

  test('--no-isolate lets the calls through, but does not override the file', { tags: 'slow' }, () =>
    inFolder(async (cwd) => {
      const mail = await startMailApi();
      writeService(cwd, mail.url, 'isolate: true');
      const refused = await verify(cwd, ['--no-isolate', '--yes']);
      expect([refused, mail.calls]).toEqual([{ code: 2, text: expect.stringContaining('does not override') }, 0]);
      writeService(cwd, mail.url);
      const { text } = await verify(cwd, ['--no-isolate', '--yes']);
      expect([findTargets(text), text.includes('not isolated'), mail.calls > 0]).toEqual([null, false, true]);
    }),
  );

  test('a connection identifies its process, and a fallback from ::1 is no outside call', async () => {
    const server = createServer();
    await listenOnLoopback(server, 0);
    onTestFinished(() => server.close().closeAllConnections());
    const kafka = { host: '127.0.0.1', port: (server.address() as AddressInfo).port };
    const connect = `const { connect } = require('net');
      setTimeout(() => connect(${kafka.port}, '::1').on('error', () => connect(${kafka.port}, '127.0.0.1')), 300);`;
    const launcher = await openServiceLauncher({ ports });
    onTestFinished(() => launcher.close());
    const processes = [processOf('idle', 'sleep 600'), processOf('client', `${node} -e "${connect}"`)];
    const instance = await launcher.prepare(
      serviceWith({ isolate: true, processes }),
      { ...addresses, kafka },
      { onExit() {} },
    );
    await instance.markReady();
    for (const { name } of processes) instance.start(name);
    const [socket] = await once(server, 'connection');
    await eventually(() => expect(instance.processAt(socket.remotePort)).toBe('client'));
    expect(await instance.readOutsideCalls()).toEqual({ hosts: [], hasRemoteAddress: false, hasLocalPort: false });
  });
});

test('without namespaces, it asks, and the report says "not isolated"', { tags: 'posix', timeout }, () =>
  inFolder(async (cwd) => {
    writeService(cwd);
    writeFileSync(join(cwd, 'unshare'), '#!/bin/sh\necho "Operation not permitted" >&2; exit 1\n', { mode: 0o755 });
    const env = { ...plain, PATH: `${cwd}:${plain.PATH}` };
    const asked = await verify(cwd, [], env);
    expect([asked, existsSync(join(cwd, 'started'))]).toEqual([
      { code: 2, text: expect.stringMatching(/cannot isolate the service.*every server that this machine.*add --yes/) },
      false,
    ]);
    expect((await verify(cwd, ['--yes'], env)).text).toContain('The service was not isolated');
  }),
);
