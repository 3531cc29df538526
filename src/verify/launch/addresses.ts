import type { Address } from '../../servers/wire/kafka/cluster.ts';
import { type Credentials, defaultCredentials } from '../../servers/wire/kafka/sasl/credentials.ts';
import type { Service } from '../service-file/service.ts';
import {
  DATABASE_PARTS,
  type KAFKA_PARTS,
  type POSTGRES_PARTS,
  type PROCESS_PARTS,
  type STUB_PARTS,
} from '../service-file/template.ts';

/** The server addresses for one service instance. */
export interface Addresses {
  readonly postgres: Address | null;
  readonly kafka: Address;
  /** A fault-free port to the same Kafka cluster, for helpers and input commands. */
  readonly clientKafka?: Address;
  readonly registry?: Address;
  readonly stubs: Readonly<Record<string, Address>>;
  /** For a second instance, the ports of the first instance's helpers and, with isolation, their bridge addresses. */
  readonly helpers?: Readonly<Record<string, { readonly port: number; readonly outside: Address | null }>>;
}

type Parts<Names extends readonly string[]> = Readonly<Record<Names[number], string>>;

/**
 * Used as the user name, the password and the default database name. The proxy accepts any credentials, while these
 * would not work on the user's real server.
 */
const placeholderCredential = 'inbox_sim';

function hostAndPort({ host, port }: Address): string {
  return `${host.includes(':') ? `[${host}]` : host}:${port}`;
}

function postgresParts(server: Address, database = placeholderCredential): Parts<typeof POSTGRES_PARTS> {
  const address = hostAndPort(server);
  const host = server.host;
  const port = String(server.port);
  return {
    // SQLAlchemy rejects the scheme `postgres` and, with asyncpg, the parameter `sslmode`. lib/pq reads PGSSLMODE.
    url: `postgresql://${placeholderCredential}:${placeholderCredential}@${address}/${database}`,
    jdbc: `jdbc:postgresql://${address}/${database}`,
    dsn: `host=${host} port=${port} user=${placeholderCredential} password=${placeholderCredential} dbname=${database} sslmode=disable`,
    address,
    host,
    port,
    user: placeholderCredential,
    password: placeholderCredential,
    database,
  };
}

function kafkaParts(broker: Address, credentials: Credentials): Parts<typeof KAFKA_PARTS> {
  return { brokers: hostAndPort(broker), host: broker.host, port: String(broker.port), ...credentials };
}

function httpParts(peer: Address): Parts<typeof STUB_PARTS> & Parts<typeof PROCESS_PARTS> {
  return { url: `http://${hostAndPort(peer)}`, host: peer.host, port: String(peer.port) };
}

/** Returns the values of address templates such as `postgres.url`. `ports` maps process names to ports. */
export function addressValues(
  { postgres, kafka, clientKafka = kafka, registry, stubs }: Addresses,
  ports: ReadonlyMap<string, number>,
  { databases = [], kafka: { credentials = defaultCredentials } }: Pick<Service, 'databases' | 'kafka'>,
): Map<string, string> {
  const withPrefix = (prefix: string, parts: Readonly<Record<string, string>>) =>
    Object.entries(parts).map(([name, value]) => [`${prefix}.${name}`, value] as const);
  return new Map([
    ...(postgres ? withPrefix('postgres', postgresParts(postgres, databases[0])) : []),
    ...databases.flatMap((name) => (postgres ? withPrefix(`databases.${name}`, postgresParts(postgres, name)) : [])),
    ...withPrefix('kafka', kafkaParts(kafka, credentials)),
    ...withPrefix('client.kafka', kafkaParts(clientKafka, credentials)),
    ...(registry ? withPrefix('registry', httpParts(registry)) : []),
    ...Object.entries(stubs).flatMap(([name, stub]) => withPrefix(`stubs.${name}`, httpParts(stub))),
    ...[...ports].flatMap(([name, port]) => withPrefix(`processes.${name}`, httpParts({ host: '127.0.0.1', port }))),
  ]);
}

/** Resolves a template name for a command. `${postgres.url}` and similar names refer to the command's `database`. */
export function valueFor(name: string, database: string | null | undefined, values: ReadonlyMap<string, string>) {
  const part = DATABASE_PARTS.find((part) => name === `postgres.${part}`);
  if (part === undefined || database === undefined) return values.get(name);
  return database === null ? undefined : values.get(`databases.${database}.${part}`);
}
