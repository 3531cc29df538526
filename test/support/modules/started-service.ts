import { EventEmitter } from 'node:events';
import { join } from 'node:path';
import { locateCaller, locateError } from '../../../src/javascript/call-stack.ts';
import { loadEntry } from '../../../src/javascript/entry/load-entry.ts';
import type { LoadedEntry } from '../../../src/javascript/entry/loaded-entry.ts';
import type { Sandbox } from '../../../src/javascript/sandbox/sandbox.ts';
import { TimerQueue } from '../../../src/javascript/sandbox/timers.ts';
import { patchBuiltInModules, runTurn } from '../../../src/javascript/sandbox/turn.ts';
import { inFolder } from '../../support/cli.ts';
import { writeFiles } from '../../support/write-files.ts';

export type Files = Parameters<typeof writeFiles>[1];

/** The service passes values to the global `report`, and gets its later turns as the event `turn` of `process`. */
async function startService(entry: LoadedEntry) {
  const reports: unknown[] = [];
  const failures: unknown[] = [];
  const fail = (error: unknown) => void failures.push(error);
  const start = entry.createStart({ SERVICE_DEFAULT: 'default' }, fail);
  const processEvents = new EventEmitter();
  const timers = new TimerQueue(
    () => 0,
    () => 0,
  );
  const sandbox: Partial<Sandbox> = {
    timers,
    processEvents,
    isEntry: true,
    readClock: () => 0,
    enterTurn: start.enterTurn,
    reportUncaught: fail,
    reportRealResource: fail,
  };
  const run = async (act: () => unknown) => {
    await runTurn(sandbox as Sandbox, act);
    if (failures.length > 0) throw failures[0];
  };
  await run(() => {
    Object.assign(globalThis, { report: (...values: unknown[]) => reports.push(...values), locateCaller, locateError });
    start.evaluate().catch(fail);
  });
  return { reports, timers, runTurn: (value?: unknown) => run(() => processEvents.emit('turn', value)) };
}

/** The first file is the main one. */
export function withService<Result>(
  files: Files,
  use: (start: () => ReturnType<typeof startService>, mainFile: string) => Promise<Result>,
): Promise<Result> {
  return inFolder(async (folder) => {
    writeFiles(folder, { 'package.json': '{}', ...files });
    const entry = await loadEntry(join(folder, Object.keys(files)[0] ?? ''));
    const revert = patchBuiltInModules();
    try {
      return await use(() => startService(entry), entry.file);
    } finally {
      revert();
      entry.close();
    }
  });
}

export function startTwice(files: Files): Promise<unknown[][]> {
  return withService(files, async (start) => [(await start()).reports, (await start()).reports]);
}
