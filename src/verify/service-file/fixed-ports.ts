import type { Service } from './service.ts';

/** Whether two schedules would need the same host port. With isolation, each instance has its own ports. */
export function schedulesSharePort(service: Service): boolean {
  const { isolate, postgres, kafka, registry = { port: null }, processes, helpers, stubs } = service;
  return !isolate && [postgres, kafka, registry, ...processes, ...helpers, ...stubs].some(({ port }) => port !== null);
}

/** Whether two instances in one schedule would listen on the same port. */
export function instancesSharePort({ isolate, processes }: Service): boolean {
  return !isolate && processes.some(({ port }) => port !== null);
}
