import { type Instant, isoInstant } from '../../../common/base/time.ts';
import type { Settings } from './connection.ts';

/** Overrides the server's configuration, so that its replies match PGlite's. */
export const commonSettings: Settings = {
  client_encoding: 'UTF8',
  TimeZone: 'UTC',
  DateStyle: 'ISO, MDY',
  IntervalStyle: 'postgres',
  bytea_output: 'hex',
  extra_float_digits: '1',
  lc_monetary: 'C',
  lc_numeric: 'C',
  lc_time: 'C',
  default_text_search_config: 'pg_catalog.english',
  default_transaction_isolation: 'read committed',
  default_transaction_read_only: 'off',
  default_transaction_deferrable: 'off',
  standard_conforming_strings: 'on',
  statement_timeout: '0',
  lock_timeout: '0',
  idle_in_transaction_session_timeout: '0',
  idle_session_timeout: '0',
  client_min_messages: 'notice',
  search_path: 'pg_catalog',
};

/** Disables a timeout that exists only since PostgreSQL 17. */
export const version17Settings: Settings = { transaction_timeout: '0' };

/** Makes a backend check regularly that its client is still connected. Not every operating system supports this. */
export const clientCheckSettings: Settings = { client_connection_check_interval: '1s' };

/** The {@link lockNoticeSettings} that require a superuser or the SET privilege. */
export const privilegedSettings = ['deadlock_timeout', 'log_lock_waits', 'log_min_messages', 'lc_messages'];

/**
 * Makes a backend check for a deadlock as soon as it waits, and send a notice if it finds none. The engine awaits that
 * notice before the next statement, so the victim is always the session that completes the cycle. The notices are in
 * English, for matching, and stay out of the server's log.
 */
export const lockNoticeSettings: Settings = {
  deadlock_timeout: '1ms',
  log_lock_waits: 'on',
  log_min_messages: 'panic',
  lc_messages: 'C',
  client_min_messages: 'log',
};

export function sessionSettings(searchPath: string, now: Instant): Settings {
  return { search_path: searchPath, 'inbox_sim.now': isoInstant(now) };
}

/** Marks the connections that row-level security does not restrict. */
export const readerSettings: Settings = { 'inbox_sim.reader': 'on' };
export const isReaderSql = "pg_catalog.current_setting('inbox_sim.reader', true) = 'on'";
