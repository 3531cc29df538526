// A worker thread that ends the process if a module never yields. The inspector can interrupt a busy main thread.

import { closeSync, writeSync } from 'node:fs';
import { Session } from 'node:inspector';
import { basename } from 'node:path';
import { parentPort, workerData } from 'node:worker_threads';

export interface WatchdogSettings {
  /** Odd while a module runs. */
  readonly turnCounter: Int32Array;
  readonly turnMilliseconds: number;
  readonly message: string;
  readonly exitCode: number;
}

const { turnCounter, turnMilliseconds, message, exitCode } = workerData as WatchdogSettings;
const checkMilliseconds = 250;
/** A turn that takes this long has Ctrl-C end the process, because the main thread cannot run its handler. */
const signalMilliseconds = 1000;
const standardError = 2;

let lastCount = 0;
let stuckChecks = 0;

function removeSignalHandlers(): void {
  const session = new Session();
  // During a turn, the methods of `process` reach only the module's own listeners.
  const expression = `for (const signal of ['SIGINT', 'SIGTERM', 'SIGHUP']) {
    const { listeners, removeListener } = Object.getPrototypeOf(process);
    for (const listener of listeners.call(process, signal)) removeListener.call(process, signal, listener);
  }`;
  session.connectToMainThread();
  session.post('Runtime.evaluate', { expression }, () => {
    session.disconnect();
    // The main thread gets this only if the turn ends after all, as on a busy machine.
    parentPort?.postMessage('removed');
  });
}

function stopMainThread(): void {
  const session = new Session();
  const files = new Map<string, string>();
  session.connectToMainThread();
  session.on('Debugger.scriptParsed', ({ params }) => files.set(params.scriptId, params.url));
  session.once('Debugger.paused', ({ params }) => {
    const frames = params.callFrames.map(({ location }) => ({ ...location, url: files.get(location.scriptId) ?? '' }));
    const frame = frames.find(({ url }) => /^(?!node:)./.test(url) && !/node_modules|\/dist\/node\//.test(url));
    writeSync(standardError, `${message}${frame ? ` (${basename(frame.url)}:${frame.lineNumber + 1})` : ''}\n`);
    // Node would add that it waits for the debugger.
    closeSync(standardError);
    // The module's own `process.exit` is simulated.
    session.post('Runtime.evaluate', { expression: `process.reallyExit(${exitCode})` });
  });
  session.post('Debugger.enable');
  session.post('Debugger.pause');
}

setInterval(() => {
  const count = Atomics.load(turnCounter, 0);
  stuckChecks = count % 2 !== 0 && count === lastCount ? stuckChecks + 1 : 0;
  lastCount = count;
  if (stuckChecks === signalMilliseconds / checkMilliseconds) removeSignalHandlers();
  if (stuckChecks === turnMilliseconds / checkMilliseconds) stopMainThread();
}, checkMilliseconds);
