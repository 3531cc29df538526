// @module-tag posix

// Tests how the command exits on a timeout or a server failure.

import { spawn } from 'node:child_process';
import { existsSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { describe, expect, test, vi } from 'vitest';
import { bin } from '../../support/built.ts';
import { ended, inFolder } from '../../support/cli.ts';
import { sharedServer, startServer } from '../../support/embedded-server.ts';
import { timeout } from './own-server.ts';

const shop = `"${process.execPath}" "${fileURLToPath(new URL('../../support/services/shop.mjs', import.meta.url))}"`;

function startVerify(cwd: string, command: string, flags: readonly string[]) {
  writeFileSync(
    join(cwd, 'events.jsonl'),
    '{"id":"e1","product":"tea","amount":2}\n{"id":"e2","product":"tea","amount":3}\n',
  );
  writeFileSync(join(cwd, 'endless.sql'), 'SELECT pg_sleep(3600)');
  const args = [bin, 'verify', command, '--send', 'orders=events.jsonl', '--yes', '--lang', 'en', ...flags];
  const child = spawn(process.execPath, args, { cwd, stdio: ['ignore', 'pipe', 'pipe'] });
  const result = ended(child);
  let out = '';
  child.stdout.on('data', (text) => {
    out += text;
  });
  const prints = (text: RegExp) => vi.waitFor(() => expect(out).toMatch(text), { timeout, interval: 20 });
  return { child, result, prints };
}

describe.concurrent('verify', () => {
  for (const [when, budget, isOwn] of [
    ['before its server has started', 0.1, true],
    ['in a setup on its own server', 25, true],
    ["in a setup on the user's server", 20, false],
  ] as const)
    test(`keeps a budget that ends ${when}`, { tags: 'slow', timeout }, () =>
      inFolder(async (cwd) => {
        const server = isOwn ? [] : ['--postgres', (await sharedServer()).url];
        const spawnedAt = performance.now();
        const run = startVerify(cwd, `${shop} right`, [
          '--setup',
          'endless.sql',
          '--budget',
          `${budget * 1000}ms`,
          ...server,
        ]);
        // Nothing can end the program while it loads.
        await run.prints(/./);
        const left = Math.max(0, budget * 1000 - (performance.now() - spawnedAt));
        const deadline = performance.now() + left + 5000;
        const { code, err } = await run.result;
        expect([code, err.replace(/^\[.*\n/gm, '')]).toEqual([3, '']);
        expect(performance.now()).toBeLessThan(deadline);
      }),
    );

  test('exits on Ctrl-C during setup, and leaves no database behind', { timeout }, () =>
    inFolder(async (cwd) => {
      const server = await startServer();
      const run = startVerify(cwd, `${shop} right`, ['--setup', 'endless.sql', '--postgres', server.url]);
      const sleeps = () => server.ask("SELECT 1 FROM pg_stat_activity WHERE wait_event = 'PgSleep'");
      await vi.waitFor(async () => expect(await sleeps()).toHaveLength(1), { timeout, interval: 100 });
      run.child.kill('SIGINT');
      expect((await run.result).code).toBe(130);
      expect(await server.ask("SELECT datname FROM pg_database WHERE datname LIKE 'inbox%'")).toEqual([]);
      await server.stop();
    }),
  );

  test('prints its summary and exits if the server fails', { tags: 'slow', timeout }, () =>
    inFolder(async (cwd) => {
      const server = await startServer();
      const reporters = ['--reporter', 'default', '--reporter', 'json:report.json'];
      const flags = ['--postgres', server.url, '--recovery-timeout', '1s', '--workers', '2', ...reporters];
      const run = startVerify(cwd, `${shop} two-transactions`, flags);
      await run.prints(/Lost \(1a\)/);
      await server.stop();
      const { code, out, err } = await run.result;
      expect([code, existsSync(join(cwd, 'report.json'))]).toEqual([2, true]);
      expect(out).toMatch(/Bug: Lost in stock.*Schedules +1a.*did not finish/s);
      expect(err).toContain(`127.0.0.1:${server.port}`);
    }),
  );
});
