import { timingSafeEqual } from 'node:crypto';
import { encryptionDeclined, negotiateProtocolVersion, passwordRequest } from './backend-messages.js';
import type { ClientSocket } from './client-socket.js';
import type { MessageBody } from './message-body.js';
import { fatalError } from './wire-error.js';
import { wireLimits } from './wire-limits.js';
import type { WireHints } from './wire-words.js';

export interface Credentials {
  readonly user: string;
  readonly password: string;
  readonly database: string;
}

export type Startup =
  | { readonly kind: 'cancel'; readonly processId: number; readonly secret: number }
  /** The names of the settings are in lower case. */
  | { readonly kind: 'session'; readonly settings: ReadonlyMap<string, string> };

const protocolVersion = 3 << 16;
const cancelRequest = 80877102;
const sslRequest = 80877103;
const gssRequest = 80877104;

/** Reads a new connection up to its cancel request or its correct password. */
export async function readStartup(client: ClientSocket, credentials: Credentials, hints: WireHints): Promise<Startup> {
  const encryptionRequests = new Set([sslRequest, gssRequest]);
  let body = await client.nextStartup();
  let version = body.int32();
  while (encryptionRequests.delete(version)) {
    client.send(encryptionDeclined);
    client.flush();
    body = await client.nextStartup();
    version = body.int32();
  }
  if (version === cancelRequest) return { kind: 'cancel', processId: body.int32(), secret: body.int32() };
  if (version >>> 16 !== 3) {
    const requested = `${version >>> 16}.${version & 0xffff}`;
    throw fatalError('0A000', `unsupported frontend protocol ${requested}: server supports 3.0 to 3.0`);
  }
  const parameters = readParameters(body);
  const extensions = [...parameters.keys()].filter((name) => name.startsWith('_pq_.'));
  if (version !== protocolVersion || extensions.length > 0) {
    client.send(negotiateProtocolVersion(protocolVersion, extensions));
  }
  const user = parameters.get('user') ?? '';
  if (!(await checkPassword(client, credentials.password)) || user !== credentials.user) {
    throw fatalError('28P01', `password authentication failed for user "${user}"`, hints.credentials);
  }
  const database = parameters.get('database') || user;
  if (database !== credentials.database) {
    throw fatalError('3D000', `database "${database}" does not exist`, hints.credentials);
  }
  if (!/^(?:false|off|no|0)$/i.test(parameters.get('replication') ?? 'off')) {
    throw fatalError('0A000', 'inbox-sim does not support replication connections');
  }
  const options = parseOptions(parameters.get('options') ?? '');
  for (const name of ['user', 'database', 'replication', 'options', ...extensions]) parameters.delete(name);
  return { kind: 'session', settings: new Map([...options, ...parameters]) };
}

function readParameters(body: MessageBody): Map<string, string> {
  const parameters = new Map<string, string>();
  for (let name = body.string(); name !== ''; name = body.string()) parameters.set(name.toLowerCase(), body.string());
  body.expectEnd();
  return parameters;
}

/** The password travels as plain text: it stays on loopback, and SCRAM would slow down every start of a program. */
async function checkPassword(client: ClientSocket, password: string): Promise<boolean> {
  client.send(passwordRequest);
  client.flush();
  const { type, body } = await client.next(wireLimits.startupBytes);
  if (type !== 'p') throw fatalError('08P01', `expected password response, got message type ${type.charCodeAt(0)}`);
  const [given, expected] = [Buffer.from(body.string()), Buffer.from(password)];
  return given.length === expected.length && timingSafeEqual(given, expected);
}

/** Reads `-c name=value` and `--name=value`. A backslash escapes the next character. */
function parseOptions(options: string): Map<string, string> {
  const words = (options.match(/(?:\\.|[^\s\\])+/gs) ?? []).map((word) => word.replace(/\\(.)/gs, '$1'));
  const settings = new Map<string, string>();
  for (let word = words.shift(); word !== undefined; word = words.shift()) {
    const option = word === '-c' ? word + (words.shift() ?? '') : word;
    const [, name, value = ''] = /^-[c-]([^=]+)=(.*)$/s.exec(option) ?? [];
    if (!name) throw fatalError('42601', `invalid command-line argument for server process: ${option}`);
    settings.set(name.toLowerCase().replaceAll('-', '_'), value);
  }
  return settings;
}
