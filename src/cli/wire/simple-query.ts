import { commandComplete, dataRow, emptyQueryResponse, rowDescription } from './backend-messages.js';
import type { ClientSocket } from './client-socket.js';
import { commandsOf } from './command.js';
import { noValues } from './host-calls.js';
import type { MessageBody } from './message-body.js';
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
