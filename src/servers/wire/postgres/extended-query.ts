import type { SqlValue } from '../../../common/model/sql.ts';
import { requestType } from '../postgres-framing/message-types.ts';
import { sqlState } from '../postgres-framing/sql-state.ts';
import * as backend from './backend-messages.ts';
import { BindMessage, binaryFlags } from './bind-message.ts';
import type { ClientSocket } from './client-socket.ts';
import { parseCommands } from './command.ts';
import { Cursors } from './cursors.ts';
import type { MessageBody } from './message-body.ts';
import { sendRows } from './result-rows.ts';
import { sqlError } from './wire-error.ts';
import type { WireSession } from './wire-session.ts';

/** Drivers close a portal and a statement between Execute and Sync. Past this many, the batch counts as a pipeline. */
const maxSkippedCloses = 4;
const rowCountInTag = /\d+$/;

/** Answers the messages of the extended query protocol. */
export class ExtendedQuery {
  private readonly client: ClientSocket;
  private readonly session: WireSession;
  private readonly cursors: Cursors;

  constructor(client: ClientSocket, session: WireSession) {
    this.client = client;
    this.session = session;
    this.cursors = new Cursors(session);
  }

  async parse(body: MessageBody): Promise<void> {
    const name = body.string();
    const [command = null, secondCommand] = parseCommands(body.string());
    const parameterTypes = body.list(() => body.oid());
    body.expectEnd();
    const { statements } = this.session;
    if (name === '') statements.delete(name);
    if (secondCommand)
      throw sqlError(sqlState.syntaxError, 'cannot insert multiple commands into a prepared statement');
    const description = command
      ? await this.cursors.describe(command, parameterTypes)
      : { parameterTypes, columns: null };
    if (statements.has(name))
      throw sqlError(sqlState.duplicatePreparedStatement, `prepared statement "${name}" already exists`);
    statements.set(name, { ...description, command });
    this.client.send(backend.parseComplete);
  }

  async bind(body: MessageBody): Promise<void> {
    const message = new BindMessage(body);
    const { portal: name, parameterCount, resultFormats } = message;
    const statement = this.session.statement(message.statement);
    const { parameterTypes, command } = statement;
    if (parameterCount !== parameterTypes.length) {
      const required = `prepared statement "${message.statement}" requires ${parameterTypes.length}`;
      throw sqlError(sqlState.protocolViolation, `bind message supplies ${parameterCount} parameters, but ${required}`);
    }
    this.session.rejectIfAborted(command);
    const values = message.readParameters();
    const parameters: SqlValue[] = [];
    for (const [index, type] of parameterTypes.entries()) {
      const value = values[index] ?? null;
      parameters.push(
        value === null || typeof value === 'string' ? value : await this.session.host.toText(type, value),
      );
    }
    // The name in a FETCH may belong to another cursor by now.
    const { columns } = command?.cursor?.kind === 'fetch' ? await this.cursors.describe(command, []) : statement;
    const isBinary = columns ? binaryFlags(resultFormats, columns.length, 'columns') : [];
    await this.cursors.open(name, { command, columns, values: { parameters, parameterTypes }, isBinary });
    this.client.send(backend.bindComplete);
  }

  async describe(body: MessageBody): Promise<void> {
    const { isPortal, name } = readTarget(body, 'DESCRIBE');
    const statement = isPortal ? (await this.cursors.find(name)).statement : this.session.statement(name);
    if (statement.columns) this.session.rejectIfAborted(statement.command);
    if ('parameterTypes' in statement) this.client.send(backend.parameterDescription(statement.parameterTypes));
    this.client.send(backend.rowDescription(statement.columns, 'isBinary' in statement ? statement.isBinary : []));
  }

  async execute(body: MessageBody): Promise<void> {
    const name = body.string();
    const maxRows = body.int32();
    body.expectEnd();
    const portal = await this.cursors.find(name, maxRows);
    const { command, columns, isBinary } = portal.statement;
    if (!command) return this.client.send(backend.emptyQueryResponse);
    this.session.rejectIfAborted(command);
    const isHostCursor = portal !== this.session.portals.get(name);
    const count = maxRows > 0 ? maxRows : Number.POSITIVE_INFINITY;
    const page = await this.cursors.readPortal(
      portal,
      () => this.isSyncNext(),
      () => portal.take(count),
    );
    await sendRows(this.session.host, page, isBinary, (row) => this.client.send(row));
    if (page.rows.length === count) return this.client.send(backend.portalSuspended);
    const tag = isHostCursor ? 'SELECT 0' : page.tag;
    // The tag counts only the rows of this Execute.
    this.client.send(backend.commandComplete(columns ? tag.replace(rowCountInTag, String(page.rows.length)) : tag));
  }

  async close(body: MessageBody): Promise<void> {
    const { isPortal, name } = readTarget(body, 'CLOSE');
    if (isPortal) await this.cursors.close(name);
    else this.session.statements.delete(name);
    this.client.send(backend.closeComplete);
  }

  /** Waiting is safe: a client has to send Sync or Flush before it can expect a reply. */
  private async isSyncNext(): Promise<boolean> {
    for (let index = 0; index <= maxSkippedCloses; index++) {
      const type = await this.client.peekType(index);
      if (type !== requestType.close) return type === requestType.sync;
    }
    return false;
  }
}

function readTarget(body: MessageBody, message: 'DESCRIBE' | 'CLOSE'): { isPortal: boolean; name: string } {
  const kind = body.bytes(1).toString('latin1');
  const name = body.string();
  body.expectEnd();
  if (kind !== 'P' && kind !== 'S')
    throw sqlError(sqlState.protocolViolation, `invalid ${message} message subtype ${kind.charCodeAt(0)}`);
  return { isPortal: kind === 'P', name };
}
