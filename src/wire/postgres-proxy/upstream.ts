import type { Socket } from 'node:net';
import { type ServerAddress, withoutSecrets } from '../../postgres/server/address.js';
import { MessageReader, startupMessage } from './messages.js';
import { Refused } from './proxy-event.js';
import { openRawSession } from './raw-session.js';

/** The one database that all sessions of a proxy are led to. */
export interface Upstream {
  /** Names the database too. */
  readonly address: ServerAddress;
  readonly database: string;
  /** The server is thrown away after the run, so roles may be created in it. */
  readonly ownsServer: boolean;
  /** Watches new tables. The session that has created them waits for it. */
  tablesChanged(): Promise<void>;
}

export interface ServerSide {
  readonly socket: Socket;
  /** Begins with the messages of the login. */
  readonly reader: MessageReader;
}

/** Logs in as the user of the address, whatever user and database `parameters` name. @throws Refused */
export async function logIn(
  { address, database }: Upstream,
  parameters: ReadonlyMap<string, string>,
  maxBytes: number,
): Promise<ServerSide> {
  const asBytes = (text: string) => Buffer.from(text).toString('latin1');
  const options = `${asBytes(address.options)} ${parameters.get('options') ?? ''}`.trim();
  const startupOf = (user: string) =>
    startupMessage(new Map([...parameters, ['options', options], ['user', asBytes(user)], ['database', database]]));
  try {
    const { socket, received } = await openRawSession(address, startupOf);
    return { socket, reader: new MessageReader(socket, maxBytes, received) };
  } catch (error) {
    const { code, message, severity } = error as { code?: string; message: string; severity?: string };
    const detail = withoutSecrets(message || String(code), address);
    throw new Refused({ reason: 'server', detail }, severity && code ? code : '08006', detail);
  }
}
