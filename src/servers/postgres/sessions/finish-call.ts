import { present } from '../../../common/base/assert.js';
import { type Answer, EngineBroken, LimitExceeded, type SessionResult } from '../database.js';
import { driverResult } from '../driver/driver-reply.js';
import type { PgliteReply } from '../pglite/backend.js';
import { readSettingsSql, resetsSettings } from '../protected-settings.js';
import { holdsTransactionIds } from '../server-ids.js';
import { hasErrorFields, type SessionCall } from '../session-call.js';
import { mayChangeSettings } from '../sql/setting-changes.js';
import type { SessionServices } from './session-services.js';
import type { SessionState } from './session-state.js';

/** Command tags of statements that call no user-defined functions. */
const controlTags = ['BEGIN', 'START TRANSACTION', 'SAVEPOINT', 'RELEASE', 'ROLLBACK', 'SET'];

export const transactionStates = { I: 'none', T: 'open', E: 'aborted' } as const;

/** Builds the result, collects committed changes, and checks settings and limits. */
export function finishCall(
  services: SessionServices,
  session: SessionState,
  call: SessionCall,
  reply: PgliteReply,
): Omit<SessionResult, 'resumed'> {
  const { backend, identity, captureReader, limits } = services;
  const state = services.stateOf(session.database);
  const result = reply.failure ? null : reply.results.at(-1);
  if (result === undefined) throw new EngineBroken('PostgreSQL returned no result for a statement');
  // The statement may have reset the role and search path that confine the session to its database.
  const tag = result?.tag ?? '';
  if (/^(SET|RESET|DISCARD)\b/.test(tag) || /authorization/i.test(call.text)) {
    identity.markDirty();
    if (session.isDriver) session.settings.markChanged();
    if (session.isDriver && resetsSettings(tag)) identity.restoreAfterReset();
    else identity.reapply(reply.status);
  }
  // COMMIT AND CHAIN commits but leaves a transaction open. A failed DO block may have committed part of its work.
  const committed = reply.status === 'I' ? result?.tag !== 'ROLLBACK' : result?.tag === 'COMMIT';
  const changes = committed ? captureReader.take(session.name, session.database, state, reply.status) : [];
  const mustCheckSettings = mayChangeSettings(call.text) || (state.changesSettings && !controlTags.includes(tag));
  if (mustCheckSettings) identity.markDirty();
  if (mustCheckSettings && !committed && reply.status === 'T') {
    identity.checkSettings(session.name, backend.runInternal(`SELECT ${readSettingsSql}`), 'T');
  }
  if (reply.status === 'I') session.settings.save(backend);
  if (result && call.kind !== 'describe' && holdsTransactionIds(result.types)) pinTransactionIds(services);
  if (reply.overflow === 'rowsPerAnswer') throw new LimitExceeded('answer-rows', limits.rowsPerAnswer, 'rows');
  if (reply.overflow === 'answerBytes') throw new LimitExceeded('answer-bytes', limits.answerBytes, 'bytes');
  return {
    answer: toAnswer(services, session, call, reply),
    changes,
    transaction: transactionStates[reply.status],
  };
}

/** A session has seen transaction ids. Unparking would change them, so no open transaction may be unparked. */
function pinTransactionIds(services: SessionServices): void {
  for (const { transaction } of services.sessions.values()) if (transaction) transaction.canOnlyEnd = true;
}

function toAnswer({ ids }: SessionServices, { isDriver }: SessionState, call: SessionCall, reply: PgliteReply): Answer {
  const { failure, errorFields: fields } = reply;
  if (failure) return { kind: 'error', failure: isDriver && hasErrorFields(call) ? { ...failure, fields } : failure };
  const result = present(reply.results.at(-1), 'result');
  return { kind: 'done', result: isDriver ? driverResult(result) : ids.renumberResult(result) };
}
