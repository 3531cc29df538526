import type { Address } from '../../../servers/wire/kafka/cluster.js';
import type { Service } from '../../service-file/service.js';
import type { Addresses } from '../addresses.js';

/** A port inside a namespace, and the server outside to which it leads. */
export type Routes = ReadonlyMap<number, Address>;

/** A server has the same port inside as outside, unless the service has a fixed one for it. */
export function routesOf(service: Service, outside: Addresses): { routes: Routes; inside: Addresses } {
  // The broker names its outer port in its metadata, so clients go there after their first request.
  const routes = new Map([[outside.kafka.port, outside.kafka]]);
  const route = (server: Address, fixed: number | null = null): Address => {
    const port = fixed ?? server.port;
    routes.set(port, server);
    return { host: server.host, port };
  };
  const stubs = Object.entries(outside.stubs).map(([name, stub]) => [
    name,
    route(stub, service.stubs.find((each) => each.name === name)?.port),
  ]);
  for (const helper of Object.values(outside.helpers ?? {})) if (helper.outside) route(helper.outside, helper.port);
  const inside = {
    ...(outside.clientKafka && { clientKafka: route(outside.clientKafka) }),
    postgres: outside.postgres && route(outside.postgres, service.postgres.port),
    kafka: route(outside.kafka, service.kafka.port),
    stubs: Object.fromEntries(stubs),
  };
  return { routes, inside };
}
