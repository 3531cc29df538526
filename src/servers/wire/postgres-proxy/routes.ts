import type { ServerAddress } from '../../postgres/server/address.ts';
import { sqlState } from '../postgres-framing/sql-state.ts';
import { ConnectionRejected } from './proxy-event.ts';
import type { Upstream } from './upstream.ts';

/** The names in a client's startup message. */
export interface Login {
  readonly user: string;
  readonly database: string;
}

/** Where a client's session goes. Sessions of the same database must get the same `upstream` object. */
export interface Route {
  readonly upstream: Upstream;
  /** The upstream's address, with the credentials for this session. */
  readonly address: ServerAddress;
}

/** PostgreSQL truncates longer names. */
const maxNameBytes = 63;

export function readLogin(parameters: ReadonlyMap<string, string>): Login {
  const read = (key: string) => Buffer.from(parameters.get(key) ?? '', 'latin1').toString('utf8', 0, maxNameBytes);
  // As in PostgreSQL, the database name defaults to the user name.
  return { user: read('user'), database: read('database') || read('user') };
}

/**
 * Selects one of a fixed list of databases. An unnamed database accepts every client.
 * @throws ConnectionRejected
 */
export function routeByName(upstreams: readonly Upstream[], { database: name }: Login): Route {
  const upstream = upstreams.find((candidate) => candidate.name === undefined || candidate.name === name);
  if (upstream) return { upstream, address: upstream.address };
  const known = upstreams.flatMap((candidate) => candidate.name ?? []);
  const message = `database "${name}" does not exist; inbox-sim has ${known.join(', ')}`;
  throw new ConnectionRejected({ reason: 'unknown-database', name, known }, sqlState.invalidCatalogName, message);
}
