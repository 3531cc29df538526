import type { Socket } from 'node:net';
import { encryptionDeclined, negotiateProtocolVersion } from '../postgres/backend-messages.js';
import { type MessageReader, protocolVersion } from './messages.js';
import { brokenMessage, Refused } from './proxy-event.js';

export type Startup =
  /** `key` is the body of the session's BackendKeyData. */
  | { readonly kind: 'cancel'; readonly key: Buffer }
  | { readonly kind: 'session'; readonly parameters: Map<string, string> };

const cancelRequest = 80877102;
const sslRequest = 80877103;
const gssRequest = 80877104;

/** PostgreSQL's MAX_STARTUP_PACKET_LENGTH. */
const maxStartupBytes = 10_000;

/** Reads a new connection up to its startup message. Null if the client leaves first. @throws Refused */
export async function readStartup(client: Socket, reader: MessageReader): Promise<Startup | null> {
  const encryptionRequests = new Set([sslRequest, gssRequest]);
  for (;;) {
    const length = (await reader.bytes(4))?.readInt32BE();
    if (length === undefined) return null;
    if (length < 8 || length > maxStartupBytes) {
      throw new Refused({ reason: 'not-postgres' }, '08P01', 'invalid length of startup packet');
    }
    const body = await reader.bytes(length - 4);
    if (!body) return null;
    const version = body.readInt32BE();
    if (version === cancelRequest) return { kind: 'cancel', key: body.subarray(4) };
    if (!encryptionRequests.delete(version)) return sessionOf(client, version, body.toString('latin1', 4));
    client.write(encryptionDeclined);
  }
}

function sessionOf(client: Socket, version: number, text: string): Startup {
  if (version >>> 16 !== 3) {
    const message = `unsupported frontend protocol ${version >>> 16}.${version & 0xffff}`;
    throw new Refused({ reason: 'not-postgres' }, '0A000', message);
  }
  if (!/^(?:[^\0]+\0[^\0]*\0)*\0$/.test(text)) throw brokenMessage('invalid startup packet layout');
  const parameters = new Map(
    [...text.matchAll(/([^\0]+)\0([^\0]*)\0/g)].map(([, name = '', value = '']) => [name, value]),
  );
  // A slot would outlive the run, and a physical connection would read all databases of the server.
  if (!/^(?:false|off|no|0)$/i.test(parameters.get('replication') ?? 'off')) {
    throw new Refused({ reason: 'replication' }, '0A000', 'inbox-sim does not support replication connections');
  }
  const extensions = [...parameters.keys()].filter((name) => name.startsWith('_pq_.'));
  if (version !== protocolVersion || extensions.length > 0) {
    client.write(negotiateProtocolVersion(protocolVersion, extensions));
  }
  for (const name of extensions) parameters.delete(name);
  return { kind: 'session', parameters };
}
