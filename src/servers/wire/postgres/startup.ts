import { timingSafeEqual } from 'node:crypto';
import { asksForReplication, negotiateVersion } from '../postgres-framing/handshake.ts';
import { requestType } from '../postgres-framing/message-types.ts';
import { sqlState } from '../postgres-framing/sql-state.ts';
import { passwordRequest } from './backend-messages.ts';
import type { ClientSocket } from './client-socket.ts';
import { MessageBody } from './message-body.ts';
import { fatalError } from './wire-error.ts';
import type { WireHints } from './wire-hints.ts';
import { wireLimits } from './wire-limits.ts';

export interface Credentials {
  readonly user: string;
  readonly password: string;
  readonly database: string;
}

export type Startup =
  | { readonly kind: 'cancel'; readonly processId: number; readonly secret: number }
  /** The names of the settings are in lowercase. */
  | { readonly kind: 'session'; readonly settings: ReadonlyMap<string, string> };

/** Reads a new connection up to its cancel request or its correct password. */
export async function readStartup(client: ClientSocket, credentials: Credentials, hints: WireHints): Promise<Startup> {
  const request = await client.firstRequest();
  if (request.kind === 'cancel') {
    const key = new MessageBody(request.key);
    return { kind: 'cancel', processId: key.int32(), secret: key.int32() };
  }
  const parameters = readParameters(new MessageBody(request.parameters));
  negotiateVersion(request.version, parameters, (reply) => client.send(reply));
  const user = parameters.get('user') ?? '';
  if (!(await checkPassword(client, credentials.password)) || user !== credentials.user) {
    throw fatalError(sqlState.invalidPassword, `password authentication failed for user "${user}"`, hints.credentials);
  }
  return { kind: 'session', settings: readSettings(parameters, credentials.database, hints.credentials) };
}

/** Returns the settings among the startup parameters. @throws WireError unless they ask for a session of `ownDatabase`. */
export function readSettings(
  parameters: ReadonlyMap<string, string>,
  ownDatabase: string,
  hint?: string,
): Map<string, string> {
  const database = parameters.get('database') || parameters.get('user');
  if (database !== ownDatabase) {
    throw fatalError(sqlState.invalidCatalogName, `database "${database}" does not exist`, hint);
  }
  if (asksForReplication(parameters)) {
    throw fatalError(sqlState.featureNotSupported, 'inbox-sim does not support replication connections');
  }
  const options = parseOptions(parameters.get('options') ?? '');
  const settings = [...parameters].filter(([name]) => !['user', 'database', 'replication', 'options'].includes(name));
  return new Map([...options, ...settings]);
}

export function readParameters(body: MessageBody): Map<string, string> {
  const parameters = new Map<string, string>();
  for (let name = body.string(); name !== ''; name = body.string()) parameters.set(name.toLowerCase(), body.string());
  body.expectEnd();
  return parameters;
}

/** Uses cleartext authentication: the password never leaves loopback, and SCRAM would slow down every handler start. */
async function checkPassword(client: ClientSocket, password: string): Promise<boolean> {
  client.send(passwordRequest);
  client.flush();
  const { type, body } = await client.nextMessage(wireLimits.startupBytes);
  if (type !== requestType.password)
    throw fatalError(sqlState.protocolViolation, `expected password response, got message type ${type.charCodeAt(0)}`);
  const given = Buffer.from(body.string());
  const expected = Buffer.from(password);
  return given.length === expected.length && timingSafeEqual(given, expected);
}

const optionWord = /(?:\\.|[^\s\\])+/gs;
const escapedCharacter = /\\(.)/gs;
const settingOption = /^-[c-]([^=]+)=(.*)$/s;

/** Reads `-c name=value` and `--name=value`. A backslash escapes the next character. */
function parseOptions(options: string): Map<string, string> {
  const words = (options.match(optionWord) ?? []).map((word) => word.replace(escapedCharacter, '$1'));
  const settings = new Map<string, string>();
  for (let word = words.shift(); word !== undefined; word = words.shift()) {
    const option = word === '-c' ? word + (words.shift() ?? '') : word;
    const [, name, value = ''] = settingOption.exec(option) ?? [];
    if (!name) throw fatalError(sqlState.syntaxError, `invalid command-line argument for server process: ${option}`);
    settings.set(name.toLowerCase().replaceAll('-', '_'), value);
  }
  return settings;
}
