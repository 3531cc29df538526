// A program runs only within a turn: one callback, and all the promise reactions and ticks that follow from it. Node
// finishes those between two adjacent immediates, and runs nothing else there. So the globals can be replaced for exactly
// that time, and the rest of the process never sees them.

import { syncBuiltinESMExports } from 'node:module';
import timers from 'node:timers';
import { networkPatches } from '../network/network-patches.ts';
import { guards, programContext } from './guards.ts';
import { logFilePatches } from './log-file-patches.ts';
import { consolePatches, logPatches } from './log-patches.ts';
import { metricPatches } from './metric-patches.ts';
import { sharePatches } from './patches.ts';
import { listenerPatches, processPatches } from './process-patches.ts';
import { builtInRandomPatches, globalRandomPatches } from './random-patches.ts';
import { createResourceHook } from './resource-hook.ts';
import { running, type Sandbox } from './sandbox.ts';
import { servicePatches, swapExitCode } from './service-patches.ts';
import { threadPoolPatches } from './thread-pool-patches.ts';
import { builtInTimePatches, globalTimePatches } from './time-patches.ts';

const { setImmediate: setRealImmediate } = timers;

/** Also call it while a module is imported, so that the references that it keeps are simulated too. */
export const patchGlobals = sharePatches([
  ...globalTimePatches,
  ...globalRandomPatches,
  ...processPatches,
  ...consolePatches,
]);

const applyGuards = sharePatches(guards);
const applySimulations = sharePatches([
  ...builtInTimePatches,
  ...builtInRandomPatches,
  ...listenerPatches,
  ...metricPatches,
  ...networkPatches,
  ...servicePatches,
  ...threadPoolPatches,
  ...logFilePatches,
  ...logPatches,
]);

/** These are too slow to apply for every turn, so they stay for a whole command or library call. */
export function patchBuiltInModules(): () => void {
  const reverts = [applyGuards(), applySimulations()];
  syncBuiltinESMExports();
  return () => {
    for (const revert of reverts.toReversed()) revert();
    syncBuiltinESMExports();
  };
}

/** A real callback may run after the command has ended, so the guards are then never removed. */
const resourceHook = createResourceHook(applyGuards);

/** Counts the starts and ends of turns, so it is odd during one. Another thread can watch it. */
export const turnCounter = new Int32Array(new SharedArrayBuffer(Int32Array.BYTES_PER_ELEMENT));

/** Calls `act` in the sandbox, and resolves when the program can do nothing more without a new input. */
export function runTurn(sandbox: Sandbox, act: () => void): Promise<void> {
  return new Promise((resolve) => {
    let revertGlobals = () => {};
    let leaveTurn = () => {};
    let restoreExitCode = () => {};
    setRealImmediate(() => {
      revertGlobals = patchGlobals();
      leaveTurn = sandbox.enterTurn();
      if (sandbox.isEntry) restoreExitCode = swapExitCode(sandbox);
      resourceHook.enable();
      Atomics.add(turnCounter, 0, 1);
      running.sandbox = sandbox;
      try {
        programContext.run(true, act);
      } catch (error) {
        sandbox.reportUncaught(error);
      }
    });
    setRealImmediate(() => {
      running.sandbox = null;
      Atomics.add(turnCounter, 0, 1);
      resourceHook.disable();
      restoreExitCode();
      leaveTurn();
      revertGlobals();
      resolve();
    });
  });
}
