import pg from 'pg';
import { assert, assertDefined, Bug } from '../../../common/base/assert.ts';
import type { SqlValue } from '../../../common/model/sql.ts';
import type { BackendReply, BoundValue, TransactionStatus } from '../backend-reply.ts';
import { withHexColumns } from '../driver/binary-columns.ts';
import { recordNotice } from '../driver/driver-reply.ts';
import type { ReceivedNotification } from '../notifications.ts';
import { type ReplyLimits, ReplyReader } from '../reply-reader.ts';
import type { TypedResult } from '../server-ids.ts';
import { type ServerAddress, withoutSecrets } from './address.ts';
import { connectMilliseconds, markServerReachable } from './connect-timeout.ts';
import { Exchange, type Query } from './exchange.ts';
import { classifyConnectionError, ServerUnavailable } from './unavailable.ts';

/** The startup settings of a connection. RESET and DISCARD return to these values. */
export type Settings = Readonly<Record<string, string>>;

/** Identifies a connection's backend process. `started` is its `backend_start` as text. */
export interface ServerProcess {
  readonly pid: number;
  readonly started: string;
}

/** The part of a socket that the protocol parser of `pg` uses. */
interface ByteStream {
  on(event: string, listener: (chunk: Uint8Array) => void): unknown;
}

/** The result of an empty statement. */
const emptyResult: TypedResult = { tag: '', columns: [], types: [], rows: [] };

/** A connection to a server. Queries run one at a time, and values stay in PostgreSQL's text format. */
export class ServerConnection {
  readonly #client: pg.Client;
  readonly #address: ServerAddress;
  readonly #reader: ReplyReader;
  /** Resolves when either side has closed the connection. */
  readonly ended: Promise<void>;
  readonly notifications: ReceivedNotification[] = [];
  /** The call stack at the current statement's latest lock notice; null if there was none. */
  waitContext: string | null = null;
  #process: ServerProcess = { pid: 0, started: '' };
  #status: TransactionStatus = 'I';
  #deadlockChecks = 0;
  #isStillWaiting = false;
  #currentExchange: Exchange | null = null;
  #lostError: ServerUnavailable | null = null;
  #queue: Promise<unknown> = Promise.resolve();

  private constructor(address: ServerAddress, applicationName: string, settings: Settings) {
    this.#address = address;
    this.#client = new pg.Client({
      connectionString: address.connectionString,
      options: `${address.options} ${formatOptions(settings)}`.trim(),
      application_name: applicationName,
      connectionTimeoutMillis: connectMilliseconds(address),
      keepAlive: true,
    });
    const { connectionParameters } = this.#client as unknown as { connectionParameters: { database: string } };
    if (address.database !== undefined) connectionParameters.database = address.database;
    // The data path is socket -> #reader -> the parser of `pg`, whose listener is known only after connecting.
    let sendToPgParser: (messages: Uint8Array) => void = () => {};
    this.#reader = new ReplyReader(null, (messages) =>
      sendToPgParser(withHexColumns(messages, this.#currentExchange?.query.binaryColumns)),
    );
    // `pg` would buffer rows of any size, so route the socket through a reader that drops rows beyond the limits.
    const { connection } = this.#client as unknown as { connection: { attachListeners(stream: ByteStream): void } };
    const attach = connection.attachListeners.bind(connection);
    connection.attachListeners = (stream) => {
      attach({
        on: (event, listener) => {
          if (event === 'data') sendToPgParser = listener;
          else stream.on(event, listener);
        },
      });
      stream.on('data', (chunk) => this.#reader.read(chunk));
    };
    this.#client.on('error', (error) => this.#markLost(error));
    this.#client.on('notice', (notice) => {
      if (notice.routine === 'ProcSleep') this.#onLockNotice(notice.message, notice.where);
      else if (this.#currentExchange) recordNotice(this.#currentExchange.notices, notice);
    });
    this.#client.on('notification', ({ processId, channel, payload = '' }) => {
      this.notifications.push({ processId, channel, payload });
    });
    this.ended = new Promise((resolve) => {
      this.#client.on('end', () => {
        this.#markLost(new Error('the connection was closed'));
        resolve();
      });
    });
  }

  /**
   * Connects; `applicationName` appears in `pg_stat_activity`.
   * @throws ServerUnavailable if the connection fails.
   */
  static async open(address: ServerAddress, applicationName: string, settings: Settings): Promise<ServerConnection> {
    const connection = new ServerConnection(address, applicationName, settings);
    try {
      await connection.#client.connect();
    } catch (error) {
      // If the password is missing, `pg` leaves the socket open, and the server would wait a minute for it.
      connection.close();
      throw toUnavailable(error, address);
    }
    markServerReachable(address);
    const { rows } = await connection.runInternal(
      // Faster than the view pg_stat_activity, which joins two catalogs that a new connection would have to load.
      'SELECT pid, backend_start FROM pg_catalog.pg_stat_get_activity(pg_catalog.pg_backend_pid())',
    );
    const [pid, started] = rows[0] ?? [];
    connection.#process = { pid: Number(pid), started: assertDefined(started, 'start of the process') };
    return connection;
  }

  /** Whether the connection is closed or broken. */
  get isLost(): boolean {
    return this.#lostError !== null;
  }

  get process(): ServerProcess {
    return this.#process;
  }

  /** The transaction status after the last reply. */
  get status(): TransactionStatus {
    return this.#status;
  }

  /**
   * Counts the server's "still waiting for" notices, each of which follows a deadlock check that found no deadlock. The
   * server sends at least one per lock wait, but only with `lockNoticeSettings`.
   */
  get deadlockChecks(): number {
    return this.#deadlockChecks;
  }

  /** Whether the latest lock notice was "still waiting for", rather than the end of a wait. */
  get isStillWaiting(): boolean {
    return this.#isStillWaiting;
  }

  /** Runs one or more statements without parameters, using the simple query protocol. */
  script(text: string, limits: ReplyLimits | null = null, copyData: readonly string[] = []): Promise<BackendReply> {
    return this.#send({ kind: 'script', text, copyData }, limits);
  }

  /** Runs one statement using the extended query protocol, with values as text. Without `limits`, all rows are kept. */
  statement(
    text: string,
    values: readonly BoundValue[],
    limits: ReplyLimits | null = null,
    types: readonly number[] = [],
    binaryColumns: readonly boolean[] = [],
  ): Promise<BackendReply> {
    return this.#send({ kind: 'statement', text, values, types, binaryColumns }, limits);
  }

  describe(text: string, types: readonly number[]): Promise<BackendReply> {
    return this.#send({ kind: 'describe', text, types }, null);
  }

  /**
   * Runs the engine's own SQL and returns the last result.
   * @throws ServerUnavailable if the server rejects it, for example for lack of disk space or privileges.
   */
  async runInternal(text: string, values?: readonly SqlValue[]): Promise<TypedResult> {
    const { results, failure } = values ? await this.statement(text, values) : await this.script(text);
    if (!failure) return results.at(-1) ?? emptyResult;
    const { code, message } = failure;
    // Class 42 means invalid SQL, except for 42501 (insufficient_privilege).
    const isInvalidSql = code.startsWith('42') && code !== '42501';
    if (isInvalidSql) throw new Bug(`PostgreSQL answered ${code}: ${message}`);
    throw new ServerUnavailable('other', this.#address.place, withoutSecrets(message, this.#address));
  }

  /** Starts to disconnect; await {@link ended}. The backend exits only after finishing its current statement. */
  close(): void {
    this.#markLost(new Error('closed'));
    this.#client.end().catch(() => {});
  }

  async #send(query: Query, limits: ReplyLimits | null): Promise<BackendReply> {
    const previousQueries = this.#queue;
    const reply = previousQueries.then(() => this.#sendNow(query, limits));
    this.#queue = reply.catch(() => {});
    return reply;
  }

  async #sendNow(query: Query, limits: ReplyLimits | null): Promise<BackendReply> {
    if (this.#lostError) throw this.#lostError;
    assert(this.#currentExchange === null, 'a query is already in flight');
    this.#reader.beginReply(limits);
    const exchange = new Exchange(query);
    this.#currentExchange = exchange;
    this.#client.query(exchange);
    try {
      const reply = await exchange.complete;
      this.#status = reply.status;
      return { ...reply, overflow: this.#reader.overflow };
    } finally {
      this.#currentExchange = null;
    }
  }

  #onLockNotice(message: string | undefined, context = ''): void {
    this.waitContext = context;
    this.#isStillWaiting = message?.includes('still waiting for') ?? false;
    if (this.#isStillWaiting) this.#deadlockChecks++;
  }

  #markLost(error: unknown): void {
    const serverMessage = this.#currentExchange?.failure?.message;
    const message = serverMessage ?? (error as { message?: string }).message ?? null;
    this.#lostError ??= new ServerUnavailable(
      'gone',
      this.#address.place,
      message === null ? null : withoutSecrets(message, this.#address),
    );
    this.#currentExchange?.fail(this.#lostError);
  }
}

/** Formats `settings` as the startup parameter `options`, in which spaces and backslashes must be escaped. */
function formatOptions(settings: Settings): string {
  return Object.entries(settings)
    .map(([name, value]) => `-c ${name}=${value.replaceAll(/[\\ ]/g, '\\$&')}`)
    .join(' ');
}

function toUnavailable(error: unknown, address: ServerAddress): ServerUnavailable {
  const reason = classifyConnectionError(error);
  const { message = '' } = error as { message?: string };
  return new ServerUnavailable(
    reason,
    address.place,
    reason === 'other' && message !== '' ? withoutSecrets(message, address) : null,
  );
}
