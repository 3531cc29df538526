// A program runs only within a turn: one callback, and all the promise reactions and ticks that follow from it. Node
// finishes those between two adjacent immediates, and runs nothing else there. So the globals can be replaced for exactly
// that time, and the rest of the process never sees them.

import { createHook } from 'node:async_hooks';
import { syncBuiltinESMExports } from 'node:module';
import timers from 'node:timers';
import { sharePatches } from './patches.js';
import { processPatches, synchronousIoPatches } from './process-patches.js';
import { builtInRandomPatches, globalRandomPatches } from './random-patches.js';
import { running, type Sandbox } from './sandbox.js';
import { builtInTimePatches, globalTimePatches } from './time-patches.js';

const { setImmediate: setRealImmediate } = timers;

/** Also call it while a module is imported, so that the references that it keeps are simulated too. */
export const patchGlobals = sharePatches([...globalTimePatches, ...globalRandomPatches, ...processPatches]);

/** Updating the ES exports is too slow for every turn, so these stay for a whole command or library call. */
export const patchBuiltInModules = sharePatches(
  [...builtInTimePatches, ...builtInRandomPatches, ...synchronousIoPatches],
  syncBuiltinESMExports,
);

/** Node's native resources have upper-case names. Those that are excluded here also serve the standard streams. */
const realResourcePattern = /^(?:Timeout|Immediate|(?!PROMISE$|WRITEWRAP$|TTYWRAP$|PIPEWRAP$)[A-Z\d_]+)$/;

const resourceHook = createHook({
  init(_id, type) {
    if (type !== 'PROMISE' && realResourcePattern.test(type)) running.sandbox?.reportRealResource(type);
  },
});

/** Counts the starts and ends of turns, so it is odd during one. Another thread can watch it. */
export const turnCounter = new Int32Array(new SharedArrayBuffer(Int32Array.BYTES_PER_ELEMENT));

/** Calls `act` in the sandbox, and resolves when the program can do nothing more without a new input. */
export function runTurn(sandbox: Sandbox, act: () => void): Promise<void> {
  return new Promise((resolve) => {
    let revertGlobals = () => {};
    setRealImmediate(() => {
      revertGlobals = patchGlobals();
      resourceHook.enable();
      Atomics.add(turnCounter, 0, 1);
      running.sandbox = sandbox;
      try {
        act();
      } catch (error) {
        sandbox.reportUncaught(error);
      }
    });
    setRealImmediate(() => {
      running.sandbox = null;
      Atomics.add(turnCounter, 0, 1);
      resourceHook.disable();
      revertGlobals();
      resolve();
    });
  });
}
