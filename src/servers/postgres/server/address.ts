import pg from 'pg';
import { ServerUnavailable } from './unavailable.ts';

/** A parsed `postgres://` URL. */
export interface ServerAddress {
  /** May contain the password. Never print it. */
  readonly connectionString: string;
  /** Overrides the database in `connectionString`, where `pg` cannot decode every name. */
  readonly database?: string;
  /** The URL's `options` parameter: settings in the form `-c name=value`. */
  readonly options: string;
  /** `host:port/database`, which is safe to print. */
  readonly place: string;
  /** The password and the user name, to be masked in all output. */
  readonly secrets: readonly string[];
}

/** URL parameters that the engine controls itself. */
const reservedParameters = [
  'options',
  'application_name',
  'fallback_application_name',
  'query_timeout',
  'client_encoding',
];

/**
 * Parses a `postgres://` URL. As in psql, missing parts come from the environment (`PGUSER`, `PGPASSWORD`, ...).
 * @throws ServerUnavailable with the reason `bad-url` or `certificate`. The error never quotes the URL.
 */
export function readAddress(url: string): ServerAddress {
  const firstQuestionMark = /\?(.*)/s;
  const [base = '', query = ''] = url.trim().split(firstQuestionMark);
  if (!/^postgres(?:ql)?:\/\//.test(base)) throw new ServerUnavailable('bad-url', '');
  const parameters = new URLSearchParams(query);
  const options = parameters.get('options') ?? '';
  for (const name of reservedParameters) parameters.delete(name);
  // Give sslmode=require its psql meaning: encrypt, but do not verify the server's certificate.
  if (parameters.has('sslmode') && !parameters.has('uselibpqcompat')) parameters.set('uselibpqcompat', 'true');
  const connectionString = `${base}?${parameters}`;
  try {
    const { host, port, database, user, password } = new pg.Client({ connectionString });
    const secrets = [password, user].filter((secret) => typeof secret === 'string' && secret !== '') as string[];
    return { connectionString, options, place: `${host}:${port}/${database}`, secrets };
  } catch (error) {
    // Drop the error of `pg`, because it quotes the URL.
    const reason = (error as { code?: unknown }).code === 'ENOENT' ? 'certificate' : 'bad-url';
    throw new ServerUnavailable(reason, '');
  }
}

/** Captures the part before the path. */
const urlUpToQuery = /^(\w+:\/\/[^/?]*)[^?]*/;
const pathAfterPort = /(?<=:\d+)\/.*$/s;

/** Returns the address of another database with the same server and user. */
export function inDatabase(address: ServerAddress, database: string): ServerAddress {
  return {
    ...address,
    database,
    connectionString: address.connectionString.replace(urlUpToQuery, `$1/${encodeURIComponent(database)}`),
    place: address.place.replace(pathAfterPort, () => `/${database}`),
  };
}

export function withoutSecrets(text: string, { secrets }: ServerAddress): string {
  return secrets.reduce((clean, secret) => clean.replaceAll(secret, '***'), text);
}
