import type { Address } from '../../servers/wire/kafka/cluster.js';
import {
  DATABASE_PARTS,
  type KAFKA_PARTS,
  type POSTGRES_PARTS,
  type PROCESS_PARTS,
  type STUB_PARTS,
} from '../service-file/template.js';

/** Where one copy of the service finds its servers. */
export interface Addresses {
  readonly postgres: Address | null;
  readonly kafka: Address;
  /** The same Kafka for helpers and the commands of the input, where no fault reaches them. */
  readonly clientKafka?: Address;
  readonly stubs: Readonly<Record<string, Address>>;
  /** For a second copy: the port of each helper of the first, and with isolation the address that leads there. */
  readonly helpers?: Readonly<Record<string, { readonly port: number; readonly outside: Address | null }>>;
}

type Parts<Names extends readonly string[]> = Readonly<Record<Names[number], string>>;

/** The user, the password and the name of an only database. The proxy accepts any, and the user's own server does not know these. */
const login = 'inbox_sim';

function hostAndPort({ host, port }: Address): string {
  return `${host.includes(':') ? `[${host}]` : host}:${port}`;
}

function postgresParts(server: Address, database = login): Parts<typeof POSTGRES_PARTS> {
  const [address, host, port] = [hostAndPort(server), server.host, String(server.port)];
  return {
    // SQLAlchemy rejects the scheme `postgres` and, with asyncpg, the parameter `sslmode`. lib/pq reads PGSSLMODE.
    url: `postgresql://${login}:${login}@${address}/${database}`,
    jdbc: `jdbc:postgresql://${address}/${database}`,
    dsn: `host=${host} port=${port} user=${login} password=${login} dbname=${database} sslmode=disable`,
    address,
    host,
    port,
    user: login,
    password: login,
    database,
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
  { postgres, kafka, clientKafka = kafka, stubs }: Addresses,
  ports: ReadonlyMap<string, number>,
  databases: readonly string[] = [],
): Map<string, string> {
  const under = (prefix: string, parts: Readonly<Record<string, string>>) =>
    Object.entries(parts).map(([name, value]) => [`${prefix}.${name}`, value] as const);
  return new Map([
    ...(postgres ? under('postgres', postgresParts(postgres, databases[0])) : []),
    ...databases.flatMap((name) => (postgres ? under(`databases.${name}`, postgresParts(postgres, name)) : [])),
    ...under('kafka', kafkaParts(kafka)),
    ...under('client.kafka', kafkaParts(clientKafka)),
    ...Object.entries(stubs).flatMap(([name, stub]) => under(`stubs.${name}`, httpParts(stub))),
    ...[...ports].flatMap(([name, port]) => under(`processes.${name}`, httpParts({ host: '127.0.0.1', port }))),
  ]);
}

/** The value of a template for a command with this `database`, which its `${postgres.url}` and the like stand for. */
export function valueFor(name: string, database: string | null | undefined, values: ReadonlyMap<string, string>) {
  const part = DATABASE_PARTS.find((each) => name === `postgres.${each}`);
  if (part === undefined || database === undefined) return values.get(name);
  return database === null ? undefined : values.get(`databases.${database}.${part}`);
}
