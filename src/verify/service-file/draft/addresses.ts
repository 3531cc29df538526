// Rewrites the addresses and credentials in a container's settings as templates. An address that has no template is
// removed, so that the service cannot reach a real server.

import { isIPv4, isIPv6 } from 'node:net';
import { escapeTemplate } from '../template.ts';
import { findOtherBrokerPorts } from './broker-ports.ts';
import type { Container } from './compose.ts';
import { isPrivate, type PrivateValues } from './private-values.ts';
import type { Role } from './roles.ts';

/** The `.invalid` domain never resolves. */
export const removedAddress = 'removed.invalid';

/** What all containers share. The mappers add the databases, stubs and peers that they find. */
export interface Network {
  readonly roles: ReadonlyMap<Container, Role>;
  readonly values: PrivateValues;
  readonly databases: Database[];
  readonly stubs: Set<string>;
  readonly reached: Set<Container>;
}

export function createNetwork(roles: Network['roles'], values: PrivateValues): Network {
  return { roles, values, databases: [], stubs: new Set(), reached: new Set() };
}

export interface Database {
  /** Its unique name in the draft. */
  readonly key: string;
  /** Revealed, so it must not be written. */
  readonly name: string;
  readonly server: Container | undefined;
}

interface Target {
  readonly role: Role | 'self';
  readonly container?: Container | undefined;
}

const nameHints: readonly (readonly [RegExp, Role])[] = [
  [/SCHEMA_?REG/, 'registry'],
  [/REGISTRY|CONNECT_|ZOOKEEPER|MONGO|MYSQL|MARIA|CLICKHOUSE|INFLUX|RABBIT|AMQP|MQTT|CELERY|JMX/, 'unsupported'],
  [/REDIS/, 'redis'],
  [/KAFKA|BROKER|BOOTSTRAP|REDPANDA/, 'kafka'],
  [/POSTGRES|(?:^|_)(?:PG|DB)|DATABASE|DATASOURCE/, 'postgres'],
];
const defaultPorts: Readonly<Record<string, Role>> = { 5432: 'postgres', 9092: 'kafka' };
const addressName =
  /(?:HOST(?:NAME)?|SERVER|ADDR(?:ESS)?(?:ES)?|BROKER|BOOTSTRAP|ENDPOINT|UR[LI]|DOMAIN|DSN|NODE|(?:^|_)IP)S?$/;
const partName =
  /^(.*?)_*(HOST(?:NAME)?|SERVER|ADDR(?:ESS)?|PORT|USER(?:_?NAME)?|PASS(?:WORD)?|PWD|(?:DB_?|DATABASE_)?NAME|DB|DATABASE)$/;
const ownHost = /^(?:|0\.0\.0\.0|\[::1?\]|[+*]|localhost|127\.0\.0\.1|host\.docker\.internal)$/;
/** Lowercase packages, followed by a capitalized name. */
const className = /^(?:[a-z][a-z\d_]*\.){2,}[A-Z]\w*[a-z]\w*$/;
/** A setting that says where to listen, or whose name mentions no other server. */
const ownHostName = /^(?:(?:APP|HTTP|SERVER|SERVICE|API|WEB)_)*HOST$|(?:^|_)(?:LISTEN|BIND)(?:_|$)/;
const commonDomain = /\.(?:[a-z]{2}|com|net|org|cloud|internal|local)\.?$/i;
const urlPattern = /^([\w+:]+):\/\/(?:.*@)?([^/?#;\s]*)([^?#;\s]*)(?:[?;]([^#\s]*))?/;
const hostAndPort = /^(\[.*\]|[^:]*)(?::(\d*))?$/;
const hostList = /^(?:(?:[A-Za-z][\w.-]*|\d+(?:\.\d+){3}|\[[\da-f:]+\]|):\d{2,5}(?:[,; ]+|$))+$/;
const anyAddress = /:\/\/|\b\d+(?:\.\d+){3}\b|[a-z][\w.-]*:\d{2,5}\b|@tcp\(/i;
/** The draft can write these schemes for a private URL, because they only select a protocol or a driver. */
const standardScheme =
  /^(?:http|ws|grpc|tcp|redis|kafka|PLAINTEXT|(?:jdbc:|r2dbc:)?postgres(?:ql)?(?:\+(?:asyncpg|psycopg2?))?)$/;
const connectionParts: readonly (readonly [RegExp, string])[] = [
  [/^(?:host|server)$/i, 'host'],
  [/^port$/i, 'port'],
  [/^(?:user ?(?:name|id)?|uid)$/i, 'user'],
  [/^(?:password|pwd)$/i, 'password'],
  [/^(?:dbname|database)$/i, 'database'],
];

const template = (name: string) => `\${${name}}`;
export const toName = (text: string): string =>
  text
    .replace(/[^\w-]+/g, '-')
    .replace(/^[-_]+/, '')
    .slice(0, 60);
const normalize = (name: string) => name.toUpperCase().replace(/\W+/g, '_');

/** Returns the words of a mapped value that could name a server: any dotted name, and any IP address. */
export function findPossibleHosts(mapped: string): string[] {
  const text = mapped.replace(/(?<!\$)\$\{[^}]*\}/g, '').replaceAll('//', ' ');
  // A word after a slash is a file, and one before `=` is an option.
  const words = (text.match(/\/?[\p{L}\p{N}_.\ufdd0\ufdd1-]+=?/gu) ?? []).filter((word) => !/^\/|=$/.test(word));
  const names = words.filter((word) => /[^.]\.\p{L}[^.]+\.?$|^\d+(?:\.\d+){3}$/u.test(word) && !className.test(word));
  const addresses = (text.match(/[\w:]+/g) ?? []).filter(
    (word) => isIPv6(word) || (/^[a-z]\w*:\d{2,5}$/i.test(word) && names.length === 0),
  );
  return [...names, ...addresses].filter(
    (word) => word !== removedAddress && !ownHost.test(word) && !/^::1?$/.test(word),
  );
}

/** Returns the topics that a setting holds, according to its name. */
export function readTopicNames(setting: string, value: string): string[] {
  const name = normalize(setting);
  const items = value.split(/\s*,\s*/);
  if (!items.every((item) => /^[\w.-]+$/.test(item) && !isIPv4(item))) return [];
  if (/(?:^|_)TOPICS?(?:_NAMES?)?$/.test(name)) return items;
  // `TOPIC_ORDERS` holds a topic, but `TOPIC_SERVICE` may hold a host.
  return /(?:^|_)TOPICS?_/.test(name) ? items.filter((item) => !commonDomain.test(item)) : [];
}

export function defaultDatabase(server: Container | undefined): string {
  const names = ['POSTGRES_DB', 'POSTGRESQL_DATABASE', 'POSTGRES_USER'].map((name) => server?.env.get(name));
  return names.find(Boolean) ?? 'postgres';
}

/** A database with a private name is named after `owner`, the first container that uses it. */
export function addDatabase(
  { databases, values }: Network,
  server: Container | undefined,
  owner: string,
  wanted = '',
): Database {
  const source = values.reveal(wanted) ? wanted : defaultDatabase(server);
  const name = values.reveal(source);
  const known = databases.find((database) => database.server === server && database.name === name);
  if (known) return known;
  const stem = isPrivate(source) ? owner : source;
  const keys = [stem, `${server?.name ?? 'other'}-${stem}`].map(toName);
  const freeKey = keys.find((key) => key !== '' && !databases.some((other) => other.key === key));
  const database = { key: freeKey ?? `database-${databases.length + 1}`, name, server };
  databases.push(database);
  return database;
}

/**
 * Maps the variables and command-line options of one container. Its private methods work on the revealed value, so
 * they must pass each part that they keep through `#copy`.
 */
export class AddressMapper {
  readonly #container: Container;
  readonly #network: Network;
  readonly #settings: readonly (readonly [name: string, value: string])[];
  /** The port that `${port}` stands for. */
  #ownPort: string | undefined;
  /** The setting that is being mapped, with its tokens. */
  #current = { setting: '', source: '' };
  /** The settings that lost a part of a private value, such as the path of a URL. */
  readonly shortened = new Set<string>();

  constructor(container: Container, network: Network) {
    this.#container = container;
    this.#network = network;
    this.#settings = [...container.env].map(([name, value]) => [normalize(name), network.values.reveal(value)]);
  }

  /** Returns the value as a template. */
  map(setting: string, source: string): string {
    this.#current = { setting: setting || 'run', source };
    return this.#mapValue(normalize(setting), this.#network.values.reveal(source)) ?? escapeTemplate(source);
  }

  /** Returns a part of the current value as a template, or nothing if it lies inside a private value. */
  #copy(part: string): string {
    const excerpt = this.#network.values.excerpt(this.#current.source, part);
    if (excerpt === undefined) this.shortened.add(this.#current.setting);
    return escapeTemplate(excerpt ?? '');
  }

  #copyScheme(scheme: string, fallback: string): string {
    return standardScheme.test(scheme) ? scheme : this.#copy(scheme) || fallback;
  }

  /** Returns undefined if the value needs no change. */
  #mapValue(name: string, value: string): string | undefined {
    const url = urlPattern.exec(value);
    if (url) return this.#mapUrl(name, url);
    if (/(?:^|[\s;])(?:host|server)=/i.test(value)) return this.#mapConnectionString(name, value);
    const list = /^\[\s*"(.*)"\s*\]$/.exec(value)?.[1];
    if (list && addressName.test(name)) {
      const mapped = this.#mapValue(name, list.replace(/"\s*,\s*"/g, ','));
      return mapped && `["${mapped}"]`;
    }
    const isIdentifier = /TOPICS?$|GROUP(?:_ID)?$|IMAGE$|VERSION$/.test(name) && !value.includes('@');
    if (hostList.test(value) && !isIdentifier) return this.#mapHost(name, value);
    const part = this.#mapPart(name, value);
    if (part !== undefined) return part;
    const isHost = addressName.test(name) && !/^(?:\/.*|\d+|true|false|\*)$/i.test(value);
    if (isHost) return this.#mapHost(name, value);
    if (/KAFKA.*SECURITY_PROTOCOL$/.test(name)) return 'PLAINTEXT';
    if (/SSL_?MODE$/.test(name) && this.#hint(name) === 'postgres') return 'disable';
    return anyAddress.test(value) && !isIdentifier ? removedAddress : undefined;
  }

  #hint(name: string): Role | undefined {
    return nameHints.find(([pattern]) => pattern.test(name))?.[1];
  }

  /** Finds what an address refers to: by its host, then by a published port, and then by the setting's name. */
  #findTarget(name: string, address: string, hint = this.#hint(name)): Target {
    const [, host = '', port = ''] = hostAndPort.exec(address.split(/[,; ]/)[0] ?? '') ?? [];
    const { roles, reached, values } = this.#network;
    const containers = [...roles.keys()];
    const isLocal = ownHost.test(host);
    const isListenAddress = /^(?:|0\.0\.0\.0|\[::\]|[+*])$/.test(host) && address !== '';
    const [, portSetting = ''] = this.#settings.find(([other]) => other === name.replace(/[A-Z]+$/, 'PORT')) ?? [];
    const isOwn = isListenAddress || this.#container.ports.has(port || portSetting) || ownHostName.test(name);
    if (isLocal && isOwn && (hint === undefined || port !== '')) return { role: 'self' };
    // Redpanda and others serve a registry from the broker's own container.
    if (hint === 'registry') return { role: 'registry' };
    const container = containers.find(({ hosts, publishedPorts }) =>
      isLocal ? publishedPorts.has(port) : hosts.includes(host),
    );
    if (container) {
      reached.add(container);
      const containerRole = roles.get(container) ?? 'unsupported';
      const isOtherPort = containerRole === 'kafka' && findOtherBrokerPorts(container, values).has(port || portSetting);
      return { role: isOtherPort ? 'unsupported' : containerRole, container };
    }
    const role = defaultPorts[port] ?? hint ?? 'unsupported';
    const server = containers.find((other) => roles.get(other) === role);
    if (role === 'redis' && server) reached.add(server);
    return role === 'unsupported' || (role === 'redis' && !server)
      ? { role: 'unsupported' }
      : { role, container: server };
  }

  #address({ role, container }: Target, port = ''): { readonly host: string; readonly port: string } | undefined {
    if (role === 'postgres' || role === 'kafka' || role === 'registry')
      return { host: template(`${role}.host`), port: template(`${role}.port`) };
    if (role === 'self') return { host: '127.0.0.1', port: this.#mapOwnPort(port) };
    if ((role !== 'process' && role !== 'redis') || !container) return undefined;
    return { host: '127.0.0.1', port: template(`processes.${toName(container.name)}.port`) };
  }

  /** A process has one `${port}`, so any further port stays as it is. */
  #mapOwnPort(port: string): string {
    if (port !== '') this.#ownPort ??= port;
    return port === this.#ownPort || port === '' ? template('port') : this.#copy(port);
  }

  get ownPort(): string | undefined {
    return this.#ownPort;
  }

  #mapHost(name: string, value: string): string {
    const target = this.#findTarget(name, value);
    const port = /:(\d+)/.exec(value)?.[1];
    const address = this.#address(target, port);
    if (!address) return value === '' ? '' : removedAddress;
    const isWholeAddress =
      port !== undefined || (target.role !== 'self' && /(?:BROKER|SERVER|UR[LI]|DSN)S?$/.test(name));
    const hasPortSetting = this.#settings.some(([other]) => other === name.replace(/[A-Z]+$/, 'PORT'));
    if (port === undefined && (hasPortSetting || !isWholeAddress)) return address.host;
    if (target.role === 'postgres' && port === undefined && /(?:UR[LI]|DSN)$/.test(name))
      return this.#databaseTemplate(target.container, '', 'url');
    if (value.startsWith(':')) return `:${address.port}`;
    if (target.role === 'kafka') return template('kafka.brokers');
    return `${address.host}:${address.port}`;
  }

  #databaseTemplate(server: Container | undefined, database: string, part: string): string {
    const { values } = this.#network;
    const name = values.excerpt(this.#current.source, database) ?? values.conceal(database, '');
    return template(`databases.${addDatabase(this.#network, server, this.#container.name, name).key}.${part}`);
  }

  #mapUrl(name: string, [, scheme = '', authority = '', path = '', query = '']: RegExpExecArray): string | undefined {
    const isPostgres = /postgres|^pgx?\d?$/i.test(scheme);
    const isHttp = /^https?$/i.test(scheme);
    if (authority === '' && /^(?:file|sqlite)/.test(scheme)) return undefined;
    const usesHint = /^(?:plaintext|kafka|ssl|sasl_\w+|tcp|rediss?)$/i.test(scheme) || this.#hint(name) === 'registry';
    const otherHint = usesHint ? this.#hint(name) : 'unsupported';
    const hint = isPostgres ? 'postgres' : otherHint;
    const target = this.#findTarget(name, authority, hint);
    if (isPostgres)
      return this.#mapPostgresUrl(this.#copyScheme(scheme, 'postgresql'), target.container, path.slice(1), query);
    if (target.role === 'registry') return template('registry.url');
    const copyPath = () => (path === '/' ? '/' : this.#copy(path));
    const address = this.#address(target, /:(\d+)/.exec(authority)?.[1]);
    if (target.role === 'kafka' && !isHttp)
      return `${this.#copyScheme(scheme.replace(/^(?:sasl_\w+|ssl)$/i, 'PLAINTEXT'), 'PLAINTEXT')}://\${kafka.brokers}`;
    if (address && target.role !== 'kafka')
      return `${this.#copyScheme(scheme.replace(/^(http|redis)s$/, '$1'), 'tcp')}://${address.host}:${address.port}${copyPath()}`;
    if (!isHttp) return (this.#network.values.excerpt(this.#current.source, `${scheme}://`) ?? '') + removedAddress;
    const stub = target.container?.name ?? name.toLowerCase().replace(/(?:_(?:base|api|ur[li]|endpoint))+$/, '');
    this.#network.stubs.add(toName(stub) || 'http');
    return template(`stubs.${toName(stub) || 'http'}.url`) + copyPath();
  }

  #mapPostgresUrl(scheme: string, server: Container | undefined, database: string, query: string): string {
    const part = (name: string) => this.#databaseTemplate(server, database, name);
    const options = query
      .split('&')
      .filter((option) => !/^(?:ssl|host|port|user|password|dbname|channel_binding)/i.test(option))
      .flatMap((option) => this.#copy(option) || []);
    if (/\bsslmode=/.test(query)) options.unshift('sslmode=disable');
    const suffix = options.length > 0 ? `?${options.join('&')}` : '';
    if (scheme === 'jdbc:postgresql') return part('jdbc') + suffix;
    if (scheme === 'postgresql') return part('url') + suffix;
    return `${scheme}://\${postgres.user}:\${postgres.password}@\${postgres.address}/${part('database')}${suffix}`;
  }

  /** Handles libpq's `host=db user=app`, and ADO.NET's `Host=db;Username=app`. */
  #mapConnectionString(name: string, value: string): string {
    const separator = value.includes(';') ? ';' : ' ';
    const pairs = value.split(separator).map((pair) => pair.trim().split(/=(.*)/s));
    const parts = pairs.map(([key = '', text = '']) => ({
      key,
      text,
      part: connectionParts.find(([pattern]) => pattern.test(key))?.[1],
    }));
    const find = (wanted: string) => parts.find(({ part }) => part === wanted)?.text ?? '';
    const { role, container } = this.#findTarget(name, `${find('host').replace(/:\d+$/, '')}:${find('port')}`);
    if (role !== 'postgres') return removedAddress;
    const database = this.#databaseTemplate(container, find('database'), 'database');
    const kept = parts.flatMap(({ key, text, part }) => {
      if (part) return `${key}=${part === 'database' ? database : template(`postgres.${part}`)}`;
      if (/^ssl ?mode$/i.test(key)) return `${key}=disable`;
      return text === '' || /^hostaddr$/i.test(key) ? [] : this.#copy(`${key}=${text}`) || [];
    });
    return [...kept, ...(find('port') === '' ? ['port=${postgres.port}'] : [])].join(separator);
  }

  /** Maps a port, a user, a password or a database name, using the address in a setting with the same prefix. */
  #mapPart(name: string, value: string): string | undefined {
    const [, prefix = '', part = ''] = partName.exec(name) ?? [];
    if (part === '' || /HOST|SERVER|ADDR/.test(part)) return undefined;
    const prefixes = [prefix, name.replace(/_*[A-Z]+$/, '')];
    const [siblingName = name, address] =
      this.#settings.find(([other]) => addressName.test(other) && prefixes.includes(other.replace(/_*[A-Z]+$/, ''))) ??
      [];
    const host = address && (urlPattern.exec(address)?.[2] ?? address);
    const port = part === 'PORT' ? value : '';
    const hint = this.#hint(name);
    const isOwnPort = this.#container.ports.has(value) || /^(?:|APP|HTTP|SERVER|API|SERVICE|WEB)$/.test(prefix);
    if (part === 'PORT' && !hint && isOwnPort && ownHost.test(host ?? '')) return this.#mapOwnPort(value);
    if (host === undefined && hint === undefined) return undefined;
    const target = this.#findTarget(siblingName, host || (port && `localhost:${port}`), hint);
    if (part === 'PORT') return this.#address(target, port)?.port;
    if (target.role === 'redis' && /^P/.test(part)) return '';
    if (target.role !== 'postgres') return undefined;
    if (part.startsWith('USER')) return template('postgres.user');
    if (part.startsWith('P')) return template('postgres.password');
    const isDatabaseName = part !== 'NAME' || host !== undefined || /(?:DB|DATABASE|POSTGRES|PG)$/.test(prefix);
    return isDatabaseName ? this.#databaseTemplate(target.container, value, 'database') : undefined;
  }
}
