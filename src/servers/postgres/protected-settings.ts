import { present } from '../../common/base/assert.js';
import type { Row, SqlResult } from '../../common/model/sql.js';
import type { TransactionStatus } from './backend-reply.js';

/** Settings that a session must not change: the search path and the clock, followed by the output formats. */
const protectedSettings = ['search_path', 'inbox_sim.now', 'TimeZone', 'DateStyle', 'IntervalStyle'];
const alwaysCheckedCount = 2;

/** Select-list items that read the protected settings. Put them last, where {@link settingsIn} expects them. */
export const readSettingsSql = protectedSettings
  .map((name) => `pg_catalog.current_setting('${name}', true)`)
  .join(', ');

export function settingsIn(result: SqlResult | undefined): Row {
  return present(result?.rows[0], 'settings').slice(-protectedSettings.length);
}

/** Whether a statement with this command tag may have reset the protected settings, as a connection pool does. */
export function resetsSettings(tag: string): boolean {
  return tag === 'RESET' || tag === 'DISCARD ALL';
}

/** The name of the first protected setting that has changed; null if none has. */
export function findChangedSetting(
  before: Row,
  current: Row,
  status: TransactionStatus,
  isDriver: boolean,
): string | null {
  // Inside a transaction, SET LOCAL may change the output formats. A driver may change them for its session.
  const checked = status === 'I' && !isDriver ? protectedSettings : protectedSettings.slice(0, alwaysCheckedCount);
  // SET drops the quotes that a name of the search path does not need.
  const valueIn = (row: Row, index: number) => (row[index] ?? '').replaceAll('"', '');
  return checked.find((_, index) => valueIn(before, index) !== valueIn(current, index)) ?? null;
}
