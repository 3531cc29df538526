import type { Socket } from 'node:net';
import { type ServerAddress, withoutSecrets } from '../../postgres/server/address.js';
import type { MessageReader } from '../postgres-framing/message-reader.js';
import { readerOf, startupMessage } from './messages.js';
import { Refused } from './proxy-event.js';
import { openRawSession } from './raw-session.js';
import type { Rewrites } from './rewrites.js';

/** The role as which the setup and the service work on a superuser's server. Its names need no quotes. */
export interface RunRole {
  readonly name: string;
  readonly password: string;
  /** A role that it may take for one statement, such as CREATE EXTENSION. */
  readonly superuser: string;
  /** False once the server has refused its login. A session then logs in as the URL's user, and takes the role. */
  canLogIn: boolean;
}

/** A database that the sessions of a proxy are led to. */
export interface Upstream {
  /** Only if the proxy has several: the name by which clients choose it. Its tables are reported as `name/table`. */
  readonly name?: string;
  /** Names the database too. */
  readonly address: ServerAddress;
  readonly database: string;
  /** The server is thrown away after the run, so roles may be created in it. */
  readonly ownsServer: boolean;
  readonly role: RunRole | null;
  readonly rewrites: Rewrites;
  /** Watches new tables. The session that has created them waits for it. */
  tablesChanged(): Promise<void>;
}

export interface ServerSide {
  readonly socket: Socket;
  /** Begins with the messages of the login. */
  readonly reader: MessageReader;
}

/** The server's rules of access do not let this user in, or the URL's options need a superuser. */
const refusedLogin = /^(?:28...|42501)$/;

/**
 * Logs in as the role of the run, or else as the user of the address, whatever user and database `parameters` name.
 * @throws Refused
 */
export async function logIn(
  { address, database, role }: Upstream,
  parameters: ReadonlyMap<string, string>,
  maxBytes: number,
): Promise<ServerSide> {
  const asBytes = (text: string) => Buffer.from(text).toString('latin1');
  const options = `${asBytes(address.options)} ${parameters.get('options') ?? ''}`.trim();
  const open = async (as: ServerAddress, last: readonly [string, string][] = []) => {
    const startupOf = (user: string) =>
      startupMessage(
        new Map([...parameters, ['options', options], ['user', asBytes(user)], ['database', database], ...last]),
      );
    const { socket, received } = await openRawSession(as, startupOf);
    return { socket, reader: readerOf(socket, maxBytes, received) };
  };
  try {
    if (!role) return await open(address);
    if (role.canLogIn) {
      try {
        return await open(asRole(address, role));
      } catch (error) {
        if (!refusedLogin.test((error as { code?: string }).code ?? '')) throw error;
        role.canLogIn = false;
      }
    }
    // RESET ROLE returns to a role that the startup message has set.
    return await open(address, [['role', role.name]]);
  } catch (error) {
    const { code, message, severity } = error as { code?: string; message: string; severity?: string };
    const detail = withoutSecrets(message || String(code), address);
    throw new Refused({ reason: 'server', detail }, severity && code ? code : '08006', detail);
  }
}

/** The parameters of a URL override its user and password. */
function asRole(address: ServerAddress, { name, password }: RunRole): ServerAddress {
  const [base, query] = address.connectionString.split(/\?(.*)/s);
  const parameters = new URLSearchParams(query);
  parameters.set('user', name);
  parameters.set('password', password);
  return { ...address, connectionString: `${base}?${parameters}` };
}

/** How a table or a publication is reported. */
export function reportedName({ name: database }: Pick<Upstream, 'name'>, name: string): string {
  return database === undefined ? name : `${database}/${name}`;
}
