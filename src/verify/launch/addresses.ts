import type { Address } from '../../servers/wire/kafka/cluster.js';
import type { KAFKA_PARTS, POSTGRES_PARTS, PROCESS_PARTS, STUB_PARTS } from '../service-file/template.js';

/** Where one copy of the service finds its servers. */
export interface Addresses {
  readonly postgres: Address | null;
  readonly kafka: Address;
  readonly stubs: Readonly<Record<string, Address>>;
}

type Parts<Names extends readonly string[]> = Readonly<Record<Names[number], string>>;

/** The user, the password and the database. The proxy accepts any, and the user's own server does not know these. */
const login = 'inbox_sim';

function hostAndPort({ host, port }: Address): string {
  return `${host.includes(':') ? `[${host}]` : host}:${port}`;
}

function postgresParts(server: Address): Parts<typeof POSTGRES_PARTS> {
  const [address, host, port] = [hostAndPort(server), server.host, String(server.port)];
  return {
    // SQLAlchemy rejects the scheme `postgres` and, with asyncpg, the parameter `sslmode`. lib/pq reads PGSSLMODE.
    url: `postgresql://${login}:${login}@${address}/${login}`,
    jdbc: `jdbc:postgresql://${address}/${login}`,
    dsn: `host=${host} port=${port} user=${login} password=${login} dbname=${login} sslmode=disable`,
    address,
    host,
    port,
    user: login,
    password: login,
    database: login,
  };
}

function kafkaParts(broker: Address): Parts<typeof KAFKA_PARTS> {
  return { brokers: hostAndPort(broker), host: broker.host, port: String(broker.port) };
}

function httpParts(peer: Address): Parts<typeof STUB_PARTS> & Parts<typeof PROCESS_PARTS> {
  return { url: `http://${hostAndPort(peer)}`, host: peer.host, port: String(peer.port) };
}

/** The values of the templates that name an address, such as `postgres.url`. `ports` are those of the processes. */
export function addressValues(
  { postgres, kafka, stubs }: Addresses,
  ports: ReadonlyMap<string, number>,
): Map<string, string> {
  const under = (prefix: string, parts: Readonly<Record<string, string>>) =>
    Object.entries(parts).map(([name, value]) => [`${prefix}.${name}`, value] as const);
  return new Map([
    ...(postgres ? under('postgres', postgresParts(postgres)) : []),
    ...under('kafka', kafkaParts(kafka)),
    ...Object.entries(stubs).flatMap(([name, stub]) => under(`stubs.${name}`, httpParts(stub))),
    ...[...ports].flatMap(([name, port]) => under(`processes.${name}`, httpParts({ host: '127.0.0.1', port }))),
  ]);
}
