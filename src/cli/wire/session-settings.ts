import { identifier, literal } from '../../postgres/sql/quote.js';
import { fatalError } from './wire-error.js';
import type { WireHints } from './wire-words.js';

/**
 * Drivers fill these from the machine's locale and time zone. The session keeps its own values, so that a run is the
 * same everywhere, and ParameterStatus tells the driver.
 */
const ignoredAtStartup = ['client_encoding', 'datestyle', 'timezone', 'extra_float_digits'];

/** The SET statements that apply the settings of a startup message. */
export function startupStatements(settings: ReadonlyMap<string, string>, hints: WireHints): string[] {
  const encoding = settings.get('client_encoding') ?? 'UTF8';
  if (!/^(?:utf8|unicode|sqlascii)$/i.test(encoding.replace(/[\W_]/g, ''))) {
    throw fatalError('0A000', `inbox-sim does not support the client encoding "${encoding}"`, hints.encoding);
  }
  return [...settings]
    .filter(([name]) => !ignoredAtStartup.includes(name))
    .map(([name, value]) => `SET ${name.split('.').map(identifier).join('.')} TO ${literal(value)}`);
}

/** The values that a new session reports with ParameterStatus. */
export function reportedSettings(settings: ReadonlyMap<string, string>, user: string): Map<string, string> {
  const chosen = (name: string, fallback: string) => [name, settings.get(name.toLowerCase()) ?? fallback] as const;
  return new Map([
    chosen('application_name', ''),
    ['client_encoding', 'UTF8'],
    ['DateStyle', 'ISO, MDY'],
    chosen('default_transaction_read_only', 'off'),
    ['in_hot_standby', 'off'],
    ['integer_datetimes', 'on'],
    ['IntervalStyle', 'postgres'],
    ['is_superuser', 'off'],
    ['server_encoding', 'UTF8'],
    ['server_version', '18.0'],
    ['session_authorization', user],
    ['standard_conforming_strings', 'on'],
    ['TimeZone', 'UTC'],
  ]);
}
