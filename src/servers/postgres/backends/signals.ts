import { emscriptenPid } from './c-definitions.ts';
import type { Kernel } from './kernel.ts';
import { errors } from './shared-memory.ts';

export const signals = { SIGINT: 2, SIGUSR1: 10, SIGALRM: 14, SIGTERM: 15 } as const;

/** Enough for `struct sigaction`, whose first field is the handler. */
const sigactionBytes = 256;

/** Like `kill()`, but returns an error as a negative number. A backend is its own process group. */
export function sendSignal(kernel: Kernel, pid: number, signal: number): number {
  if (Math.abs(pid) === kernel.memory.get('MyProcPid')) {
    deliverSignal(kernel, signal);
    return 0;
  }
  const run = () => {
    const target = kernel.processes.get(Math.abs(pid));
    if (target && !target.signals.includes(signal)) target.signals.push(signal);
    return target ? 0 : -errors.ESRCH;
  };
  return kernel.call({ name: 'kill', run }, [pid, signal]);
}

/** Runs the current backend's handler of `signal`, if it has one. */
export function deliverSignal({ memory, exitCallback }: Kernel, signal: number): void {
  const stack = memory.stackPointer;
  const action = memory.call('_emscripten_stack_alloc', sigactionBytes);
  const handler = memory.call('sigaction', signal, 0, action) === 0 ? memory.view.getInt32(action, true) : 0;
  memory.stackPointer = stack;
  if (handler <= 0) return;
  // Handlers and `proc_exit()` insist that `MyProcPid` equals `getpid()`.
  const pid = memory.get('MyProcPid');
  memory.set('MyProcPid', emscriptenPid);
  memory.callPointer(handler, signal);
  if (signal === signals.SIGTERM) memory.call('before_shmem_exit', exitCallback, BigInt(pid));
  else memory.set('MyProcPid', pid);
}
