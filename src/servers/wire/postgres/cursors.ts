import { assertDefined } from '../../../common/base/assert.ts';
import type { StatementDescription } from '../../../common/model/external-handler.ts';
import { identifier } from '../../postgres/sql/quote.ts';
import { isWord } from '../../postgres/sql/split.ts';
import { isQuery } from '../../postgres/sql/writes.ts';
import { sqlState } from '../postgres-framing/sql-state.ts';
import { type Command, parseCommands } from './command.ts';
import { noValues } from './host-calls.ts';
import { type BoundStatement, Portal, type StoredResult } from './portal.ts';
import { chooseBinaryColumns } from './result-rows.ts';
import { sqlError } from './wire-error.ts';
import { type EndsBatch, type WireSession, withoutRows } from './wire-session.ts';

type Columns = StatementDescription['columns'];

/** The first words of statements that may change rows. */
const writingWords = ['insert', 'update', 'delete', 'merge', 'with', 'truncate', 'call', 'do'];

/**
 * Runs statements and portals. In PostgreSQL, portals and SQL cursors share one namespace. Here, the wire server stores
 * portals and the host stores cursors, so commands and messages are translated between the two.
 */
export class Cursors {
  private readonly session: WireSession;

  constructor(session: WireSession) {
    this.session = session;
  }

  async describe(command: Command, parameterTypes: readonly number[]): Promise<StatementDescription> {
    const portal = command.cursor?.kind === 'fetch' && this.session.portals.get(command.cursor.name);
    if (!portal) return this.session.describe(command, parameterTypes);
    this.session.rejectIfAborted(command);
    return { parameterTypes, columns: portal.statement.columns };
  }

  async open(name: string, statement: BoundStatement): Promise<void> {
    const { portals } = this.session;
    if (name !== '') {
      const isTaken = portals.get(name) !== undefined || (await this.isDeclared(name));
      if (isTaken) throw duplicateError(name);
    }
    portals.add(new Portal(name, statement));
  }

  /** The portal with this name, or a stand-in that fetches `count` rows from the host's cursor. */
  async find(name: string, count = 0): Promise<Portal> {
    const { portals, host } = this.session;
    const portal = portals.get(name);
    if (portal) return portal;
    if (portals.declaredCursors.has(name)) this.session.rejectIfAborted(null);
    const command = buildCursorCommand(name, `FETCH ${count > 0 ? count : 'ALL'} FROM`);
    const mayBeHostCursor = name !== '' && host.transaction !== 'aborted';
    const { columns } = mayBeHostCursor ? await host.describe(command, []) : noRows;
    if (!columns) throw sqlError(sqlState.invalidCursorName, `portal "${name}" does not exist`);
    return new Portal(name, { command, columns, values: noValues, isBinary: [] });
  }

  async close(name: string): Promise<void> {
    if (await this.isDeclared(name)) await this.session.host.execute(buildCursorCommand(name, 'CLOSE'));
    this.session.portals.close(name);
  }

  /** Runs the portal's statement on first use. `read` moves the portal. After an error, it cannot be used again. */
  async readPortal(
    portal: Portal,
    endsBatch: EndsBatch,
    read: () => StoredResult['rows'],
    isBinary = portal.statement.isBinary,
  ): Promise<StoredResult> {
    const { statement } = portal;
    if (!portal.isReady) throw sqlError(sqlState.objectNotInPrerequisiteState, `portal "${portal.name}" cannot be run`);
    portal.isReady = false;
    const formats = statement.columns?.map((_, index) => Boolean(isBinary[index] || statement.isBinary[index])) ?? [];
    portal.result ??= await this.run({ ...statement, isBinary: formats }, endsBatch);
    const rows = read();
    portal.isReady = statement.columns !== null;
    return { ...portal.result, rows };
  }

  async run(statement: BoundStatement, endsBatch: EndsBatch): Promise<StoredResult> {
    const { session } = this;
    const command = assertDefined(statement.command, 'command');
    const { cursor } = command;
    const portal = cursor?.name && session.portals.get(cursor.name);
    if (!cursor || !portal) {
      await this.startQueriesBefore(command);
      const binaryColumns = await chooseBinaryColumns(session.host, statement);
      const hostResult = await session.run(command, { ...statement.values, binaryColumns }, endsBatch);
      return { ...hostResult, binaryColumns };
    }
    session.rejectIfAborted(command);
    if (cursor.kind === 'declare') throw duplicateError(portal.name);
    if (cursor.kind !== 'fetch' && cursor.kind !== 'move') {
      session.portals.close(portal.name);
      return withoutRows('CLOSE CURSOR');
    }
    if (portal.isReady && !portal.statement.columns)
      throw sqlError(sqlState.internalError, 'unsupported portal strategy');
    const { kind, direction } = cursor;
    const result = await this.readPortal(portal, endsBatch, () => portal.move(direction, kind), statement.isBinary);
    const count = result.rows.length;
    return kind === 'fetch' ? { ...result, tag: `FETCH ${count}` } : withoutRows(`MOVE ${count}`);
  }

  /** The columns that a FETCH in a simple query returns in the binary format; null for any other command. */
  async binaryCursorColumns(command: Command): Promise<Columns> {
    const { cursor } = command;
    const { portals } = this.session;
    if (cursor?.kind !== 'fetch') return null;
    const isBinaryHostCursor = portals.declaredCursors.get(cursor.name)?.isBinary && !portals.get(cursor.name);
    return isBinaryHostCursor ? (await this.describe(command, [])).columns : null;
  }

  /** Runs pending portal queries before a write, because a portal must not see changes made after its Bind. */
  private async startQueriesBefore({ tokens, text }: Command): Promise<void> {
    if (!isWord(tokens[0], ...writingWords) || this.session.host.transaction === 'aborted') return;
    const unstartedPortals = this.session.portals.all().filter(({ isReady, result }) => isReady && !result);
    if (unstartedPortals.length === 0 || isQuery(text)) return;
    for (const portal of unstartedPortals.filter(({ statement }) => isQuery(statement.command?.text ?? ''))) {
      await this.readPortal(portal, continuesBatch, readNoRows);
    }
  }

  private async isDeclared(name: string): Promise<boolean> {
    const { portals, host } = this.session;
    if (!portals.declaredCursors.has(name) || host.transaction === 'aborted') return false;
    return (await host.describe(buildCursorCommand(name, 'FETCH'), [])).columns !== null;
  }
}

const noRows = { columns: null };
const continuesBatch: EndsBatch = async () => false;
const readNoRows = () => [];

function buildCursorCommand(name: string, words: string): Command {
  return assertDefined(parseCommands(`${words} ${identifier(name)}`)[0], 'command');
}

function duplicateError(name: string): Error {
  return sqlError(sqlState.duplicateCursor, `cursor "${name}" already exists`);
}
