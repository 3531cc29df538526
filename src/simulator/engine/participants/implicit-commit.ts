// PostgreSQL commits an autocommit statement after it has run, and other sessions can run in between. To pause a process
// there, the engine wraps the statement in a transaction that the program does not see.

import { IMPLICIT_COMMIT } from '../../../common/model/names.ts';
import type { ClientResult } from '../operations/pending-operation.ts';
import type { ClientLibrary } from '../operations/server-call.ts';
import { SqlCall, transactionRequest } from '../operations/sql-call.ts';
import type { CallSignal } from './unit-of-work.ts';

class ImplicitCommitCall extends SqlCall {
  override readonly client: ClientLibrary;
  override defersCommit = true;

  constructor({ world, connection, client }: SqlCall) {
    super(world, connection, { ...transactionRequest('commit'), name: IMPLICIT_COMMIT });
    // The program sees a failed commit, such as a deferred constraint violation, as an error of its statement.
    this.client = client;
  }
}

/**
 * Passes a call's result to the program. If the call succeeded with a deferred commit, returns that commit instead, and
 * the program gets the result after it.
 */
export async function settleOrDeferCommit(signal: CallSignal, result: ClientResult): Promise<CallSignal | null> {
  const { call } = signal;
  if (call instanceof SqlCall && call.defersCommit && call.name !== IMPLICIT_COMMIT) {
    const settle = (commit: ClientResult) => signal.settle(commit.kind === 'value' ? result : commit);
    if (result.kind === 'value') return { kind: 'call', call: new ImplicitCommitCall(call), settle };
    await call.connection.rollBack();
  }
  signal.settle(result);
  return null;
}
