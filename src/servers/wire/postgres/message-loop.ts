import { errorResponse, parameterStatus, readyForQuery } from './backend-messages.js';
import type { ClientSocket } from './client-socket.js';
import { ExtendedQuery } from './extended-query.js';
import type { MessageBody } from './message-body.js';
import { runSimpleQuery } from './simple-query.js';
import { fatalError, sqlError, WireError } from './wire-error.js';
import type { WireSession } from './wire-session.js';

type Handler = (body: MessageBody) => void | Promise<void>;

const sync = 'S';
const terminate = 'X';
/** Sync, Query and FunctionCall. */
const answeredWithReady = [sync, 'Q', 'F'];

/**
 * Handles an authenticated client's messages until it sends Terminate. Throws if the connection ends in any other way.
 */
export async function runMessageLoop(client: ClientSocket, session: WireSession): Promise<void> {
  const handlers = handlersFor(client, session);
  const sendReady = () => {
    client.send(readyForQuery(session.host.transaction));
    client.flush();
  };
  sendReady();
  let skipsUntilSync = false;
  for (;;) {
    const { type, body } = await client.next();
    if (type === terminate) return;
    const handle = handlers.get(type);
    if (!handle) throw fatalError('08P01', `invalid frontend message type ${type.charCodeAt(0)}`);
    if (skipsUntilSync && type !== sync) continue;
    try {
      await handle(body);
    } catch (error) {
      if (!(error instanceof WireError) || error.severity === 'FATAL') throw error;
      // The rollback comes first, or it would race with the client's reaction to the error.
      await session.failBatch();
      client.send(errorResponse(error));
      skipsUntilSync = true;
      if (!answeredWithReady.includes(type)) client.flush();
    }
    if (answeredWithReady.includes(type)) {
      skipsUntilSync = false;
      for (const [name, value] of await session.settings.takeChanges()) client.send(parameterStatus(name, value));
      sendReady();
    }
  }
}

function handlersFor(client: ClientSocket, session: WireSession): ReadonlyMap<string, Handler> {
  const extended = new ExtendedQuery(client, session);
  const refuseFunctionCall = () => {
    throw sqlError('0A000', 'inbox-sim does not support fast-path function calls', session.hints.functionCall);
  };
  return new Map<string, Handler>([
    ['Q', (body) => runSimpleQuery(client, session, body)],
    ['P', (body) => extended.parse(body)],
    ['B', (body) => extended.bind(body)],
    ['D', (body) => extended.describe(body)],
    ['E', (body) => extended.execute(body)],
    ['C', (body) => extended.close(body)],
    ['H', () => client.flush()],
    [sync, () => session.finishBatch()],
    ['F', refuseFunctionCall],
    // A client may send CopyData, CopyDone or CopyFail before it sees that COPY has failed.
    ...['d', 'c', 'f'].map((type) => [type, () => {}] as const),
  ]);
}
