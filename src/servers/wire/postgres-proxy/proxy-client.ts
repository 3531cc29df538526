import type { Socket } from 'node:net';
import { type FirstRequest, readFirstRequest } from '../postgres-framing/handshake.ts';
import type { MessageReader } from '../postgres-framing/message-reader.ts';
import { sqlState } from '../postgres-framing/sql-state.ts';
import { acceptTls, startsWithTls } from '../tls/handshake.ts';
import { createReader } from './messages.ts';
import { ConnectionRejected } from './proxy-event.ts';

/** The ALPN name, which libpq requires with `sslnegotiation=direct`. */
const applicationProtocol = 'postgresql';

/** A client's connection to the proxy. `socket` and `reader` change once, if the client starts TLS. */
export class ProxyClient {
  private readonly tcp: Socket;
  private readonly maxMessageBytes: number;
  socket: Socket;
  reader: MessageReader;
  #isInHandshake = false;

  constructor(tcp: Socket, maxMessageBytes: number) {
    this.tcp = tcp;
    this.maxMessageBytes = maxMessageBytes;
    this.socket = tcp;
    this.reader = createReader(tcp, maxMessageBytes);
  }

  /**
   * A client starts TLS with an SSLRequest or, since PostgreSQL 17, directly. Returns null if it disconnects first.
   * @throws ConnectionRejected
   */
  async readFirstRequest(): Promise<FirstRequest | null> {
    const write = (reply: Buffer) => this.socket.write(reply);
    if (!(await startsWithTls(this.tcp))) return readFirstRequest(this.reader, write, () => this.#startTls());
    const decrypted = await this.#startTls();
    return decrypted && readFirstRequest(decrypted, write);
  }

  /** Closes the connection if it is in a TLS handshake, during which no error message can be sent. */
  abortHandshake(): void {
    if (this.#isInHandshake) this.tcp.destroy();
  }

  /** Sends a TCP reset, which a TLS socket cannot do itself. */
  reset(): void {
    this.tcp.resetAndDestroy();
  }

  async #startTls(): Promise<MessageReader | null> {
    this.#isInHandshake = true;
    const outcome = await acceptTls(this.tcp, applicationProtocol);
    this.#isInHandshake = false;
    if (!outcome.socket) {
      this.tcp.destroy();
      if (!outcome.rejection) return null;
      throw new ConnectionRejected(outcome.rejection, sqlState.protocolViolation, 'could not accept SSL connection');
    }
    this.socket = outcome.socket;
    this.reader = createReader(outcome.socket, this.maxMessageBytes);
    return this.reader;
  }
}
