import type { HostResult, StatementDescription } from '../../../common/model/external-handler.ts';
import { consistsOf } from '../../postgres/sql/phrases.ts';
import { isWord } from '../../postgres/sql/split.ts';
import { sqlState } from '../postgres-framing/sql-state.ts';
import { type Command, needsTransactionBlock } from './command.ts';
import type { BoundValues, HostCalls } from './host-calls.ts';
import { PortalTable } from './portal-table.ts';
import type { SessionSettings } from './session-settings.ts';
import { sqlError, WireError } from './wire-error.ts';
import type { WireHints } from './wire-hints.ts';

export interface PreparedStatement extends StatementDescription {
  /** Null for an empty query. */
  readonly command: Command | null;
}

/**
 * Whether the statement is the last of its batch. It may wait for the client's next message, so call it only if needed.
 */
export type EndsBatch = () => Promise<boolean>;

/**
 * The state of a connection that the host does not keep: prepared statements, portals and the implicit transaction.
 *
 * PostgreSQL runs a batch (the statements up to Sync, or those of one Query) in one transaction. The host runs each
 * statement on its own, so a batch of several statements gets a BEGIN and a COMMIT from here.
 */
export class WireSession {
  readonly host: HostCalls;
  readonly hints: WireHints;
  readonly settings: SessionSettings;
  readonly statements = new Map<string, PreparedStatement>();
  readonly portals = new PortalTable();
  private isInImplicitTransaction = false;

  constructor(host: HostCalls, hints: WireHints, settings: SessionSettings) {
    this.host = host;
    this.hints = hints;
    this.settings = settings;
  }

  statement(name: string): PreparedStatement {
    const statement = this.statements.get(name);
    if (statement) return statement;
    throw sqlError(
      sqlState.invalidSqlStatementName,
      `${name ? `prepared statement "${name}"` : 'unnamed prepared statement'} does not exist`,
    );
  }

  /** An aborted transaction accepts only the commands that end it or roll it back. */
  rejectIfAborted(command: Command | null): void {
    if (this.host.transaction !== 'aborted' || command?.kind === 'end' || command?.kind === 'rollback-to') return;
    throw sqlError(
      sqlState.inFailedSqlTransaction,
      'current transaction is aborted, commands ignored until end of transaction block',
    );
  }

  async describe(command: Command, parameterTypes: readonly number[]): Promise<StatementDescription> {
    this.rejectIfAborted(command);
    return runsLocally(command) ? { parameterTypes, columns: null } : this.host.describe(command, parameterTypes);
  }

  async run(command: Command, values: BoundValues, endsBatch: EndsBatch): Promise<HostResult> {
    const { kind, tokens } = command;
    if (runsLocally(command)) return withoutRows(await this.runLocally(command));
    if (this.isInImplicitTransaction && needsTransactionBlock(command)) {
      throw sqlError(sqlState.noActiveSqlTransaction, `${command.text} can only be used in transaction blocks`);
    }
    if (this.isInImplicitTransaction && consistsOf(tokens, 'begin work|transaction?', 'start transaction')) {
      // The transaction becomes explicit, and the host has seen its BEGIN already.
      this.isInImplicitTransaction = false;
      return withoutRows(isWord(tokens[0], 'begin') ? 'BEGIN' : 'START TRANSACTION');
    }
    if (kind === 'other' && this.host.transaction === 'none' && !(await endsBatch())) {
      this.isInImplicitTransaction = true;
      await this.host.executeImplicit('BEGIN');
    }
    const opensTransaction = kind === 'begin' && this.host.transaction === 'none';
    const result = await this.host.execute(command, values).catch((error: unknown) => {
      throw opensTransaction ? beginError(error) : error;
    });
    if (kind === 'begin' || kind === 'end') this.isInImplicitTransaction = false;
    this.portals.track(command);
    await this.settings.track(command);
    return result;
  }

  async finishBatch(): Promise<void> {
    if (this.isInImplicitTransaction) await this.host.executeImplicit('COMMIT');
    this.isInImplicitTransaction = false;
    if (this.host.transaction === 'none') this.portals.endTransaction();
  }

  /** After an error, rolls back an implicit transaction or aborts an explicit one. */
  async failBatch(): Promise<void> {
    if (this.isInImplicitTransaction && this.host.transaction !== 'none') await this.host.executeImplicit('ROLLBACK');
    this.isInImplicitTransaction = false;
    if (this.host.transaction === 'open') await this.host.abort();
    if (this.host.transaction === 'none') this.portals.endTransaction();
  }

  /** Returns the command tag. */
  private async runLocally(command: Command): Promise<string> {
    this.rejectIfAborted(command);
    if (command.kind === 'copy')
      throw sqlError(sqlState.featureNotSupported, 'inbox-sim does not support COPY', this.hints.copy);
    const target = command.tokens.at(-1);
    const name = target?.value ?? '';
    if (command.kind === 'discard') {
      if (name === 'all') await this.discardAll(command);
      return `DISCARD ${name === 'temporary' ? 'TEMP' : name.toUpperCase()}`;
    }
    if (isWord(target, 'all')) {
      this.deallocateAll();
      return 'DEALLOCATE ALL';
    }
    if (!this.statements.delete(name))
      throw sqlError(sqlState.invalidSqlStatementName, `prepared statement "${name}" does not exist`);
    return 'DEALLOCATE';
  }

  private async discardAll(command: Command): Promise<void> {
    if (this.host.transaction !== 'none')
      throw sqlError(sqlState.activeSqlTransaction, 'DISCARD ALL cannot run inside a transaction block');
    this.deallocateAll();
    this.portals.closeAll();
    await this.host.execute(command);
    await this.settings.track(command);
  }

  private deallocateAll(): void {
    for (const name of this.statements.keys()) if (name !== '') this.statements.delete(name);
  }
}

/**
 * A valid BEGIN fails only because of an injected fault, which must close the connection. JDBC sends its first
 * statement without waiting for the reply to BEGIN, and that statement would otherwise autocommit.
 */
function beginError(error: unknown): unknown {
  if (!(error instanceof WireError)) return error;
  const { code } = error.failure;
  if (code === sqlState.syntaxError || code === sqlState.featureNotSupported) return error;
  return new WireError(error.failure, 'FATAL', error.hint);
}

function runsLocally({ kind }: Command): boolean {
  return kind === 'deallocate' || kind === 'discard' || kind === 'copy';
}

export function withoutRows(tag: string): HostResult {
  return { tag, columns: null, rows: [] };
}
