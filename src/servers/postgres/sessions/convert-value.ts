import type { ConversionResult } from '../database.js';
import { type Conversion, toConversionResult } from '../driver/binary-format.js';
import { identifier } from '../sql/quote.js';
import type { SessionScheduler } from './session-scheduler.js';
import type { SessionState } from './session-state.js';

const savepoint = '"inbox_sim convert"';

/**
 * Runs a conversion under a savepoint in the active transaction, because not every transaction can be parked. It does
 * park a transaction that is irrecoverably aborted, or another session's new transaction, which may still set its
 * isolation level.
 */
export function convertValue(
  scheduler: SessionScheduler,
  session: SessionState,
  { text, type, value }: Conversion,
): ConversionResult<string> {
  const { backend, now } = scheduler.services;
  const failedAt = scheduler.failedSavepoint;
  // The error has already undone everything since that savepoint.
  if (failedAt !== null) backend.runInternal(`ROLLBACK TO ${identifier(failedAt)}`);
  const isInside = failedAt !== null || scheduler.canRunInternalQuery(session);
  if (!isInside) scheduler.takeIdentity(session);
  backend.clock.now = now();
  backend.runInternal(isInside ? `SAVEPOINT ${savepoint}` : 'BEGIN');
  const reply = backend.statement(text, [value], null, [type]);
  backend.runInternal(isInside ? `ROLLBACK TO ${savepoint}; RELEASE ${savepoint}` : 'ROLLBACK');
  if (failedAt !== null) backend.script('SELECT 1 / 0');
  return toConversionResult(reply);
}
