// @module-tag posix

import { spawn } from 'node:child_process';
import { readdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { bin } from '../../support/built.ts';
import { type CliResult, ended, inFolder, script } from '../../support/cli.ts';

/** The beginning of a scenario without a database, which has a warning. */
const head = `id: busy
title: T
teaches: S
topics: { o: { partitions: 1 } }
events: { e: { topic: o, value: { event_id: e } } }
steps:
`;

test('a signal terminates the process even when it is not waiting for PostgreSQL', async () => {
  await inFolder(async (folder) => {
    writeFileSync(join(folder, 'busy.yaml'), `${head}  - publisher: { produce: { event: e, count: 100000 } }\n`);
    const child = spawn(process.execPath, [bin, 'run', 'busy.yaml', '--out', 'report.txt'], {
      cwd: folder,
      stdio: ['ignore', 'pipe', 'pipe'],
    });
    const end = ended(child);
    // The warning signals that the scenario is about to run.
    child.stderr.once('data', () => setTimeout(() => child.kill('SIGTERM'), 1000));
    expect(await end).toMatchObject({ code: 143, signal: null, out: '' });
    expect(readdirSync(folder)).toEqual(['busy.yaml']);
  });
});

test('a signal ends the program while it reads a large file', { tags: 'slow' }, async () => {
  await inFolder(async (folder) => {
    // Reading this takes ten seconds.
    writeFileSync(join(folder, 'large.yaml'), head + '  - publisher: { produce: e }\n'.repeat(66_000));
    const child = spawn(process.execPath, [bin, 'validate', 'large.yaml'], { cwd: folder, stdio: 'ignore' });
    const end = ended(child);
    await new Promise((resolve) => setTimeout(resolve, 1500));
    const sent = performance.now();
    child.kill('SIGTERM');
    const { code, signal } = await end;
    expect(code ?? signal).toBeOneOf([143, 'SIGTERM']);
    expect(performance.now() - sent).toBeLessThan(3000);
  });
});

/** Runs code in a process that handles signals as the program does. */
function withHandlers(text: string): Promise<CliResult> {
  const file = new URL('../../../src/terminal/interrupt.ts', import.meta.url);
  return script(
    `import { interruptSignal, watchInterrupts, withoutSignalHandlers } from '${file.href}'; watchInterrupts(); ${text}`,
  );
}

const signalled = "process.kill(process.pid, 'SIGTERM');";

test('the OS terminates synchronous work, and the program handles a signal that arrives just before it', async () => {
  const busy = (before: string, during: string) =>
    withHandlers(`${before} await withoutSignalHandlers(() => { ${during} }); console.log('not ended');`);
  const [before, during] = await Promise.all([busy(signalled, ''), busy('', signalled)]);
  expect(before).toEqual({ code: 143, signal: null, out: '', err: '' });
  expect(during).toEqual({ code: null, signal: 'SIGTERM', out: '', err: '' });
});

test('the OS terminates synchronous work even if a library listens for the signal, as Inquirer does', async () => {
  const listening = (during: string, after: string) =>
    withHandlers(`process.on('SIGTERM', () => {});
      await withoutSignalHandlers(() => { ${during} }); ${after}`);
  expect({
    during: await listening(signalled, "console.log('not ended');"),
    listenersAfter: await listening('', "console.log(process.listenerCount('SIGTERM'));"),
  }).toEqual({
    during: { code: null, signal: 'SIGTERM', out: '', err: '' },
    listenersAfter: { code: 0, signal: null, out: '2\n', err: '' },
  });
});

test('a repeated signal is the same request, and a later one exits at once', async () => {
  const wait = (milliseconds: number) => `await new Promise((resolve) => setTimeout(resolve, ${milliseconds}));`;
  const busy = 'Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, 700);';
  const result = await withHandlers(`const signal = interruptSignal(); setInterval(() => {}, 1000);
    signal.onabort = () => { ${signalled} ${busy} };
    ${signalled} await new Promise((resolve) => signal.addEventListener('abort', resolve));
    ${wait(100)} console.log('reported', signal.reason);
    ${signalled} ${wait(60_000)} console.log('not ended'); process.exit(0);`);
  expect(result).toEqual({ code: 143, signal: null, out: 'reported 143\n', err: '' });
});
