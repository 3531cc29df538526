// Serves the part of the PostgreSQL protocol that node-postgres uses. The wire server parses each statement in the
// database before it runs it, which would double the queries of a search. This server takes the columns from the result.

import type { HostResult, HostSession } from '../../common/model/external-handler.ts';
import { packParameter } from '../../servers/postgres/driver/binary-parameters.ts';
import * as backend from '../../servers/wire/postgres/backend-messages.ts';
import { BindMessage } from '../../servers/wire/postgres/bind-message.ts';
import { type Command, parseCommands } from '../../servers/wire/postgres/command.ts';
import type { ConnectionIdentity } from '../../servers/wire/postgres/connection-identity.ts';
import { type BoundValues, HostCalls, noValues } from '../../servers/wire/postgres/host-calls.ts';
import type { MessageBody } from '../../servers/wire/postgres/message-body.ts';
import { SessionSettings } from '../../servers/wire/postgres/session-settings.ts';
import { sqlError, WireError } from '../../servers/wire/postgres/wire-error.ts';
import { wireHints } from '../../servers/wire/postgres/wire-hints.ts';
import { WireSession } from '../../servers/wire/postgres/wire-session.ts';
import { requestType } from '../../servers/wire/postgres-framing/message-types.ts';
import { sqlState } from '../../servers/wire/postgres-framing/sql-state.ts';

export interface ProtocolPeer {
  send(message: Buffer): void;
  /** Ends the run, because the client needs something that is not simulated. */
  refuse(feature: string): never;
}

interface Portal {
  readonly command: Command | null;
  readonly values: BoundValues;
  result: HostResult | null;
  sentRows: number;
}

const neverAborted = new AbortController().signal;

const parsedQueries = new Map<string, Command[]>();
const maxParsedQueries = 1000;

function parseCached(query: string): Command[] {
  if (parsedQueries.size === maxParsedQueries) parsedQueries.clear();
  const commands = parsedQueries.get(query) ?? parseCommands(query);
  parsedQueries.set(query, commands);
  return commands;
}

/** One connection. Its caller passes one message at a time. */
export class ProtocolSession {
  readonly peer: ProtocolPeer;
  readonly names: ConnectionIdentity;
  readonly #session: WireSession;
  readonly #portals = new Map<string, Portal>();
  #isSkippingUntilSync = false;

  constructor(peer: ProtocolPeer, host: HostSession, names: ConnectionIdentity, settings: ReadonlyMap<string, string>) {
    this.peer = peer;
    this.names = names;
    const calls = new HostCalls(host, neverAborted, names);
    const hints = wireHints.en;
    this.#session = new WireSession(calls, hints, new SessionSettings(calls, settings, names.user, hints));
  }

  async start(): Promise<void> {
    const { settings } = this.#session;
    this.peer.send(backend.authenticationOk);
    await settings.start();
    this.peer.send(backend.backendKeyData(this.names.processId, 0));
    this.peer.send(backend.readyForQuery('none'));
  }

  /** @throws Disconnected or a fatal WireError if the connection must close. */
  async receive(type: string, body: MessageBody): Promise<void> {
    if (this.#isSkippingUntilSync && type !== requestType.sync) return;
    try {
      await this.#handle(type, body);
    } catch (error) {
      if (!(error instanceof WireError) || error.severity === 'FATAL') throw error;
      await this.#session.failBatch();
      this.peer.send(backend.errorResponse(error));
      this.#isSkippingUntilSync = true;
    }
    if (type !== requestType.sync && type !== requestType.query) return;
    this.#isSkippingUntilSync = false;
    this.peer.send(backend.readyForQuery(this.#session.host.transaction));
  }

  async #handle(type: string, body: MessageBody): Promise<void> {
    if (type === requestType.query) await this.#query(body);
    else if (type === requestType.parse) this.#parse(body);
    else if (type === requestType.bind) this.#bind(body);
    else if (type === requestType.describe) await this.#describe(body);
    else if (type === requestType.execute) await this.#execute(body);
    else if (type === requestType.close) this.#close(body);
    else if (type !== requestType.sync && type !== requestType.flush) this.peer.refuse(`message ${type}`);
  }

  async #query(body: MessageBody): Promise<void> {
    const commands = parseCached(body.string());
    if (commands.length === 0) this.peer.send(backend.emptyQueryResponse);
    for (const command of commands) {
      const isLast = command === commands.at(-1);
      const { columns, rows, tag } = await this.#run(command, noValues, isLast);
      if (columns) this.peer.send(backend.rowDescription(columns));
      for (const row of rows) this.peer.send(backend.dataRow(row));
      if (isLast) await this.#session.finishBatch();
      this.peer.send(backend.commandComplete(tag));
    }
  }

  #run(command: Command, values: BoundValues, isLast: boolean): Promise<HostResult> {
    if (command.kind === 'copy') this.peer.refuse('COPY');
    return this.#session.run(command, values, async () => isLast);
  }

  #parse(body: MessageBody): void {
    const name = body.string();
    const [command = null, secondCommand] = parseCached(body.string());
    if (secondCommand)
      throw sqlError(sqlState.syntaxError, 'cannot insert multiple commands into a prepared statement');
    const parameterTypes = body.list(() => body.oid());
    if (parameterTypes.some((type) => type !== 0)) this.peer.refuse('Parse with parameter types');
    this.#session.statements.set(name, { command, parameterTypes: [], columns: null });
    this.peer.send(backend.parseComplete);
  }

  #bind(body: MessageBody): void {
    const message = new BindMessage(body);
    const { command } = this.#session.statement(message.statement);
    if (message.resultFormats.includes(1)) this.peer.refuse('binary: true');
    const values = { parameters: message.readParameters().map(packParameter), parameterTypes: [] };
    this.#portals.set(message.portal, { command, values, result: null, sentRows: 0 });
    this.peer.send(backend.bindComplete);
  }

  async #describe(body: MessageBody): Promise<void> {
    if (body.bytes(1).toString() !== 'P') this.peer.refuse('Describe of a statement');
    const { result } = await this.#runPortal(body.string());
    this.peer.send(backend.rowDescription(result?.columns ?? null));
  }

  async #execute(body: MessageBody): Promise<void> {
    const portal = await this.#runPortal(body.string());
    const { result, sentRows } = portal;
    if (!result) return this.peer.send(backend.emptyQueryResponse);
    const maxRows = body.int32() || Number.POSITIVE_INFINITY;
    const rows = result.rows.slice(sentRows, sentRows + maxRows);
    portal.sentRows += rows.length;
    for (const row of rows) this.peer.send(backend.dataRow(row));
    this.peer.send(rows.length === maxRows ? backend.portalSuspended : backend.commandComplete(result.tag));
  }

  async #runPortal(name: string): Promise<Portal> {
    const portal = this.#portals.get(name) ?? this.peer.refuse(`portal "${name}"`);
    if (portal.command) portal.result ??= await this.#run(portal.command, portal.values, true);
    return portal;
  }

  #close(body: MessageBody): void {
    const targets = body.bytes(1).toString() === 'P' ? this.#portals : this.#session.statements;
    targets.delete(body.string());
    this.peer.send(backend.closeComplete);
  }
}
