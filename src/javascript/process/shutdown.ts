import { limits } from '../../common/base/limits.ts';
import { FaultPlan } from '../../simulator/engine/operations/fault-plan.ts';
import type { ModuleState } from './module-state.ts';

interface StoppingProcess {
  settle(): Promise<void>;
  take(index: number, plan: FaultPlan): Promise<void>;
}

/**
 * Runs a program's shutdown hooks, without faults and without other processes in between. A program without a hook just
 * ends, as Node does on SIGTERM.
 */
export async function shutDown(process: StoppingProcess, state: ModuleState): Promise<void> {
  const { instance, work } = state;
  if (!work.hasShutdownHook) return;
  instance.isStopping = true;
  state.resume = null;
  await work.shutDown((isDone) => runUntil(process, state, isDone));
}

/** Gives up if the program waits for a lock, or after the grace period. Only the program's own clock moves. */
async function runUntil(
  process: StoppingProcess,
  { instance, work }: ModuleState,
  isDone: () => boolean,
): Promise<void> {
  const { world } = instance.process;
  const deadline = world.now() + limits.modules.shutdownMilliseconds;
  await process.settle();
  for (let count = 0; count < limits.modules.operations && !isDone() && !instance.exitedAt; count++) {
    const timer = work.nextShutdownTimer;
    if (instance.calls.length > 0) await process.take(0, new FaultPlan([]));
    else if (timer && timer.dueAt <= deadline) {
      instance.clockSkew = timer.dueAt - world.now();
      await process.settle();
    } else return;
  }
}
