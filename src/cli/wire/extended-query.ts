import { present } from '../../base/assert.js';
import type { Row, SqlValue } from '../../model/sql.js';
import * as backend from './backend-messages.js';
import type { ClientSocket } from './client-socket.js';
import { commandsOf } from './command.js';
import { decodeText, type MessageBody } from './message-body.js';
import { sqlError } from './wire-error.js';
import type { Portal, WireSession } from './wire-session.js';

/** Drivers close a portal and a statement between Execute and Sync. Past this many, the batch counts as a pipeline. */
const maxSkippedCloses = 4;

/** Answers the messages of the extended query protocol. */
export class ExtendedQuery {
  constructor(
    private readonly client: ClientSocket,
    private readonly session: WireSession,
  ) {}

  async parse(body: MessageBody): Promise<void> {
    const name = body.string();
    const [command = null, second] = commandsOf(body.string());
    const parameterTypes = body.list(() => body.oid());
    body.expectEnd();
    const { statements } = this.session;
    if (name === '') statements.delete(name);
    if (second) throw sqlError('42601', 'cannot insert multiple commands into a prepared statement');
    const shape = command ? await this.session.describe(command, parameterTypes) : { parameterTypes, columns: null };
    if (statements.has(name)) throw sqlError('42P05', `prepared statement "${name}" already exists`);
    statements.set(name, { ...shape, command });
    this.client.send(backend.parseComplete);
  }

  async bind(body: MessageBody): Promise<void> {
    const [name, statementName] = [body.string(), body.string()];
    const statement = this.session.statement(statementName);
    const parameterFormats = body.list(() => body.uint16());
    const values = body.list(() => body.value());
    const resultFormats = body.list(() => body.uint16());
    body.expectEnd();
    const { parameterTypes, columns, command } = statement;
    const isBinaryValue = binaryFlags(parameterFormats, values.length, 'parameters');
    if (values.length !== parameterTypes.length) {
      const required = `prepared statement "${statementName}" requires ${parameterTypes.length}`;
      throw sqlError('08P01', `bind message supplies ${values.length} parameters, but ${required}`);
    }
    this.session.refuseIfAborted(command);
    if (name !== '' && this.session.portals.has(name)) throw sqlError('42P03', `cursor "${name}" already exists`);
    const parameters: SqlValue[] = [];
    for (const [index, type] of parameterTypes.entries()) {
      const value = values[index];
      if (!value) parameters.push(null);
      else parameters.push(isBinaryValue[index] ? await this.session.host.toText(type, value) : decodeText(value));
    }
    const isBinary = columns ? binaryFlags(resultFormats, columns.length, 'columns') : [];
    const portal = { statement, values: { parameters, parameterTypes }, isBinary, result: null, sentRows: 0 };
    this.session.portals.set(name, portal);
    this.client.send(backend.bindComplete);
  }

  async describe(body: MessageBody): Promise<void> {
    const { isPortal, name } = readTarget(body, 'DESCRIBE');
    const cursorColumns = isPortal && (await this.session.cursorColumns(name));
    if (cursorColumns) return this.client.send(backend.rowDescription(cursorColumns));
    const portal = isPortal ? this.session.portal(name) : null;
    const { columns, command, parameterTypes } = portal?.statement ?? this.session.statement(name);
    if (columns) this.session.refuseIfAborted(command);
    if (!portal) this.client.send(backend.parameterDescription(parameterTypes));
    this.client.send(backend.rowDescription(columns, portal?.isBinary));
  }

  async execute(body: MessageBody): Promise<void> {
    const [name, maxRows] = [body.string(), body.int32()];
    body.expectEnd();
    const portal = this.session.portal(name);
    const { command, columns } = portal.statement;
    if (!command) return this.client.send(backend.emptyQueryResponse);
    this.session.refuseIfAborted(command);
    if (portal.result && !columns) throw sqlError('55000', `portal "${name}" cannot be run`);
    portal.result ??= await this.session.run(command, portal.values, () => this.isSyncNext());
    const { tag, rows } = portal.result;
    const page = rows.slice(portal.sentRows, maxRows > 0 ? portal.sentRows + maxRows : undefined);
    portal.sentRows += page.length;
    for (const row of page) this.client.send(await this.encodeRow(row, portal));
    if (maxRows > 0 && page.length === maxRows) return this.client.send(backend.portalSuspended);
    // The tag counts only the rows of this Execute.
    this.client.send(backend.commandComplete(columns ? tag.replace(/\d+$/, String(page.length)) : tag));
  }

  close(body: MessageBody): void {
    const { isPortal, name } = readTarget(body, 'CLOSE');
    (isPortal ? this.session.portals : this.session.statements).delete(name);
    this.client.send(backend.closeComplete);
  }

  /** Waiting is safe: a client has to send Sync or Flush before it can expect a reply. */
  private async isSyncNext(): Promise<boolean> {
    for (let index = 0; index <= maxSkippedCloses; index++) {
      const type = await this.client.peekType(index);
      if (type !== 'C') return type === 'S';
    }
    return false;
  }

  private async encodeRow(row: Row, { statement, isBinary }: Portal): Promise<Buffer> {
    const values: (Uint8Array | SqlValue)[] = [...row];
    for (const [index, value] of row.entries()) {
      if (value === null || !isBinary[index]) continue;
      values[index] = await this.session.host.toBinary(present(statement.columns?.[index], 'column').type, value);
    }
    return backend.dataRow(values);
  }
}

/** No format code means text, and a single one applies to all values. */
function binaryFlags(formats: readonly number[], count: number, counted: 'parameters' | 'columns'): boolean[] {
  if (formats.length > 1 && formats.length !== count) {
    throw sqlError('08P01', `bind message has ${formats.length} formats for ${count} ${counted}`);
  }
  return Array.from({ length: count }, (_, index) => {
    const format = formats[index] ?? formats[0] ?? 0;
    if (format > 1) throw sqlError('22023', `unsupported format code: ${format}`);
    return format === 1;
  });
}

function readTarget(body: MessageBody, message: 'DESCRIBE' | 'CLOSE'): { isPortal: boolean; name: string } {
  const [kind, name] = [body.bytes(1).toString('latin1'), body.string()];
  body.expectEnd();
  if (kind !== 'P' && kind !== 'S') throw sqlError('08P01', `invalid ${message} message subtype ${kind.charCodeAt(0)}`);
  return { isPortal: kind === 'P', name };
}
