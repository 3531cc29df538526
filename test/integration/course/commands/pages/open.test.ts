import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { writeFileSync } from 'node:fs';
import { type RequestOptions, request } from 'node:http';
import { join } from 'node:path';
import { expect, onTestFinished, test, vi } from 'vitest';
import { browserCommand } from '../../../../../src/course/commands/pages/browser.ts';
import { serveSite } from '../../../../../src/course/commands/pages/site-server.ts';
import { bin } from '../../../../support/built.ts';
import { cli, ended, inFolder } from '../../../../support/cli.ts';

test('the server renders each page once, on demand, and serves only its own routes and host', async () => {
  const makePage = vi.fn(() => 'page');
  const { server, address } = await serveSite(new Map([['index.html', makePage]]), 0);
  onTestFinished(() => void server.close());
  const statusOf = async (options: RequestOptions) => {
    const [response] = await once(request(address, { agent: false, ...options }).end(), 'response');
    return response.resume().statusCode;
  };
  const refused = [{ path: '/../package.json' }, { method: 'POST' }, { headers: { host: 'localhost.example' } }];
  expect(await Promise.all(refused.map(statusOf))).toEqual([404, 405, 403]);
  expect(makePage).toHaveBeenCalledTimes(0);
  expect(await Promise.all([{}, { path: '/index.html?a' }].map(statusOf))).toEqual([200, 200]);
  expect(makePage).toHaveBeenCalledTimes(1);
  const second = await cli(['open', '--no-open', '--port', new URL(address).port]);
  expect(second).toMatchObject({ code: 2, out: '', err: expect.stringContaining('it is in use') });
});

test('without an explicit port, a second server picks another port, and only hashed files are cached', async () => {
  const paths = ['index.html', 'assets/lab-1/a.gz'];
  const site = new Map(paths.map((path) => [path, () => new Uint8Array([0xff])]));
  const first = await serveSite(site);
  const second = await serveSite(site);
  for (const { server } of [first, second]) onTestFinished(() => server.close().closeAllConnections());
  expect(second.address).not.toBe(first.address);
  const replies = await Promise.all(paths.map((path) => fetch(second.address + path)));
  expect(
    replies.map(({ headers }) => ['content-type', 'cache-control', 'content-length'].map((name) => headers.get(name))),
  ).toEqual([
    ['text/html; charset=utf-8', 'no-cache', '1'],
    ['application/gzip', 'max-age=31536000, immutable', '1'],
  ]);
});

test('serves a saved trace until Ctrl-C, even if the browser fails to start', { tags: 'posix' }, () =>
  inFolder(async (cwd) => {
    writeFileSync(join(cwd, 't.json'), `\ufeff${(await cli(['run', 'duplicate-900', '--format', 'json'])).out}`);
    const child = spawn(process.execPath, [bin, 'open', 't.json'], { cwd, env: { BROWSER: './missing' } });
    onTestFinished(() => void child.kill());
    const result = ended(child);
    const [address] = await once(child.stdout, 'data');
    expect(await (await fetch(address)).text()).toContain('event-ticket-900');
    child.kill('SIGINT');
    expect(await result).toMatchObject({ code: 130, err: expect.stringContaining('The browser did not start') });
  }),
);

test.each([
  ['--variant inbox', '--variant needs a scenario'],
  ['duplicate-90', 'duplicate-900'],
  ['duplicate-900 --variant inbx', 'inbx'],
  ['missing.json', 'no such file'],
  ['package.json', 'trace'],
])('rejects open %s', async (args, message) => {
  const result = await cli(['open', '--no-open', ...args.split(' ')]);
  expect(result).toMatchObject({ code: 2, out: '', err: expect.stringContaining(message) });
});

test.each([
  [undefined, 'linux', ['xdg-open', 'URL']],
  ['', 'darwin', ['open', 'URL']],
  ['none', 'linux', []],
  ['"my browser" --app=%s', 'win32', ['my browser', '--app=URL']],
  ['"C:\\My Apps\\web.exe" --dir D:\\data', 'win32', ['C:\\My Apps\\web.exe', '--dir', 'D:\\data', 'URL']],
  ["C:\\O'Neil\\web.exe --new", 'win32', ["C:\\O'Neil\\web.exe", '--new', 'URL']],
  ["'C:\\My Apps\\web.exe' --new", 'win32', ['C:\\My Apps\\web.exe', '--new', 'URL']],
  ['firefox --new-window', 'linux', ['firefox', '--new-window', 'URL']],
] as const)('BROWSER=%s on %s', (BROWSER, system, command) => {
  expect(browserCommand('URL', { BROWSER }, system)).toEqual(command);
});
