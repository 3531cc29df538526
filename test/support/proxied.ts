import { once } from 'node:events';
import { connect, type Socket } from 'node:net';
import { connect as connectTls } from 'node:tls';
import pg from 'pg';
import { afterAll, afterEach, beforeAll, beforeEach, expect, vi } from 'vitest';
import type { RowChange } from '../../src/common/model/sql.ts';
import { messageType } from '../../src/servers/postgres/framing.ts';
import { encodeMessage } from '../../src/servers/wire/postgres-framing/messages.ts';
import { createReader, parseErrorFields, startupMessage } from '../../src/servers/wire/postgres-proxy/messages.ts';
import { openPostgresProxy, type PostgresProxy } from '../../src/servers/wire/postgres-proxy/proxy.ts';
import type { ProxyEvent } from '../../src/servers/wire/postgres-proxy/proxy-event.ts';
import type { StatementWatcher } from '../../src/servers/wire/postgres-proxy/statements.ts';
import type { Database } from '../../src/verify/database/database.ts';
import { type Databases, openDatabases } from '../../src/verify/database/databases.ts';
import { sharedServer } from './embedded-server.ts';

export const until = (check: () => unknown) => vi.waitFor(check, { timeout: 20_000, interval: 5 });

export const text = (type: string, body: string) => encodeMessage(type, Buffer.from(body, 'latin1'));
export const query = (sql: string) => text('Q', `${sql}\0`);
export const sync = encodeMessage('S');
export const flush = encodeMessage('H');

/** Parse, Bind and Execute. */
export const execute = (sql: string) =>
  Buffer.concat([text('P', `\0${sql}\0\0\0`), text('B', '\0'.repeat(8)), text('E', '\0'.repeat(5))]);

/** A raw client that logs one line per received message. */
export class RawClient {
  readonly socket: Socket;
  readonly closed: Promise<void>;
  /** Message types that are not logged. */
  unlisted = '12ST';
  key: Buffer = Buffer.alloc(0);
  lines: string[] = [];
  /** The identifying fields of each error. */
  readonly errors: (string | undefined)[][] = [];

  /** With `ca`, the client starts TLS directly. */
  constructor(port: number, ca?: string) {
    const address = { host: '127.0.0.1', port };
    const socket: Socket = ca ? connectTls({ ...address, ca, ALPNProtocols: ['postgresql'] }) : connect(address);
    this.socket = socket.on('error', () => {});
    this.closed = this.#read();
  }

  send(...messages: readonly Buffer[]): this {
    this.socket.write(Buffer.concat(messages));
    return this;
  }

  /** Waits for a line that begins with `last`, and then consumes the logged lines. */
  async take(last = 'Z'): Promise<string[]> {
    await until(() => expect(this.lines.filter((line) => line.startsWith(last))).not.toEqual([]));
    return this.lines.splice(0, this.lines.findIndex((line) => line.startsWith(last)) + 1);
  }

  async #read(): Promise<void> {
    const reader = createReader(this.socket, Infinity);
    for (let batch = await reader.messages(); batch; batch = await reader.messages()) {
      for (const message of batch) {
        const type = messageType(message);
        if (type === 'K') this.key = message.subarray(5);
        if (type === 'E') this.errors.push([...'SVCMDH'].map((field) => parseErrorFields(message)[field]));
        if (type === 'E' || type === 'N') this.lines.push(`${type} ${parseErrorFields(message).C}`);
        else if (type === 'C' || type === 'Z') this.lines.push(`${type} ${message.subarray(5)}`.replace('\0', ''));
        else if (!this.unlisted.includes(type)) this.lines.push(type);
      }
    }
  }
}

const lineOf = ({ kind, table, before, after }: RowChange) =>
  [kind, table, before?.join('|'), after?.join('|')].filter((part) => part !== undefined).join(' ');

/** One watched database for a test file, and a new proxy for each test. `reset` runs before each test. */
export function useProxy(schema: string, reset: string, server = sharedServer, ownsServer = false) {
  let databases: Databases;
  let clients: pg.Client[] = [];
  const bench = {
    databases: () => databases,
    database: null as unknown as Database,
    proxy: null as unknown as PostgresProxy,
    events: [] as ProxyEvent[],
    watcher: {} as Partial<StatementWatcher>,

    async client(config: pg.ClientConfig = {}): Promise<pg.Client> {
      const client = new pg.Client({ ...bench.proxy.address, user: 'anna', database: 'shop', ssl: false, ...config });
      clients.push(client.on('error', () => {}));
      await client.connect();
      return client;
    },

    async raw(parameters: Readonly<Record<string, string>> = {}, ca?: string): Promise<RawClient> {
      const client = new RawClient(bench.proxy.address.port, ca);
      await once(client.socket, 'connect');
      await client.send(startupMessage(Object.entries({ user: 'anna', ...parameters }))).take();
      return client;
    },

    /** The rows of each commit so far. */
    commits: () => bench.events.flatMap((event) => (event.kind === 'committed' ? [event.rows.map(lineOf)] : [])),

    /** All events but logins and statements. */
    story: () =>
      bench.events.flatMap((event) => {
        if (event.kind === 'login' || event.kind === 'statement') return [];
        if (event.kind === 'error') return [`error ${event.code}`];
        if (event.kind === 'refused') return [`refused ${event.rejection.reason}`];
        return ['committed' in event ? `${event.kind}, ${event.committed ? '' : 'not '}committed` : event.kind];
      }),

    async rows(table: string): Promise<string[] | undefined> {
      return (await bench.database.tables()).find(({ name }) => name === table)?.rows.map((row) => row.join('|'));
    },
  };

  beforeAll(async () => {
    databases = await openDatabases((await server()).url, { ownsServer });
    bench.database = await databases.create(null);
    await bench.database.runFiles([{ path: 'schema.sql', text: schema }]);
    await bench.database.watch();
  });
  beforeEach(async () => {
    await bench.database.runFiles([{ path: 'reset.sql', text: reset }]);
    bench.events = [];
    bench.watcher = {};
    bench.proxy = await openPostgresProxy({
      port: 0,
      upstream: bench.database.upstream,
      onEvent: (event) => bench.events.push(event),
      watcher: {
        statement: (statement, session) => bench.watcher.statement?.(statement, session) ?? null,
        login: () => bench.watcher.login?.() ?? null,
      },
      limits: { connections: 5, messageBytes: 4_000_000 },
    });
  });
  afterEach(async () => {
    await bench.proxy.close();
    await Promise.all(clients.map((client) => client.end()));
    clients = [];
    expect(bench.events.filter(({ kind }) => kind === 'bug')).toEqual([]);
  });
  afterAll(() => databases.close());
  return bench;
}
