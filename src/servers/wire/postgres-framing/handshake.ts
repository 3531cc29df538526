// The start of a connection: https://www.postgresql.org/docs/18/protocol-flow.html#PROTOCOL-FLOW-START-UP

import { int32 } from '../../postgres/framing.ts';
import type { MessageReader } from './message-reader.ts';
import { replyType } from './message-types.ts';
import { encodeMessage, stringField } from './messages.ts';
import { sqlState } from './sql-state.ts';

/** Version 3.0. The high 16 bits hold the major version, and the low 16 bits the minor version. */
export const protocolVersion = 3 << 16;

// These codes take the place of the protocol version in the first message.
const cancelRequest = 80877102;
const sslRequest = 80877103;
const gssRequest = 80877104;
const encryptionDeclined = Buffer.from('N');
const tlsAccepted = Buffer.from('S');
const versionFieldBytes = 4;
const falseValue = /^(?:false|off|no|0)$/i;

export type FirstRequest =
  /** `key` is the body of the session's BackendKeyData. */
  | { readonly kind: 'cancel'; readonly key: Buffer }
  /** `parameters` contains null-terminated names and values. */
  | { readonly kind: 'session'; readonly version: number; readonly parameters: Buffer };

/**
 * Reads up to the startup message or a cancel request. Returns null if the client disconnects first. Encryption is
 * declined, unless `startTls` is given: that performs the handshake, and returns a reader for the decrypted messages.
 */
export async function readFirstRequest(
  reader: MessageReader,
  write: (reply: Buffer) => void,
  startTls?: () => Promise<MessageReader | null>,
): Promise<FirstRequest | null> {
  // A client may ask for each kind of encryption only once.
  const encryptionRequests = new Set([sslRequest, gssRequest]);
  for (let body = await reader.startupBody(); body; body = await reader.startupBody()) {
    const version = body.readInt32BE();
    if (version === cancelRequest) return { kind: 'cancel', key: body.subarray(versionFieldBytes) };
    const majorVersion = version >>> 16;
    if (majorVersion === 3) return { kind: 'session', version, parameters: body.subarray(versionFieldBytes) };
    if (!encryptionRequests.delete(version)) {
      const minorVersion = version & 0xffff;
      const requested = `${majorVersion}.${minorVersion}`;
      throw reader.source.notPostgres(
        sqlState.featureNotSupported,
        `unsupported frontend protocol ${requested}: server supports 3.0 to 3.0`,
      );
    }
    if (version === sslRequest && startTls) {
      write(tlsAccepted);
      const decrypted = await startTls();
      return decrypted && readFirstRequest(decrypted, write);
    }
    write(encryptionDeclined);
  }
  return null;
}

/** Removes protocol extensions from `parameters`, and negotiates down to 3.0 if the client asked for more. */
export function negotiateVersion(
  version: number,
  parameters: Map<string, string>,
  write: (reply: Buffer) => void,
): void {
  const extensions = [...parameters.keys()].filter((name) => name.startsWith('_pq_.'));
  for (const name of extensions) parameters.delete(name);
  if (version === protocolVersion && extensions.length === 0) return;
  write(
    encodeMessage(
      replyType.negotiateProtocolVersion,
      int32(protocolVersion),
      int32(extensions.length),
      ...extensions.map(stringField),
    ),
  );
}

export function asksForReplication(parameters: ReadonlyMap<string, string>): boolean {
  return !falseValue.test(parameters.get('replication') ?? 'off');
}
