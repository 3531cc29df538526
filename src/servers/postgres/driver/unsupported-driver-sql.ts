import type { SqlValue } from '../../../common/model/sql.ts';
import type { UnsupportedSqlCode } from '../../../common/model/unsupported-sql.ts';
import { blockTokens } from '../sql/code.ts';
import { splitStatements } from '../sql/split.ts';
import { codesAllowedIn, findUnsupported, refusedCallIn, type UnsupportedSql } from '../sql/unsupported.ts';
import { parseSet, type SettingAssignment, setConfigCalls } from './set-command.ts';

/**
 * Restrictions that are skipped for drivers: settings are checked by name below, and drivers get PostgreSQL's real ids.
 */
const allowedCodes: readonly UnsupportedSqlCode[] = ['session-setting', 'transaction-id', ...codesAllowedIn('step')];

/** The simulator reads SQL and values in these formats only. */
const supportedValues = new Map([
  ['client_encoding', /^(?:utf-?8|unicode|default)$/],
  ['standard_conforming_strings', /^(?:on|true|yes|1|default)$/],
  ['datestyle', /^(?!.*(?:sql|postgres|german))/],
]);

type UnsupportedDriverSql = Pick<UnsupportedSql, 'code' | 'words'>;

/**
 * Checks a driver's SQL. A driver may send anything that a scenario step may, and may also change most session
 * settings.
 */
export function checkDriverSql(text: string, parameters: readonly SqlValue[]): UnsupportedDriverSql | null {
  for (const statement of splitStatements(text)) {
    const unsupportedCommand = findUnsupported(statement, 'step');
    if (unsupportedCommand && !allowedCodes.includes(unsupportedCommand.code)) return unsupportedCommand;
    const tokens = [...statement.tokens, ...blockTokens(statement)];
    const assignments = [parseSet(statement.tokens) ?? [], setConfigCalls(tokens, parameters)].flat();
    const unsupported = refusedCallIn(tokens, allowedCodes) ?? assignments.map(checkAssignment).find(Boolean);
    if (unsupported) return unsupported;
  }
  return null;
}

function checkAssignment({ name, value }: SettingAssignment): UnsupportedDriverSql | null {
  const words = `SET ${name}`;
  if (name === 'role' || name === 'session_authorization') return { code: 'role', words };
  if (name === 'search_path') return { code: 'search-path', words };
  if (/^inbox_sim\b/.test(name)) return { code: 'session-setting', words };
  const valuePattern = supportedValues.get(name);
  if (!valuePattern || valuePattern.test(value)) return null;
  return { code: 'session-setting', words: `${words} = ${value}` };
}
