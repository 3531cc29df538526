// What a whole service may do to its process, which it shares with the simulator and a test runner.

import { constants } from 'node:os';
import performanceHooks from 'node:perf_hooks';
import { PassThrough } from 'node:stream';
import { type EntrySandbox, findRunningEntry, patchForEntry } from '../network/entry-sandbox.ts';
import { describeNativeCode } from '../problems/sandbox-problems.ts';
import { refuse } from './guards.ts';
import { accessGetter, type Patch } from './patches.ts';
import { ProgramEnded, type Sandbox } from './sandbox.ts';

/** Without a listener, any other signal ends a Node process. */
const ignoredSignals = ['SIGUSR1', 'SIGPIPE', 'SIGCHLD', 'SIGCONT', 'SIGURG', 'SIGWINCH'];

function signalSelf({ processEvents, timers }: EntrySandbox, signal: unknown = 'SIGTERM'): true {
  const [name, number] = Object.entries(constants.signals).find((pair) => pair.includes(signal as string)) ?? [];
  if (!name) return true;
  if (processEvents.listenerCount(name) > 0) timers.addImmediate(() => processEvents.emit(name, name, number));
  else if (!ignoredSignals.includes(name)) process.exit();
  return true;
}

/** Native code can do I/O that no guard sees, so none is loaded. A service may still import an addon that it never calls. */
function createAddonStandIn(file: string): unknown {
  function stop(): never {
    const entry = findRunningEntry();
    entry?.fail(describeNativeCode(entry.caller, file));
    throw new ProgramEnded();
  }
  return new Proxy(stop, {
    ownKeys: stop,
    get: (target, key) =>
      key in target || key === 'then' || key === '__esModule' ? Reflect.get(target, key) : createAddonStandIn(file),
  });
}

const exitCodes = new WeakMap<Sandbox, typeof process.exitCode>();

/** Gives a start its own `process.exitCode` until the returned function is called. The property cannot be replaced. */
export function swapExitCode(sandbox: Sandbox): () => void {
  const { exitCode } = process;
  process.exitCode = exitCodes.get(sandbox);
  return () => {
    exitCodes.set(sandbox, process.exitCode);
    process.exitCode = exitCode;
  };
}

export const servicePatches: readonly Patch[] = [
  patchForEntry(process, 'kill', (entry, [pid, signal], _receiver, real) =>
    Number(pid) === process.pid ? signalSelf(entry, signal) : real(),
  ),
  patchForEntry(process, 'abort', () => process.exit()),
  patchForEntry(process, 'chdir', () => refuse('process.chdir')),
  patchForEntry(process, 'dlopen', (_entry, [module, file]) => {
    module.exports = createAddonStandIn(file);
  }),
  // A message for a process manager would reach the test runner.
  patchForEntry(process, 'send', () => true),
  patchForEntry(accessGetter(process, 'stdin'), 'getter', () => new PassThrough()),
  // Metrics of the real event loop would arrive outside a turn, and would keep every start in memory.
  patchForEntry(performanceHooks.PerformanceObserver.prototype, 'observe', () => {}),
  patchForEntry(performanceHooks, 'monitorEventLoopDelay', () =>
    Object.assign(performanceHooks.createHistogram({ figures: 1 }), { enable: () => true, disable: () => true }),
  ),
];
