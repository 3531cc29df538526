import type { Socket } from 'node:net';
import pg from 'pg';
import type { ServerAddress } from '../../postgres/server/address.js';
import { connectMilliseconds } from '../../postgres/server/connect-time.js';

/** A connection after its login, for code that speaks the protocol itself. */
export interface RawSession {
  /** Paused. Its errors are ignored, so listen for `close`. */
  readonly socket: Socket;
  /** All that the server has sent since the startup message. It includes the first ReadyForQuery. */
  readonly received: Buffer;
}

/** The parts of the connection of `pg` that the login is taken from. */
interface Internals {
  readonly stream: Socket;
  startup(parameters: { readonly user: string }): void;
  attachListeners(stream: { on(event: string, listener: (chunk: Buffer) => void): void }): void;
}

/**
 * Lets `pg` do TLS and authentication, and then takes its socket. `startupOf` gives the startup message.
 * @throws The error of `pg`, which may quote the user name.
 */
export async function openRawSession(address: ServerAddress, startupOf: (user: string) => Buffer): Promise<RawSession> {
  const { connectionString } = address;
  const client = new pg.Client({
    connectionString,
    connectionTimeoutMillis: connectMilliseconds(address),
    keepAlive: true,
  });
  const { connection } = client as unknown as { connection: Internals };
  const chunks: Buffer[] = [];
  let parse: (chunk: Buffer) => void = () => {};
  const read = (chunk: Buffer) => {
    chunks.push(Buffer.from(chunk));
    parse(chunk);
  };
  const attach = connection.attachListeners.bind(connection);
  connection.attachListeners = (stream) => {
    attach({
      on: (event, listener) => {
        if (event === 'data') parse = listener;
      },
    });
    stream.on('data', read);
  };
  // `pg` would add a client_encoding of its own.
  connection.startup = ({ user }) => connection.stream.write(startupOf(user));
  client.on('error', () => {});
  try {
    await client.connect();
  } catch (error) {
    connection.stream.destroy();
    throw error;
  }
  return { socket: connection.stream.pause().off('data', read), received: Buffer.concat(chunks) };
}
