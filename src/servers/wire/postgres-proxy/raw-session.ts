import type { Socket } from 'node:net';
import pg from 'pg';
import type { ServerAddress } from '../../postgres/server/address.ts';
import { connectMilliseconds } from '../../postgres/server/connect-timeout.ts';

/** An authenticated connection, for code that speaks the wire protocol directly. */
export interface RawSession {
  /** The socket is paused. Its errors are ignored, so listen for `close`. */
  readonly socket: Socket;
  /** Everything that the server sent after the startup message, including the first ReadyForQuery. */
  readonly received: Buffer;
}

/** The `pg` connection internals needed to take over its login. */
interface PgInternals {
  readonly stream: Socket;
  startup(parameters: { readonly user: string }): void;
  attachListeners(stream: { on(event: string, listener: (chunk: Buffer) => void): void }): void;
}

/**
 * Uses `pg` for TLS and authentication, then takes over its socket. `buildStartup` returns the startup message.
 * @throws The `pg` error, which may contain the user name.
 */
export async function openRawSession(
  address: ServerAddress,
  buildStartup: (user: string) => Buffer,
): Promise<RawSession> {
  const { connectionString } = address;
  const client = new pg.Client({
    connectionString,
    connectionTimeoutMillis: connectMilliseconds(address),
    keepAlive: true,
  });
  const { connection } = client as unknown as { connection: PgInternals };
  const chunks: Buffer[] = [];
  let parseWithPg: (chunk: Buffer) => void = () => {};
  const onData = (chunk: Buffer) => {
    chunks.push(Buffer.from(chunk));
    parseWithPg(chunk);
  };
  const attachPgListeners = connection.attachListeners.bind(connection);
  connection.attachListeners = (stream) => {
    attachPgListeners({
      on: (event, listener) => {
        if (event === 'data') parseWithPg = listener;
      },
    });
    stream.on('data', onData);
  };
  // `pg` would add a client_encoding of its own.
  connection.startup = ({ user }) => connection.stream.write(buildStartup(user));
  client.on('error', () => {});
  try {
    await client.connect();
  } catch (error) {
    connection.stream.destroy();
    throw error;
  }
  return { socket: connection.stream.pause().off('data', onData), received: Buffer.concat(chunks) };
}
