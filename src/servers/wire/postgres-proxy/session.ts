import type { Socket } from 'node:net';
import { headerBytes, messageType } from '../../postgres/framing.ts';
import { createWordFilter } from '../../postgres/sql/phrases.ts';
import { replyType, requestType } from '../postgres-framing/message-types.ts';
import { type CommitHost, CommitInterceptor } from './commits.ts';
import { gateCodes } from './gate-sql.ts';
import { errorMessage, parseErrorFields, send } from './messages.ts';
import { PreparedTexts } from './prepared-texts.ts';
import { buildFailingRequest, parsePreparedName } from './prepared-transactions.ts';
import type { ProxyClient } from './proxy-client.ts';
import type { CommitContext, InjectedError } from './real-errors.ts';
import { chooseShownDatabase } from './replication/database-name.ts';
import { type SlotHost, SlotSession } from './replication/slot-session.ts';
import { ReplyBuffer } from './reply-buffer.ts';
import { readRequest } from './requests.ts';
import type { Startup } from './startup.ts';
import { StatementTracker } from './statements.ts';
import type { ServerSide } from './upstream.ts';
import { WrittenRows } from './written-rows.ts';

export interface SessionHost extends CommitHost, SlotHost {
  /** Closes a connection, and reports the reason to the client and the event listener. */
  fail(client: Socket, error: unknown): void;
}

/** The grace period for an in-flight commit, or for the last requests of a client that sent Terminate. */
const graceMilliseconds = 1000;
/** How long a terminated backend may take to close its connection. */
const terminateMilliseconds = 5000;

/**
 * The command tags after which the upstream checks the catalog. CREATE TABLE AS returns the tag SELECT, so the
 * statement text is checked too.
 */
const catalogChangeTags = /^(?:(?:CREATE|ALTER|DROP) (?:TABLE|SCHEMA|DATABASE|ROLE)|DO\0)/;
const mentionsCreate = createWordFilter('create');
const mentionsTable = createWordFilter('table');

/** The server flushes its buffer after these. */
const flushingTypes: readonly string[] = [
  replyType.readyForQuery,
  replyType.error,
  replyType.notification,
  replyType.copyInResponse,
];
const beginTags = /^(?:BEGIN|START TRANSACTION)\0/;

/** Proxies one authenticated client to its PostgreSQL backend. */
export class Session {
  private readonly connection: ProxyClient;
  private readonly server: ServerSide;
  private readonly host: SessionHost;
  readonly #client: ReplyBuffer;
  readonly #commits: CommitInterceptor;
  readonly #slots: SlotSession;
  readonly #shownDatabase: string | null;
  readonly #writtenRows: WrittenRows;
  #backendKey: Buffer | null = null;
  readonly #preparedTexts = new PreparedTexts();
  readonly #statements = new StatementTracker();
  #sentTerminate = false;
  /** Set once the backend is being terminated, so that no further commit passes the gate. */
  #isTerminating = false;
  /** Set if the backend is gone, but the client must not find out until it next writes. */
  #isSilent = false;
  #mayHaveNewTables = false;
  /** A transaction block has begun since the session was last idle. */
  #hasBegunBlock = false;
  /** The number of CommandComplete messages since the last ReadyForQuery. */
  #tagCount = 0;
  /** Whether the client sent a Query or Sync since the last ReadyForQuery. */
  #awaitsReady = false;
  #lastText = '';
  #timer: NodeJS.Timeout | undefined;

  constructor(
    connection: ProxyClient,
    server: ServerSide,
    host: SessionHost,
    { parameters, isReplication }: Startup & { readonly kind: 'session' },
  ) {
    this.connection = connection;
    this.server = server;
    this.host = host;
    this.#shownDatabase = chooseShownDatabase(parameters);
    this.#client = new ReplyBuffer(connection.socket);
    this.#writtenRows = new WrittenRows(host.upstream);
    const control = {
      cut: () => this.cut(),
      endWith: (error: InjectedError) => this.endWith(error),
      isClientWaiting: () => this.#isClientWaiting,
    };
    this.#commits = new CommitInterceptor(host, { ...control, commitPlace: () => this.#commitPlace() });
    this.#slots = new SlotSession(host, { ...control, hasEnded: () => server.socket.destroyed }, isReplication);
  }

  /** Resolves when the backend disconnects. */
  async run(): Promise<void> {
    const { socket } = this.#client;
    socket.on('close', () => this.#onClientClosed());
    void this.#forwardRequests()
      .catch((error) => this.host.fail(socket, error))
      .then(() => this.#onClientClosed());
    try {
      await this.#forwardReplies();
      if (this.#isSilent) return;
      await this.#commits.end({ isSuccessCertain: false });
      await this.host.prepared.reportEnded();
      await this.#client.flush();
      socket.destroySoon();
    } catch (error) {
      this.host.fail(socket, error);
      this.#terminate();
    } finally {
      this.server.socket.destroy();
      this.#slots.endCommand();
      clearTimeout(this.#timer);
    }
  }

  /**
   * Forwards a cancel request, unless a commit is held: that simulates a request still in the network, which cannot be
   * canceled.
   */
  async cancel(key: Buffer): Promise<void> {
    if (this.#backendKey?.equals(key) && !this.#commits.isHeld) await this.#signal(key, 'cancel');
  }

  #signal(key: Buffer, action: 'cancel' | 'terminate'): Promise<void> {
    const processId = key.readInt32BE();
    return this.host.gatekeeper.signal(this.host.upstream.database, processId, action);
  }

  cut(): void {
    this.#client.socket.destroy();
    this.#terminate();
  }

  get isStreaming(): boolean {
    return this.#slots.isStreaming && this.#isClientWaiting;
  }

  /** False once the client has closed the connection. Its remaining requests still run, but get no fault. */
  get #isClientWaiting(): boolean {
    return this.#client.isWaiting && !this.#sentTerminate;
  }

  /** Simulates a dead server host: the client receives nothing more, and gets a reset only when it sends data. */
  goSilent(): void {
    this.#isSilent = true;
    this.#terminate();
  }

  /** Sends a FATAL error, and closes both sides. */
  async endWith(error: InjectedError): Promise<void> {
    this.#terminate();
    this.#addError(error);
    const flushed = this.#client.flush();
    this.#client.socket.destroySoon();
    await flushed;
  }

  #addError(error: InjectedError): void {
    if (error.isStatementError) this.#client.dropSinceWrite();
    this.#client.add(errorMessage(error.severity, error.code, error.message, error));
  }

  #commitPlace(): CommitContext['place'] {
    const types = this.#hasBegunBlock ? null : this.#client.typesSinceWrite();
    if (types === null) return 'commit';
    const tagCount = types.filter((type) => type === replyType.commandComplete).length;
    const ranLaterRequest = tagCount > 1 || types.includes(replyType.parseComplete);
    return ranLaterRequest ? 'pipeline' : 'statement';
  }

  #onClientClosed(): void {
    if (this.#isTerminating || this.server.socket.destroyed) return;
    if (!this.#sentTerminate && this.#commits.transaction === null) this.#terminate();
    else this.#timer ??= setTimeout(() => this.#endGrace(), graceMilliseconds);
  }

  #endGrace(): void {
    if (this.#commits.isHeld) this.#timer?.refresh();
    else this.#terminate();
  }

  /**
   * Terminates the backend explicitly. It would not notice a closed socket while running a statement or waiting for a
   * lock.
   */
  #terminate(): void {
    const { socket } = this.server;
    if (this.#isTerminating || socket.destroyed) return;
    this.#isTerminating = true;
    clearTimeout(this.#timer);
    if (!this.#backendKey) return void socket.destroy();
    this.#signal(this.#backendKey, 'terminate').catch(() => socket.destroy());
    this.#timer = setTimeout(() => socket.destroy(), terminateMilliseconds);
  }

  async #forwardRequests(): Promise<void> {
    const { reader } = this.connection;
    for (let batch = await reader.messages(); batch; batch = await reader.messages()) {
      if (this.#isSilent) return this.connection.reset();
      this.#sentTerminate ||= batch.some((request) => messageType(request) === requestType.terminate);
      const messages: Buffer[] = [];
      for (const request of batch) {
        if (this.#slots.isConfirmation(request)) {
          const sendWithEarlierMessages = () => send(this.server.socket, [...messages.splice(0), request]);
          const isSessionOpen = await this.#slots.confirm(request, sendWithEarlierMessages);
          if (!isSessionOpen) return;
          continue;
        }
        const message = await this.#applyWatcher(this.#slots.rewriteRequest(this.#onRequest(request)));
        if (!message) return this.cut();
        const type = messageType(message);
        const runsStatement = type === requestType.query || type === requestType.execute;
        const preparedTransaction =
          runsStatement && this.#hasNoPendingWork ? this.host.prepared.findCommittedBy(this.#lastText) : null;
        if (type === requestType.query || type === requestType.sync) this.#awaitsReady = true;
        if (preparedTransaction) this.#client.withhold();
        const decision = preparedTransaction ? await this.#commits.beforeCommitPrepared(preparedTransaction) : 'pass';
        if (decision === null) return;
        messages.push(decision === 'pass' ? message : buildFailingRequest(message));
      }
      await send(this.server.socket, messages);
    }
  }

  /** Passes a request to the watcher. Returns the message to forward, or null to close the connection. */
  async #applyWatcher(request: Buffer): Promise<Buffer | null> {
    const { watcher } = this.host;
    const statement = watcher && this.#statements.read(request, this.#lastText);
    const fault = statement && this.#isClientWaiting ? await watcher.statement(statement, this) : null;
    if (fault === 'cut') return null;
    return fault ? this.#statements.replaceWithFailure(request, fault) : request;
  }

  /** Whether the next command tag or error will belong to the next request. */
  get #hasNoPendingWork(): boolean {
    return !this.#awaitsReady && !this.#hasBegunBlock && this.#commits.transaction === null;
  }

  #onRequest(request: Buffer): Buffer {
    const { message, text: sqlText } = readRequest(request, this.host.upstream, this.#shownDatabase);
    const text = this.#preparedTexts.resolveText(message, sqlText);
    const type = messageType(message);
    this.#lastText = text ?? this.#lastText;
    if (text !== null) this.host.report({ kind: 'statement', text });
    if (text !== null && mentionsCreate(text) && mentionsTable(text)) this.#mayHaveNewTables = true;
    if (type === requestType.sync || type === requestType.query) this.#client.wantsFlush = false;
    if (type === requestType.flush) {
      this.#client.wantsFlush = true;
      if (this.#commits.transaction === null) void this.#client.sendUnlessWithheld();
    }
    return message;
  }

  async #forwardReplies(): Promise<void> {
    const { reader } = this.server;
    for (let batch = await reader.messages(); batch; batch = await reader.messages()) {
      if (this.#isSilent) continue;
      for (const message of batch) {
        // Fast path: data rows need no processing, and there may be millions of them.
        const isDataRow = messageType(message) === replyType.dataRow;
        if (isDataRow && this.#commits.transaction === null && !this.#slots.mayRewriteRows) this.#client.add(message);
        else await this.#onReply(await this.#slots.rewriteReply(message));
      }
      await this.#client.sendUnlessWithheld();
    }
  }

  async #onReply(message: Buffer): Promise<void> {
    const type = messageType(message);
    const isNotice = type === replyType.notice;
    const isError = type === replyType.error;
    const fields = isNotice || isError ? parseErrorFields(message) : {};
    const { C: code = '', M: text = '' } = fields;
    if (isNotice && (code === gateCodes.row || code === gateCodes.commit)) return this.#onTrigger(code, text);
    if (isNotice && code === gateCodes.slot) return this.#isTerminating ? undefined : this.#slots.handleNotice(text);
    // The proxy handles authentication, so the client receives only AuthenticationOk.
    if (type === replyType.authentication && message.readInt32BE(headerBytes) !== 0) return;
    if (type === replyType.backendKeyData) this.#backendKey = message.subarray(headerBytes);

    const { isCommitPrepared } = this.#commits;
    const isCommitRefused = code === gateCodes.refused || (isCommitPrepared && isError);
    let injectedError = isCommitRefused ? this.#commits.injectedError : null;
    if (isError) injectedError ??= this.#statements.findInjectedError(code, text);
    const isTag = type === replyType.commandComplete;
    const endsCommit = isCommitPrepared ? isTag || isError : !isNotice;
    // A commit inside a procedure may have succeeded even if an error follows.
    if (endsCommit) await this.#commits.end({ isSuccessCertain: !isError });

    if (isError && !injectedError && !this.#isTerminating)
      this.host.report({
        kind: 'error',
        code,
        message: text,
        lastSent: this.#statements.withParameters(this.#lastText),
      });
    if (isTag) await this.#onTag(message.toString('latin1', headerBytes));
    if (type === replyType.readyForQuery) {
      this.#tagCount = 0;
      this.#awaitsReady = false;
      const isIdle = message.toString('latin1', headerBytes) === 'I';
      if (isIdle) await this.#onIdle();
    }
    if (injectedError) this.#addError(injectedError);
    else this.#client.add(message);
    if (this.#commits.transaction !== null) return;
    // After a notice, the server keeps the rest of the reply in its buffer again.
    if (isNotice) await this.#client.send();
    if (flushingTypes.includes(type)) await this.#client.flush();
  }

  async #onTag(tag: string): Promise<void> {
    this.#tagCount++;
    if (catalogChangeTags.test(tag)) this.#mayHaveNewTables = true;
    if (beginTags.test(tag)) this.#hasBegunBlock = true;
    if (tag.endsWith(' PREPARED\0')) await this.host.prepared.reportEnded();
  }

  async #onTrigger(code: string, text: string): Promise<void> {
    this.#client.withhold();
    const gate = code === gateCodes.commit ? this.#writtenRows.parseGateMessage(text) : null;
    const transaction = gate?.transaction ?? this.#writtenRows.add(text);
    if (transaction !== this.#commits.transaction) await this.#commits.end({ isSuccessCertain: true });
    if (!gate) this.#client.markWrite();
    else if (!this.#isTerminating)
      await this.#commits.onGateReached(gate, parsePreparedName(gate.query, this.#tagCount));
  }

  async #onIdle(): Promise<void> {
    this.#writtenRows.clear();
    this.#hasBegunBlock = false;
    if (!this.#mayHaveNewTables) return;
    this.#mayHaveNewTables = false;
    await this.host.upstream.tablesChanged();
    this.host.report({ kind: 'tables-changed' });
  }
}
