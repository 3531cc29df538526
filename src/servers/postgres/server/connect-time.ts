import type { ServerAddress } from './address.js';

/** A wrong address should show soon. */
const toUnknownServer = 10_000;
/** A server that is known to be there is only slow, as on a machine whose processors are all taken. */
const toKnownServer = 300_000;

const known = new Set<string>();

type Place = Pick<ServerAddress, 'place'>;

function serverOf({ place }: Place): string {
  return place.replace(/(:\d+)\/.*$/s, '$1');
}

/** Call it when a server has let a session in, or has been started. */
export function markKnown(address: Place): void {
  known.add(serverOf(address));
}

export function connectMilliseconds(address: Place): number {
  return known.has(serverOf(address)) ? toKnownServer : toUnknownServer;
}
