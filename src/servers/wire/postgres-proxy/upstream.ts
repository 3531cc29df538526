import type { Socket } from 'node:net';
import { type ServerAddress, withoutSecrets } from '../../postgres/server/address.ts';
import type { MessageReader } from '../postgres-framing/message-reader.ts';
import { sqlState } from '../postgres-framing/sql-state.ts';
import { createReader, startupMessage } from './messages.ts';
import { ConnectionRejected } from './proxy-event.ts';
import { openRawSession } from './raw-session.ts';
import type { Rewrites } from './rewrites.ts';

/** The role that the setup and the service use when the URL's user is a superuser. The role names need no quoting. */
export interface RunRole {
  readonly name: string;
  readonly password: string;
  /** A superuser role that this role may assume for a single statement, such as CREATE EXTENSION. */
  readonly superuser: string;
  /** False once the server rejects this role's login. Sessions then log in as the URL's user and switch to the role. */
  canLogIn: boolean;
}

/** A database to which the proxy forwards sessions. */
export interface Upstream {
  /**
   * The name by which clients select this database. Set only if there are several; tables are then reported as
   * `name/table`.
   */
  readonly name?: string;
  /** The server address, including the database name. */
  readonly address: ServerAddress;
  readonly database: string;
  /** The value of the database's `slotNamespaceSetting`, if it has one. */
  readonly slotNamespace?: string | undefined;
  /** The address of a database on the same server that clients do not use. */
  readonly controlAddress: ServerAddress;
  /** Whether the server is temporary, so that roles may be created on it. */
  readonly ownsServer: boolean;
  readonly role: RunRole | null;
  readonly rewrites: Rewrites;
  /** Replaces the rewriting in confine.ts. The text holds the client's bytes as Latin-1. */
  rewriteSql?(text: string, onRewrite: (statement: string) => void): string;
  /** Starts watching new tables. The session that created them waits for this to finish. */
  tablesChanged(): Promise<void>;
}

export interface ServerSide {
  readonly socket: Socket;
  /** Starts with the messages received during login. */
  readonly reader: MessageReader;
}

/** SQLSTATEs for a login denied by the server's access rules, or by URL options that require a superuser. */
const refusedLoginCode = /^(?:28...|42501)$/;

/**
 * Logs in as the run's role, or else as the URL's user. The user and database in `parameters` are ignored.
 * @throws ConnectionRejected
 */
export async function logIn(
  { address, database, role }: Upstream,
  parameters: ReadonlyMap<string, string>,
  maxBytes: number,
): Promise<ServerSide> {
  const asBytes = (text: string) => Buffer.from(text).toString('latin1');
  const options = `${asBytes(address.options)} ${parameters.get('options') ?? ''}`.trim();
  const open = async (loginAddress: ServerAddress, extraParameters: readonly [string, string][] = []) => {
    const buildStartup = (user: string) =>
      startupMessage(
        new Map([
          ...parameters,
          ['options', options],
          ['user', asBytes(user)],
          ['database', asBytes(database)],
          ...extraParameters,
        ]),
      );
    const { socket, received } = await openRawSession(loginAddress, buildStartup);
    return { socket, reader: createReader(socket, maxBytes, received) };
  };
  try {
    if (!role) return await open(address);
    if (role.canLogIn) {
      try {
        return await open(asRole(address, role));
      } catch (error) {
        if (!refusedLoginCode.test((error as { code?: string }).code ?? '')) throw error;
        role.canLogIn = false;
      }
    }
    // A role set in the startup message stays in effect after RESET ROLE.
    return await open(address, [['role', role.name]]);
  } catch (error) {
    const { code, message, severity } = error as { code?: string; message: string; severity?: string };
    const detail = withoutSecrets(message || String(code), address);
    throw new ConnectionRejected(
      { reason: 'server', detail },
      severity && code ? code : sqlState.connectionFailure,
      detail,
    );
  }
}

/** Sets the credentials as query parameters, which override the URL's user and password. */
export function asRole(address: ServerAddress, { name, password }: Pick<RunRole, 'name' | 'password'>): ServerAddress {
  // Splits at the first question mark only.
  const [base, query] = address.connectionString.split(/\?(.*)/s);
  const parameters = new URLSearchParams(query);
  parameters.set('user', name);
  parameters.set('password', password);
  return { ...address, connectionString: `${base}?${parameters}` };
}

/** Qualifies a table or publication name with its database for reports. */
export function reportedName({ name: database }: Pick<Upstream, 'name'>, name: string): string {
  return database === undefined ? name : `${database}/${name}`;
}
