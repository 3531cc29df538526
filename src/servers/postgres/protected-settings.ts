import type { Row } from '../../common/model/sql.ts';
import type { TransactionStatus } from './backend-reply.ts';
import { createWordFilter } from './sql/phrases.ts';

const mentionsAuthorization = createWordFilter('*authorization');

/** Inside a transaction, SET LOCAL may change these. A driver may change them for its session. */
const outputFormats = ['TimeZone', 'DateStyle', 'IntervalStyle'];

/** The settings that a session must not change. Both engines read them after each statement. */
export const checkedSettings = ['search_path', 'inbox_sim.now', ...outputFormats, 'session_authorization', 'role'];

/** Whether a statement may have changed the role or the search path openly, as a connection pool does. */
export function mayResetIdentity(text: string, tag: string): boolean {
  return /^(SET|RESET|DISCARD)\b/.test(tag) || mentionsAuthorization(text);
}

/** The name of the first of the {@link checkedSettings} that has changed; null if none has. */
export function findChangedSetting(
  expected: Row,
  current: Row,
  status: TransactionStatus,
  isDriver: boolean,
): string | null {
  const checksFormats = status === 'I' && !isDriver;
  // SET drops the quotes that a name of the search path does not need.
  const valueIn = (row: Row, index: number) => (row[index] ?? '').replaceAll('"', '');
  const hasChanged = (name: string, index: number) =>
    (checksFormats || !outputFormats.includes(name)) && valueIn(expected, index) !== valueIn(current, index);
  return checkedSettings.find(hasChanged) ?? null;
}
