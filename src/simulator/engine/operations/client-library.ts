// The client side of a call: how each client library turns the server's behavior into a value or error for the
// application.

import type { SqlResult } from '../../../common/model/sql.ts';
import { EffectError, KafkaError, SqlError } from '../../programs/ports.ts';
import type { ClientLibrary } from './server-call.ts';

/** If `checksCommitTag` is set, a COMMIT fails unless its command tag is COMMIT. */
export function postgresDriver(
  connection: { readonly lost: boolean },
  { checksCommitTag }: { readonly checksCommitTag: boolean },
): ClientLibrary {
  return {
    prepare: () => (connection.lost ? new SqlError('08003', null, 'the connection is gone') : null),
    receive: (result: SqlResult) =>
      checksCommitTag && result.tag !== 'COMMIT'
        ? new SqlError('40000', null, `COMMIT was answered ${result.tag}: the transaction had been aborted`)
        : result,
    errorFor: ({ code, constraint, message }) => new SqlError(code, constraint, message),
    noReply: () => ({
      error: connection.lost ? lostConnection() : new SqlError('08007', null, 'no reply to COMMIT came in time'),
    }),
  };
}

export const replicationDriver: ClientLibrary = {
  errorFor: ({ code, message }) => new SqlError(code, null, message),
  noReply: () => ({ error: lostConnection() }),
};

export const kafkaClient: ClientLibrary = {
  errorFor: ({ code, exception, message }) => new KafkaError(code, message, exception),
  noReply: () => ({ error: new KafkaError('REQUEST_TIMED_OUT', 'no answer came in time', 'TimeoutException') }),
};

/**
 * The client for join and leave requests. It hides their timeouts from the application, but a scenario can still expect
 * them.
 */
export const silentKafkaClient: ClientLibrary = {
  ...kafkaClient,
  noReply: () => ({ value: undefined, swallowed: new KafkaError('REQUEST_TIMED_OUT', 'no answer came in time', null) }),
};

export const effectClient: ClientLibrary = {
  errorFor: ({ code, message }) => new EffectError(code, message),
  noReply: () => ({ error: new EffectError('NO_REPLY', 'no answer came') }),
};

function lostConnection(): Error {
  return new SqlError('08006', null, 'the connection was lost before the reply came');
}
