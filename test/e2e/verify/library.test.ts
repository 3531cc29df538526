import '../../support/built.ts';
import { existsSync } from 'node:fs';
import { Server } from 'node:net';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { ServiceError, verifyService } from 'inbox-sim';
import { describe, expect, onTestFinished, test, vi } from 'vitest';
import { inFolder } from '../../support/cli.ts';
import { sharedServer } from '../../support/embedded-server.ts';
import { runWatched } from '../../support/watched-process.ts';
import { writeFiles } from '../../support/write-files.ts';
import { timeout } from './own-server.ts';

const shop = fileURLToPath(new URL('../../support/services/shop.mjs', import.meta.url));
/** The unused last argument lets `runWatched` find the process. */
const startShop = (mode: string, cwd: string) => `"${process.execPath}" "${shop}" ${mode} 1000 "${cwd}"`;
const env = { TOKEN: 'hunter2-hunter2' };

function writeService(cwd: string, command: string, token = '${env.TOKEN}'): void {
  const input = [{ send: { topic: 'orders', value: { id: 'e1', product: env.TOKEN, amount: 2 } } }];
  const service = { env: { API_TOKEN: token }, processes: { shop: command }, input, 'keep-writes': '.' };
  writeFiles(cwd, { 'service.yaml': JSON.stringify(service), '.env': 'A=1' });
}

test('a data risk rejects before anything starts', { tags: 'posix' }, () =>
  inFolder(async (cwd) => {
    // The probes of the default ports get a free port, so that this machine's servers do not matter.
    const { listen } = Server.prototype;
    const spy = vi.spyOn(Server.prototype, 'listen').mockImplementation(function (this: Server, ...args: unknown[]) {
      return Reflect.apply(listen, this, [0, '127.0.0.1', ...args.filter((arg) => typeof arg === 'function')]);
    });
    onTestFinished(() => spy.mockRestore());
    writeService(cwd, 'touch started', 'tea');
    const error = await verifyService(join(cwd, 'service.yaml'), { isolate: false }).catch((error) => error);
    expect([error instanceof ServiceError, existsSync(join(cwd, 'started'))]).toEqual([true, false]);
    expect(error.message).toMatch(/^The service could reach your real data:.*\.env\s.*\{ allowDataRisks: true \}/s);
  }),
);

describe.concurrent('in a silent process', { tags: 'posix', timeout }, () => {
  const call = (options: string) => `sim.verifyService('service.yaml', { allowDataRisks: true, ${options} })`;

  test('a bug is returned with its secrets masked', () =>
    inFolder(async (cwd) => {
      writeService(cwd, startShop('no-inbox', cwd));
      const result = await runWatched(cwd, `return ${call("replay: ['1a'], recoveryTimeout: 1000")}`, env);
      const text = expect.stringContaining('product=${env.TOKEN}');
      expect(result).toEqual({
        verdict: 'failed',
        bugs: [{ name: 'Duplicated in stock', code: 'doubled', severity: 'failed', schedules: ['1a'] }],
        cases: [
          {
            name: expect.stringMatching(/^1a: /),
            status: 'failed',
            durationMs: expect.any(Number),
            findings: [{ code: 'doubled', text }],
          },
        ],
        skipped: [],
        text,
        notes: '',
      });
      expect(JSON.stringify(result)).not.toContain('hunter2');
    }));

  test('a service that does not start rejects with its masked log', () =>
    inFolder(async (cwd) => {
      writeService(cwd, 'echo "bad token $API_TOKEN"; exit 1');
      const message = await runWatched(cwd, `return ${call('')}.catch((error) => error.stack)`, env);
      expect(message).toMatch(/^ServiceError: .*bad token \$\{env\.TOKEN\}/s);
      expect(message).not.toContain('hunter2');
    }));

  test('a budget that runs out is inconclusive', () =>
    inFolder(async (cwd) => {
      writeService(cwd, startShop('no-inbox', cwd));
      const result = await runWatched(cwd, `return ${call('budget: { milliseconds: 1 }')}`, env);
      expect(result).toMatchObject({ verdict: 'inconclusive', cases: [{ findings: [{ code: 'out-of-time' }] }] });
    }));

  test("an abort during the schedules drops the databases on the user's server", () =>
    inFolder(async (cwd) => {
      const { url, ask } = await sharedServer();
      const listObjects = async () =>
        (await ask('SELECT datname FROM pg_database UNION SELECT rolname FROM pg_roles')).flat();
      const before = await listObjects();
      writeService(cwd, `echo >> starts; ${startShop('no-inbox', cwd)}`);
      writeFiles(cwd, { starts: '' });
      const body = `
        const stop = new AbortController();
        until(() => fs.statSync('starts').size > 5).then(() => stop.abort('stop'));
        return ${call('postgres: process.env.SERVER, fresh: true, signal: stop.signal')}.catch(String);`;
      expect(await runWatched(cwd, body, { ...env, SERVER: url })).toBe('stop');
      expect((await listObjects()).filter((name) => !before.includes(name))).toEqual([]);
    }));
});
