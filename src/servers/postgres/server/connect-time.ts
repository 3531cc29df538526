import type { ServerAddress } from './address.js';

/** A short timeout, so that a wrong address fails quickly. */
const toUnknownServer = 10_000;
/** A long timeout, because a server that is known to exist is probably just slow, as on an overloaded machine. */
const toKnownServer = 300_000;

const known = new Set<string>();

type Place = Pick<ServerAddress, 'place'>;

function serverOf({ place }: Place): string {
  return place.replace(/(:\d+)\/.*$/s, '$1');
}

/** Call this after starting a server or logging in to it. */
export function markKnown(address: Place): void {
  known.add(serverOf(address));
}

export function connectMilliseconds(address: Place): number {
  return known.has(serverOf(address)) ? toKnownServer : toUnknownServer;
}
