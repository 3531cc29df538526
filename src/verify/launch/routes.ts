import type { Address } from '../../servers/wire/kafka/cluster.ts';
import type { Service } from '../service-file/service.ts';
import type { Addresses } from './addresses.ts';

/** Maps each port inside a namespace to the external server that it forwards to. */
export type Routes = ReadonlyMap<number, Address>;

/**
 * Assigns each server a port inside the namespace: the fixed port from the service file, or else the same port as
 * outside.
 */
export function planRoutes(service: Service, outside: Addresses): { routes: Routes; inside: Addresses } {
  // The broker advertises its external port in its metadata, so clients switch to that port after their first request.
  const routes = new Map([[outside.kafka.port, outside.kafka]]);
  const route = (server: Address, fixedPort: number | null = null): Address => {
    const port = fixedPort ?? server.port;
    routes.set(port, server);
    return { host: server.host, port };
  };
  const stubs = Object.entries(outside.stubs).map(([name, stub]) => [
    name,
    route(stub, service.stubs.find((candidate) => candidate.name === name)?.port),
  ]);
  for (const helper of Object.values(outside.helpers ?? {})) if (helper.outside) route(helper.outside, helper.port);
  const inside = {
    ...(outside.clientKafka && { clientKafka: route(outside.clientKafka) }),
    ...(outside.registry && { registry: route(outside.registry, service.registry?.port) }),
    postgres: outside.postgres && route(outside.postgres, service.postgres.port),
    kafka: route(outside.kafka, service.kafka.port),
    stubs: Object.fromEntries(stubs),
  };
  return { routes, inside };
}
