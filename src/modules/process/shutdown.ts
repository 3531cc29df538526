import { limits } from '../../common/base/limits.js';
import { FaultPlan } from '../../simulator/engine/operations/fault-plan.js';
import { FunctionLoop } from '../loops/function-loop.js';
import type { ModuleState } from './module-state.js';

interface StoppingProcess {
  settle(): Promise<void>;
  take(index: number, plan: FaultPlan): Promise<void>;
}

/**
 * Runs a program's shutdown hooks, without faults and without other processes in between. A handler or an endpoint first
 * finishes its unit of work, but an entry gets SIGTERM at once. A program without a hook just ends, as Node does on SIGTERM.
 */
export async function shutDown(process: StoppingProcess, state: ModuleState): Promise<void> {
  const { instance, work } = state;
  if (!work.hasShutdownHook) return;
  instance.isStopping = true;
  state.resume = null;
  if (!(work instanceof FunctionLoop)) {
    instance.post('SIGTERM', () => instance.processEvents.emit('SIGTERM', 'SIGTERM'));
    return runUntil(process, state, () => false);
  }
  if (work.role !== 'poller') await runUntil(process, state, () => !work.isBusy);
  let hasFinished = false;
  const callHooks = async () => {
    for (const hook of work.context?.shutdownHooks ?? []) await hook();
  };
  work.callHooks(callHooks, () => {
    hasFinished = true;
  });
  await runUntil(process, state, () => hasFinished);
}

/** Gives up if the program waits for a lock, or after the grace period. Only the program's own clock moves. */
async function runUntil(process: StoppingProcess, { instance }: ModuleState, isDone: () => boolean): Promise<void> {
  const { world } = instance.process;
  const deadline = world.now() + limits.modules.shutdownMilliseconds;
  await process.settle();
  for (let count = 0; count < limits.modules.operations && !isDone() && !instance.exitedAt; count++) {
    const timer = instance.timers.pending.find(({ origin }) => origin !== null || !instance.isEntry);
    if (instance.calls.length > 0) await process.take(0, new FaultPlan([]));
    else if (timer && timer.dueAt <= deadline) {
      instance.clockSkew = timer.dueAt - world.now();
      await process.settle();
    } else return;
  }
}
