import type { Service } from './service.js';

/** Whether two schedules would need the same port of this machine. With isolation, each copy has all ports to itself. */
export function schedulesSharePort({ isolate, postgres, kafka, processes, helpers, stubs }: Service): boolean {
  return !isolate && [postgres, kafka, ...processes, ...helpers, ...stubs].some(({ port }) => port !== null);
}

/** Whether two copies in one schedule would listen on the same port. */
export function copiesSharePort({ isolate, processes }: Service): boolean {
  return !isolate && processes.some(({ port }) => port !== null);
}
