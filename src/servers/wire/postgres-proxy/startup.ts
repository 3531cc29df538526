import type { Socket } from 'node:net';
import { asksForReplication, negotiateVersion } from '../postgres-framing/handshake.ts';
import { sqlState } from '../postgres-framing/sql-state.ts';
import type { ProxyClient } from './proxy-client.ts';
import { brokenMessage, ConnectionRejected } from './proxy-event.ts';

export type Startup =
  /** `key` is the body of the session's BackendKeyData. */
  | { readonly kind: 'cancel'; readonly key: Buffer }
  | { readonly kind: 'session'; readonly parameters: Map<string, string>; readonly isReplication: boolean };

/**
 * Reads a new connection up to its startup message. Returns null if the client disconnects first.
 * @throws ConnectionRejected
 */
export async function readStartup(client: ProxyClient): Promise<Startup | null> {
  const request = await client.readFirstRequest();
  return request?.kind === 'session'
    ? parseSessionStartup(client.socket, request.version, request.parameters.toString('latin1'))
    : request;
}

/** Each name and each value ends with a null byte, and so does the list. */
const parameterList = /^(?:[^\0]+\0[^\0]*\0)*\0$/;
const nameAndValue = /([^\0]+)\0([^\0]*)\0/g;

function parseSessionStartup(client: Socket, version: number, text: string): Startup {
  if (!parameterList.test(text)) throw brokenMessage('invalid startup packet layout');
  const parameters = new Map([...text.matchAll(nameAndValue)].map(([, name = '', value = '']) => [name, value]));
  const isReplication = parameters.get('replication') === 'database';
  // Physical replication would expose every database on the server.
  if (!isReplication && asksForReplication(parameters)) {
    throw new ConnectionRejected(
      { reason: 'physical-replication' },
      sqlState.featureNotSupported,
      'inbox-sim supports only logical replication',
    );
  }
  negotiateVersion(version, parameters, (reply) => client.write(reply));
  return { kind: 'session', parameters, isReplication };
}
