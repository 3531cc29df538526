import { assert } from '../../src/common/base/assert.ts';
import type { HostReply, HostSession, SqlHost } from '../../src/common/model/external-handler.ts';
import type { SqlResult } from '../../src/common/model/sql.ts';
import {
  type Database,
  type DriverSession,
  type ResumedStatement,
  type Session,
  type SessionResult,
  UnsupportedError,
} from '../../src/servers/postgres/database.ts';
import { toHostResult, toStatementShape } from '../../src/servers/postgres/driver/driver-reply.ts';

type Waiters = Map<Session, (ended: ResumedStatement) => void>;

/** Serves a database without the engine: no operations, faults or trace. */
export function plainHost(database: Database): SqlHost {
  const waiters: Waiters = new Map();
  let count = 0;
  return { database: database.name, connect: () => hostSession(database.driverSession(`S${++count}`), waiters) };
}

function hostSession(session: DriverSession, waiters: Waiters): HostSession {
  let transaction: HostSession['transaction'] = 'none';
  const wake = (resumed: readonly ResumedStatement[]) => {
    for (const ended of resumed.filter(({ answer }) => answer.kind !== 'blocked')) {
      waiters.get(ended.session)?.(ended);
      waiters.delete(ended.session);
    }
  };
  const finish = async (call: Promise<SessionResult>) => {
    const { answer, resumed, ...rest } = await call;
    const ending =
      answer.kind === 'blocked'
        ? new Promise<ResumedStatement>((resolve) => waiters.set(session, resolve))
        : { ...rest, answer };
    wake(resumed);
    const ended = await ending;
    transaction = ended.transaction;
    assert(ended.answer.kind !== 'blocked', 'the statement still waits');
    return ended.answer;
  };
  const abort = async () => {
    if (transaction === 'open') await finish(session.raise('0A000'));
  };
  const reply = async <T>(call: Promise<SessionResult>, convert: (result: SqlResult) => T): Promise<HostReply<T>> => {
    try {
      const answer = await finish(call);
      return answer.kind === 'done' ? { kind: 'done', value: convert(answer.result) } : answer;
    } catch (error) {
      if (!(error instanceof UnsupportedError)) throw error;
      await abort();
      const failure = { code: '0A000', constraint: null, message: error.message, position: null };
      return { kind: 'error', failure, hint: error.reason };
    }
  };
  return {
    get transaction() {
      return transaction;
    },
    describe: (statement, types) => reply(session.describe(statement, types), toStatementShape),
    execute: ({ statement, parameters, parameterTypes, binaryColumns }) =>
      reply(session.execute(statement, parameters, parameterTypes, binaryColumns), toHostResult),
    toText: (type, value) => session.toText(type, value),
    toBinary: (type, value) => session.toBinary(type, value),
    abort,
    cancel: () => {
      if (waiters.has(session)) void session.cancel('57014', 'canceling statement due to user request').then(wake);
    },
    // The test may already have reset the server.
    close: () => void session.close().then(wake, () => {}),
  };
}
