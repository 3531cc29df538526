import { commandComplete, dataRow, emptyQueryResponse, rowDescription } from './backend-messages.js';
import type { ClientSocket } from './client-socket.js';
import { type Command, commandsOf } from './command.js';
import { noValues } from './host-calls.js';
import type { MessageBody } from './message-body.js';
import { WireError } from './wire-error.js';
import type { WireSession } from './wire-session.js';

/** Answers a Query message, except for the final ReadyForQuery. */
export async function runSimpleQuery(client: ClientSocket, session: WireSession, body: MessageBody): Promise<void> {
  const commands = commandsOf(body.string());
  body.expectEnd();
  session.statements.delete('');
  session.portals.delete('');
  if (commands.length === 0) {
    await session.finishBatch();
    client.send(emptyQueryResponse);
  }
  await checkSyntaxAfterCommit(session, commands);
  for (const command of commands) {
    const isLast = command === commands.at(-1);
    const { columns, rows, tag } = await session.run(command, noValues, async () => isLast);
    if (columns) client.send(rowDescription(columns));
    for (const row of rows) client.send(dataRow(row));
    // If the commit fails, its error replaces the last tag.
    if (isLast) await session.finishBatch();
    client.send(commandComplete(tag));
  }
}

/**
 * PostgreSQL runs no part of a query that has a syntax error. Before a COMMIT, the rollback has the same effect. An open
 * transaction is not checked, because other errors of `describe` would abort it too early.
 */
async function checkSyntaxAfterCommit(session: WireSession, commands: readonly Command[]): Promise<void> {
  const end = commands.findIndex(({ kind }) => kind === 'end');
  if (end < 0 || session.host.transaction !== 'none') return;
  for (const command of commands.slice(end + 1)) {
    await session.describe(command, []).catch((error: unknown) => {
      const comesLater = error instanceof WireError && error.severity === 'ERROR' && error.failure.code !== '42601';
      if (!comesLater) throw error;
    });
  }
}
