import { type Conversion, convertedValueOf } from '../driver/binary-format.js';
import type { Converted } from '../ports.js';
import type { SessionScheduler } from './session-scheduler.js';
import type { SessionState } from './session-state.js';

const savepoint = '"inbox_sim convert"';

/**
 * Runs a conversion under a savepoint of the active transaction, because not every transaction can be parked. It parks
 * an aborted one, which accepts no query, and one that the query would give its first snapshot.
 */
export function convertValue(
  scheduler: SessionScheduler,
  session: SessionState,
  { text, type, value }: Conversion,
): Converted<string> {
  const { backend, now } = scheduler.services;
  const isInside = scheduler.acceptsQueryOf(session);
  if (!isInside) scheduler.takeIdentity(session, now());
  backend.runInternal(isInside ? `SAVEPOINT ${savepoint}` : 'BEGIN');
  const reply = backend.statement(text, [value], null, [type]);
  backend.runInternal(isInside ? `ROLLBACK TO ${savepoint}; RELEASE ${savepoint}` : 'ROLLBACK');
  return convertedValueOf(reply);
}
