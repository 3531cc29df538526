import { chmodSync, mkdirSync } from 'node:fs';
import { join } from 'node:path';
import { expect } from 'vitest';
import { script } from '../support/cli.ts';
import { listCommandLines } from '../support/processes.ts';

/**
 * Runs the body of an async function, with the library as `sim`, in a new process, and returns its result. Fails if the
 * library prints, reads stdin, listens for a signal, exits, or still has a process, handle or file when the body ends.
 */
export async function runWatched(cwd: string, body: string, env: NodeJS.ProcessEnv = {}) {
  const temporary = join(cwd, 'tmp');
  mkdirSync(temporary);
  // Under root, PostgreSQL runs as another user.
  chmodSync(cwd, 0o755);
  const text = `
import * as fs from 'node:fs';
import { setTimeout as sleep } from 'node:timers/promises';
const misuse = [];
process.on('newListener', (name) => /^SIG|^un(caught|handled)/.test(String(name)) && misuse.push(name));
const sim = await import(${JSON.stringify(import.meta.resolve('inbox-sim'))});
const exitListeners = process.listenerCount('exit');
const until = async (isDone) => { while (!(await isDone())) await sleep(20, null, { ref: false }); };
const value = await (async () => { ${body} })();
misuse.push(...fs.readdirSync(process.env.TMPDIR));
if (process.listenerCount('exit') !== exitListeners) misuse.push('exit listener');
if (process.stdin.readableFlowing !== null) misuse.push('stdin');
// A handle is still listed while it closes.
const listHandles = () => process.getActiveResourcesInfo().filter((name) => /TCP|Process|Timeout/.test(name));
for (let turn = 0; turn < 500 && listHandles().length > 0; turn++) await sleep(20).then(() => new Promise(setImmediate));
misuse.push(...listHandles());
process.stdout.write(JSON.stringify({ misuse, value }), () => misuse.length > 0 && process.exit());`;
  const { out, ...end } = await script(text, { cwd, env: { PATH: process.env.PATH, TMPDIR: temporary, ...env } });
  expect(end).toEqual({ code: 0, signal: null, err: '' });
  const { misuse, value } = JSON.parse(out);
  expect([...misuse, ...listCommandLines().filter((line) => line.includes(cwd))]).toEqual([]);
  return value;
}
