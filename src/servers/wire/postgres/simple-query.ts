import type { SqlFailure } from '../../../common/model/sql.ts';
import { sqlState } from '../postgres-framing/sql-state.ts';
import { commandComplete, emptyQueryResponse, rowDescription } from './backend-messages.ts';
import type { ClientSocket } from './client-socket.ts';
import { type Command, parseCommands } from './command.ts';
import { Cursors } from './cursors.ts';
import { noValues } from './host-calls.ts';
import type { MessageBody } from './message-body.ts';
import { sendRows } from './result-rows.ts';
import { sqlError, WireError } from './wire-error.ts';
import type { WireSession } from './wire-session.ts';

/** Answers a Query message, except for the final ReadyForQuery. */
export async function runSimpleQuery(client: ClientSocket, session: WireSession, body: MessageBody): Promise<void> {
  const commands = parseCommands(body.string());
  body.expectEnd();
  session.statements.delete('');
  session.portals.close('');
  if (commands.length === 0) {
    await session.finishBatch();
    client.send(emptyQueryResponse);
  }
  await checkSyntaxAfterCommit(session, commands);
  const cursors = new Cursors(session);
  for (const command of commands) {
    await rejectParameters(session, command);
    const isLast = command === commands.at(-1);
    const columns = await cursors.binaryCursorColumns(command);
    const isBinary = columns?.map(() => true) ?? [];
    const result = await cursors.run({ command, columns, values: noValues, isBinary }, async () => isLast);
    if (result.columns) client.send(rowDescription(result.columns, isBinary));
    await sendRows(session.host, result, isBinary, (row) => client.send(row));
    // If the commit fails, its error replaces the last tag.
    if (isLast) await session.finishBatch();
    client.send(commandComplete(result.tag));
  }
}

/** The host uses the extended protocol, where a parameter without a value is a protocol error. */
async function rejectParameters(session: WireSession, command: Command): Promise<void> {
  const parameter = command.tokens.find(({ kind }) => kind === 'parameter');
  if (!parameter) return;
  const textBefore = command.prefix + command.text.slice(0, parameter.start - command.prefix.length);
  // PostgreSQL counts positions in code points, from 1.
  const position = [...textBefore].length + 1;
  try {
    // Parameters inside PREPARE belong to the prepared statement, not to this query.
    if ((await session.describe(command, [])).parameterTypes.length === 0) return;
  } catch (error) {
    if (!(error instanceof WireError) || comesBefore(error.failure, position)) throw error;
  }
  throw new WireError(
    { ...sqlError(sqlState.undefinedParameter, `there is no parameter ${parameter.text}`).failure, position },
    'ERROR',
  );
}

/** Whether PostgreSQL would raise this `describe` error before it reaches the parameter at `position`. */
function comesBefore(failure: SqlFailure, position: number): boolean {
  if (failure.code === sqlState.undefinedColumn) return (failure.position ?? 0) < position;
  if (failure.code === sqlState.syntaxError || failure.code === sqlState.undefinedTable) return true;
  // Class 42 is for syntax and access rule errors, and class 22 for invalid data.
  const isAnalysisError = failure.code.startsWith('42') || failure.code.startsWith('22');
  return !isAnalysisError;
}

/**
 * PostgreSQL runs no part of a query that has a syntax error. A rollback emulates that unless the query commits first,
 * so statements after a COMMIT are checked up front. The check is skipped in an open transaction, which other
 * `describe` errors would abort too early.
 */
async function checkSyntaxAfterCommit(session: WireSession, commands: readonly Command[]): Promise<void> {
  const endIndex = commands.findIndex(({ kind }) => kind === 'end');
  if (endIndex < 0 || session.host.transaction !== 'none') return;
  for (const command of commands.slice(endIndex + 1)) {
    await session.describe(command, []).catch((error: unknown) => {
      const isRaisedAtExecution =
        error instanceof WireError && error.severity === 'ERROR' && error.failure.code !== sqlState.syntaxError;
      if (!isRaisedAtExecution) throw error;
    });
  }
}
