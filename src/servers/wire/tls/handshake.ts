import type { Socket } from 'node:net';
import { setImmediate as nextTurn } from 'node:timers/promises';
import type { TLSSocket } from 'node:tls';
import { loadCertificates } from './authority.ts';
import type { TlsRejection } from './tls-rejection.ts';

/** Without `socket` and `rejection`, we closed the connection, or the client left before it got an answer. */
export type TlsOutcome = { readonly socket: TLSSocket } | { readonly socket: null; readonly rejection?: TlsRejection };

/** The content type of a handshake record. Read as the start of a length, it exceeds the limits of both protocols. */
const handshakeRecord = 0x16;
const certificateAlert = /ALERT_.*(?:CERTIFICATE|UNKNOWN_CA)/;

/** Waits for the client's first bytes, and leaves them unread. False if the connection ends first. */
export async function startsWithTls(tcp: Socket): Promise<boolean> {
  const bytes = await readChunk(tcp);
  if (bytes) tcp.unshift(bytes);
  return bytes?.[0] === handshakeRecord;
}

/** Performs the server's side of the handshake, and accepts any client certificate or none. Closes `tcp` if it fails. */
export async function acceptTls(tcp: Socket, applicationProtocol?: string): Promise<TlsOutcome> {
  const clientHello = await readChunk(tcp);
  const certificates = await loadCertificates();
  // A client that has already given up did not reject the certificate. Only the second turn is certain to poll it.
  await nextTurn();
  await nextTurn();
  if (!clientHello || !tcp.readable) {
    tcp.destroy();
    return { socket: null };
  }
  tcp.unshift(clientHello);
  const socket = certificates.secure(tcp, {
    requestCert: true,
    rejectUnauthorized: false,
    ...(applicationProtocol !== undefined && { ALPNProtocols: [applicationProtocol] }),
  });
  const outcome = await new Promise<TlsOutcome>((resolve) => {
    socket
      .once('secure', () => resolve({ socket }))
      .on('error', (error) => resolve({ socket: null, rejection: classifyError(error) }))
      .once('end', () => resolve({ socket: null, rejection: { reason: 'tls-abandoned' } }))
      .once('close', () => resolve({ socket: null }));
  });
  if (!outcome.socket) socket.destroy();
  return outcome;
}

function classifyError({ code = '', reason }: NodeJS.ErrnoException & { reason?: string }): TlsRejection {
  if (certificateAlert.test(code)) return { reason: 'certificate' };
  // Only OpenSSL's errors have a reason. The others mean that the connection was reset.
  return reason === undefined ? { reason: 'tls-abandoned' } : { reason: 'tls-failed', detail: reason };
}

/** Resolves to null if the connection ends first. */
function readChunk(tcp: Socket): Promise<Buffer | null> {
  const chunks = tcp.iterator({ destroyOnReturn: false });
  return chunks.next().then(
    ({ done, value }) => chunks.return?.().then(() => (done ? null : value)),
    () => null,
  );
}
