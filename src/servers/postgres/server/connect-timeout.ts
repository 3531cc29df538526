import type { ServerAddress } from './address.ts';

/** A short timeout, so that a wrong address fails quickly. */
const unknownServerTimeout = 10_000;
/** A long timeout, because a server that is known to exist is probably just slow, as on an overloaded machine. */
const knownServerTimeout = 300_000;

const knownServers = new Set<string>();

type ServerLocation = Pick<ServerAddress, 'place'>;

/** `host:port`, without the database. */
function serverKey({ place }: ServerLocation): string {
  return place.replace(/(:\d+)\/.*$/s, '$1');
}

/** Call this after starting a server or logging in to it. */
export function markServerReachable(address: ServerLocation): void {
  knownServers.add(serverKey(address));
}

export function connectMilliseconds(address: ServerLocation): number {
  return knownServers.has(serverKey(address)) ? knownServerTimeout : unknownServerTimeout;
}
