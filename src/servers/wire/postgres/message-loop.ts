import { requestType } from '../postgres-framing/message-types.ts';
import { sqlState } from '../postgres-framing/sql-state.ts';
import { errorResponse, parameterStatus, readyForQuery } from './backend-messages.ts';
import type { ClientSocket } from './client-socket.ts';
import { ExtendedQuery } from './extended-query.ts';
import type { MessageBody } from './message-body.ts';
import { runSimpleQuery } from './simple-query.ts';
import { fatalError, sqlError, WireError } from './wire-error.ts';
import type { WireSession } from './wire-session.ts';

type Handler = (body: MessageBody) => void | Promise<void>;

const typesAnsweredWithReady: readonly string[] = [requestType.sync, requestType.query, requestType.functionCall];

/**
 * Handles an authenticated client's messages until it sends Terminate. Throws if the connection ends in any other way.
 */
export async function runMessageLoop(client: ClientSocket, session: WireSession): Promise<void> {
  const handlers = createHandlers(client, session);
  const sendReady = () => {
    client.send(readyForQuery(session.host.transaction));
    client.flush();
  };
  sendReady();
  let isSkippingUntilSync = false;
  for (;;) {
    const { type, body } = await client.nextMessage();
    if (type === requestType.terminate) return;
    const handle = handlers.get(type);
    if (!handle) throw fatalError(sqlState.protocolViolation, `invalid frontend message type ${type.charCodeAt(0)}`);
    if (isSkippingUntilSync && type !== requestType.sync) continue;
    try {
      await handle(body);
    } catch (error) {
      if (!(error instanceof WireError) || error.severity === 'FATAL') throw error;
      // The rollback comes first, or it would race with the client's reaction to the error.
      await session.failBatch();
      client.send(errorResponse(error));
      isSkippingUntilSync = true;
      if (!typesAnsweredWithReady.includes(type)) client.flush();
    }
    if (typesAnsweredWithReady.includes(type)) {
      isSkippingUntilSync = false;
      for (const [name, value] of await session.settings.takeChanges()) client.send(parameterStatus(name, value));
      sendReady();
    }
  }
}

function createHandlers(client: ClientSocket, session: WireSession): ReadonlyMap<string, Handler> {
  const extended = new ExtendedQuery(client, session);
  const refuseFunctionCall = () => {
    throw sqlError(
      sqlState.featureNotSupported,
      'inbox-sim does not support fast-path function calls',
      session.hints.functionCall,
    );
  };
  return new Map<string, Handler>([
    [requestType.query, (body) => runSimpleQuery(client, session, body)],
    [requestType.parse, (body) => extended.parse(body)],
    [requestType.bind, (body) => extended.bind(body)],
    [requestType.describe, (body) => extended.describe(body)],
    [requestType.execute, (body) => extended.execute(body)],
    [requestType.close, (body) => extended.close(body)],
    [requestType.flush, () => client.flush()],
    [requestType.sync, () => session.finishBatch()],
    [requestType.functionCall, refuseFunctionCall],
    // A client may send CopyData, CopyDone or CopyFail before it sees that COPY has failed.
    ...[requestType.copyData, requestType.copyDone, requestType.copyFail].map((type) => [type, () => {}] as const),
  ]);
}
