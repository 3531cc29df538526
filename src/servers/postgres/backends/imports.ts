// Connects the functions that PostgreSQL imports to the kernel.

import { type Hook, hookImport, hooks } from './binary-patch.ts';
import { offsets } from './c-definitions.ts';
import type { Kernel } from './kernel.ts';
import type { Imports } from './load-pglite.ts';
import type { SystemCall } from './recording.ts';
import { sendSignal } from './signals.ts';
import { describeSystemCall, isRepeatable, rangeAt } from './system-calls.ts';
import { waitLatch } from './wait-latch.ts';

/** The WASI id of the wall clock. The other clocks measure durations and are not virtualized. */
const realtimeClock = 0;
const nanosecondsPerMillisecond = 1_000_000n;

/** `kernel` is not called before PostgreSQL starts. */
export function wrapImports(imports: Imports, kernel: () => Kernel | null): void {
  useVirtualClock(imports, kernel);
  for (const [name, run] of Object.entries(imports)) {
    if (typeof run !== 'function' || isRepeatable(name)) continue;
    const description = describeSystemCall(name, () => (kernel() as Kernel).memory);
    const call: SystemCall = { name, run, ...description };
    const wrapper = (...args: number[]) => {
      const recording = kernel()?.current?.request?.recording;
      if (!description) recording?.abandon(`it has called ${name}`);
      return recording ? recording.call(call, args) : run(...args);
    };
    // Emscripten reads the signature from a property.
    imports[name] = Object.assign(wrapper, run);
  }
  imports[hookImport] = (hookIndex, ...args) => {
    const handler = hookHandlers[hooks[hookIndex] as Hook];
    return handler(kernel() as Kernel, ...args);
  };
}

function useVirtualClock(imports: Imports, kernel: () => Kernel | null): void {
  const { clock_time_get: readClock, emscripten_date_now: readDate } = imports;
  const virtualNow = () => kernel()?.current?.now ?? null;
  const realNow = () => readDate?.() ?? 0;
  imports.emscripten_date_now = () => virtualNow() ?? realNow();
  imports.clock_time_get = (clock, precision, address) => {
    const now = virtualNow();
    if (clock !== realtimeClock || now === null) return readClock?.(clock, precision, address) ?? 0;
    kernel()?.memory.view.setBigInt64(address, BigInt(now) * nanosecondsPerMillisecond, true);
    return 0;
  };
  // No timer fires by itself. To apply the timeouts that are due, send SIGALRM.
  imports._setitimer_js = () => 0;
}

const hookHandlers: Readonly<Record<Hook, (kernel: Kernel, ...args: number[]) => number>> = {
  WaitLatch: waitLatch,
  kill: (kernel, pid, signal) => toCResult(kernel, sendSignal(kernel, pid, signal)),
  pgl_shmget: (kernel, key, size, options) => {
    const { shared } = kernel;
    const call: SystemCall = {
      name: 'shmget',
      run: () => shared.get(key, size, options),
      output: (_args, id) => shared.rangesCreated(id, size, options),
    };
    return toCResult(kernel, kernel.call(call, [key, size, options]));
  },
  pgl_shmat: (_kernel, id) => id,
  pgl_shmdt: () => 0,
  pgl_shmctl: (kernel, id, command, status) => {
    // Each backend inherits the exit callbacks with which the server removes its shared memory.
    if (kernel.current?.state === 'exiting') return 0;
    const call: SystemCall = {
      name: 'shmctl',
      run: () => kernel.shared.control(id, command, status),
      output: () => (status === 0 ? [] : [rangeAt(status + offsets.shmid_ds.shm_segsz, 4)]),
    };
    return toCResult(kernel, kernel.call(call, [id, command, status]));
  },
};

/** Moves a negative result into `errno`. */
function toCResult({ memory }: Kernel, result: number): number {
  if (result >= 0) return result;
  memory.write(memory.call('__errno_location'), -result);
  return -1;
}
