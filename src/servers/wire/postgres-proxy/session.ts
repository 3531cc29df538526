import type { Socket } from 'node:net';
import { headerBytes, messageType } from '../../postgres/framing.js';
import type { MessageReader } from '../postgres-framing/message-reader.js';
import { type CommitHost, CommitInterceptor } from './commits.js';
import { gateCodes } from './gate-sql.js';
import { errorMessage, parseErrorFields, send } from './messages.js';
import { PreparedTexts } from './prepared-texts.js';
import { failingRequest, preparedName } from './prepared-transactions.js';
import type { CommitContext, InjectedError } from './real-errors.js';
import { chooseShownDatabase } from './replication/database-name.js';
import { type SlotHost, SlotSession } from './replication/slot-session.js';
import { ReplyBuffer } from './reply-buffer.js';
import { readRequest } from './requests.js';
import type { Startup } from './startup.js';
import { StatementTracker } from './statements.js';
import type { ServerSide } from './upstream.js';
import { WrittenRows } from './written-rows.js';

export interface SessionHost extends CommitHost, SlotHost {
  /** Closes a connection, and reports the reason to the client and the event listener. */
  fail(client: Socket, error: unknown): void;
}

/** The grace period for an in-flight commit, or for the last requests of a client that sent Terminate. */
const graceMilliseconds = 1000;

/**
 * The command tags after which the upstream checks the catalog. CREATE TABLE AS returns the tag SELECT, so the statement
 * text is checked too.
 */
const tableTags = /^(?:(?:CREATE|ALTER|DROP) (?:TABLE|SCHEMA|DATABASE|ROLE)|DO\0)/;
const tableTexts = /\bcreate\s+(?:unlogged\s+)?table\b/i;

/** The server flushes its buffer after these: ReadyForQuery, errors, notifications and CopyInResponse. */
const flushingTypes = 'ZEAG';

const beginTags = /^(?:BEGIN|START TRANSACTION)\0/;

/** Proxies one authenticated client to its PostgreSQL backend. */
export class Session {
  readonly #client: ReplyBuffer;
  readonly #commits: CommitInterceptor;
  readonly #slots: SlotSession;
  readonly #shownDatabase: string | null;
  readonly #written: WrittenRows;
  #key: Buffer | null = null;
  readonly #prepared = new PreparedTexts();
  readonly #statements = new StatementTracker();
  #sentTerminate = false;
  /** Set once the backend is being terminated, so that no further commit passes the gate. */
  #isTerminating = false;
  /** Set if the backend is gone, but the client must not find out until it next writes. */
  #isSilent = false;
  #mayHaveNewTables = false;
  /** A transaction block has begun since the session was last idle. */
  #hasBegun = false;
  /** The number of CommandComplete messages since the last ReadyForQuery. */
  #tags = 0;
  /** Whether the client sent a Query or Sync since the last ReadyForQuery. */
  #awaitsReady = false;
  #lastText = '';
  #timer: NodeJS.Timeout | undefined;

  constructor(
    client: Socket,
    private readonly requests: MessageReader,
    private readonly server: ServerSide,
    private readonly host: SessionHost,
    { parameters, isReplication }: Startup & { readonly kind: 'session' },
  ) {
    this.#shownDatabase = chooseShownDatabase(parameters);
    this.#client = new ReplyBuffer(client);
    this.#written = new WrittenRows(host.upstream);
    const ends = {
      cut: () => this.cut(),
      endWith: (error: InjectedError) => this.endWith(error),
      clientWaits: () => this.#clientWaits,
    };
    this.#commits = new CommitInterceptor(host, { ...ends, place: () => this.#commitPosition() });
    this.#slots = new SlotSession(host, { ...ends, hasEnded: () => server.socket.destroyed }, isReplication);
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
      await this.#commits.end(false);
      await this.host.prepared.settle();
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
    if (this.#key?.equals(key) && !this.#commits.isHeld) await this.#signal(key, 'cancel');
  }

  #signal(key: Buffer, what: 'cancel' | 'terminate'): Promise<void> {
    return this.host.gatekeeper.signal(this.host.upstream.database, key.readInt32BE(), what);
  }

  cut(): void {
    this.#client.socket.destroy();
    this.#terminate();
  }

  get isStreaming(): boolean {
    return this.#slots.isStreaming && this.#clientWaits;
  }

  /** False once the client has closed the connection. Its remaining requests still run, but get no fault. */
  get #clientWaits(): boolean {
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
    const sent = this.#client.flush();
    this.#client.socket.destroySoon();
    await sent;
  }

  #addError(error: InjectedError): void {
    if (error.isStatementError) this.#client.dropSinceWrite();
    this.#client.add(errorMessage(error.severity, error.code, error.message, error));
  }

  #commitPosition(): CommitContext['place'] {
    const types = this.#hasBegun ? null : this.#client.typesSinceWrite();
    if (types === null) return 'commit';
    // A ParseComplete, or the tag of a second statement.
    return types.includes('1') || types.indexOf('C') !== types.lastIndexOf('C') ? 'pipeline' : 'statement';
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
    if (!this.#key) return void socket.destroy();
    this.#signal(this.#key, 'terminate').catch(() => socket.destroy());
    this.#timer = setTimeout(() => socket.destroy(), 5 * graceMilliseconds);
  }

  async #forwardRequests(): Promise<void> {
    for (let batch = await this.requests.messages(); batch; batch = await this.requests.messages()) {
      if (this.#isSilent) return void this.#client.socket.resetAndDestroy();
      this.#sentTerminate ||= batch.some((sent) => messageType(sent) === 'X');
      const messages: Buffer[] = [];
      for (const sent of batch) {
        if (this.#slots.confirms(sent)) {
          if (await this.#slots.confirm(sent, () => send(this.server.socket, [...messages.splice(0), sent]))) continue;
          return;
        }
        const message = await this.#applyWatcher(this.#slots.request(this.#onRequest(sent)));
        if (!message) return this.cut();
        const type = messageType(message);
        const prepared = 'QE'.includes(type) && this.#isReady ? this.host.prepared.committedBy(this.#lastText) : null;
        if ('QS'.includes(type)) this.#awaitsReady = true;
        if (prepared) this.#client.withhold();
        const verdict = prepared ? await this.#commits.beforeCommitPrepared(prepared) : 'pass';
        if (verdict === null) return;
        messages.push(verdict === 'pass' ? message : failingRequest(message));
      }
      await send(this.server.socket, messages);
    }
  }

  /** Passes a request to the watcher. Returns the message to forward, or null to close the connection. */
  async #applyWatcher(request: Buffer): Promise<Buffer | null> {
    const { watcher } = this.host;
    const statement = watcher && this.#statements.read(request, this.#lastText);
    const fault = statement && this.#clientWaits ? await watcher.statement(statement, this) : null;
    if (fault === 'cut') return null;
    return fault ? this.#statements.replaceWithFailure(request, fault) : request;
  }

  /** Whether the next command tag or error will belong to the next request. */
  get #isReady(): boolean {
    return !this.#awaitsReady && !this.#hasBegun && this.#commits.transaction === null;
  }

  #onRequest(sent: Buffer): Buffer {
    const { message, text: parsed } = readRequest(sent, this.host.upstream, this.#shownDatabase);
    const text = this.#prepared.resolveText(message, parsed);
    const type = messageType(message);
    this.#lastText = text ?? this.#lastText;
    if (text !== null) this.host.report({ kind: 'statement', text });
    if (text !== null && tableTexts.test(text)) this.#mayHaveNewTables = true;
    if ('HSQ'.includes(type)) this.#client.wantsFlush = type === 'H';
    if (type === 'H' && this.#commits.transaction === null) void this.#client.sendUnlessWithheld();
    return message;
  }

  async #forwardReplies(): Promise<void> {
    const { reader } = this.server;
    for (let batch = await reader.messages(); batch; batch = await reader.messages()) {
      if (this.#isSilent) continue;
      for (const message of batch) {
        // Fast path: data rows need no processing, and there may be millions of them.
        if (messageType(message) === 'D' && this.#commits.transaction === null && !this.#slots.readsRows)
          this.#client.add(message);
        else await this.#onReply(await this.#slots.reply(message));
      }
      await this.#client.sendUnlessWithheld();
    }
  }

  async #onReply(message: Buffer): Promise<void> {
    const type = messageType(message);
    const { C: code = '', M: text = '' } = type === 'N' || type === 'E' ? parseErrorFields(message) : {};
    if (type === 'N' && (code === gateCodes.row || code === gateCodes.commit)) return this.#onTrigger(code, text);
    if (type === 'N' && code === gateCodes.slot) return this.#isTerminating ? undefined : this.#slots.notice(text);
    // The proxy handles authentication, so the client receives only AuthenticationOk.
    if (type === 'R' && message.readInt32BE(headerBytes) !== 0) return;
    if (type === 'K') this.#key = message.subarray(headerBytes);
    const { isCommitPrepared } = this.#commits;
    const commitError =
      code === gateCodes.refused || (isCommitPrepared && type === 'E') ? this.#commits.injectedError : null;
    const injected = commitError ?? (type === 'E' ? this.#statements.injectedFor(code, text) : null);
    // A commit inside a procedure may have succeeded even if an error follows.
    if (isCommitPrepared ? 'CE'.includes(type) : type !== 'N') await this.#commits.end(type !== 'E');
    if (type === 'E' && !injected && !this.#isTerminating) this.host.report({ kind: 'error', code, message: text });
    if (type === 'C') await this.#onTag(message.toString('latin1', headerBytes));
    if (type === 'Z') {
      this.#tags = 0;
      this.#awaitsReady = false;
    }
    if (type === 'Z' && message.toString('latin1', headerBytes) === 'I') await this.#onIdle();
    if (injected) this.#addError(injected);
    else this.#client.add(message);
    if (this.#commits.transaction !== null) return;
    // After a notice, the server keeps the rest of the reply in its buffer again.
    if (type === 'N') await this.#client.send();
    if (flushingTypes.includes(type)) await this.#client.flush();
  }

  async #onTag(tag: string): Promise<void> {
    this.#tags++;
    if (tableTags.test(tag)) this.#mayHaveNewTables = true;
    if (beginTags.test(tag)) this.#hasBegun = true;
    if (tag.endsWith(' PREPARED\0')) await this.host.prepared.settle();
  }

  async #onTrigger(code: string, text: string): Promise<void> {
    this.#client.withhold();
    const gate = code === gateCodes.commit ? this.#written.atGate(text) : null;
    const transaction = gate?.transaction ?? this.#written.add(text);
    if (transaction !== this.#commits.transaction) await this.#commits.end(true);
    if (!gate) this.#client.markWrite();
    else if (!this.#isTerminating) await this.#commits.atGate(gate, preparedName(gate.query, this.#tags));
  }

  async #onIdle(): Promise<void> {
    this.#written.clear();
    this.#hasBegun = false;
    if (!this.#mayHaveNewTables) return;
    this.#mayHaveNewTables = false;
    await this.host.upstream.tablesChanged();
    this.host.report({ kind: 'tables-changed' });
  }
}
