import { extensionSchema } from '../sql/extensions.js';
import { identifier, literal } from '../sql/quote.js';

/** The superuser that owns PGlite's only connection. No other role can switch the session authorization. */
export const serverRole = 'postgres';

/**
 * Switches the session user, which also locks the session into `role`: SET ROLE checks the session user's memberships,
 * and a session role has none. RESET and DEFAULT do nothing, because PGlite's backend never had a login.
 */
export function authorizeSql(role: string): string {
  return setConfig('session_authorization', role);
}

/** Sets a session's search path and role. */
export function sessionIdentitySql(database: string, role: string, hasExtensions: boolean): string {
  const path = [identifier(database), 'inbox_sim', 'pg_catalog', ...(hasExtensions ? [extensionSchema] : [])];
  return `${setConfig('search_path', path.join(', '))}, ${authorizeSql(role)}`;
}

/** Makes later transactions read-only, as on a standby, or writable again. */
export function defaultReadOnlySql(readOnly: boolean): string {
  return setConfig('default_transaction_read_only', readOnly ? 'on' : 'off');
}

/** Returns a select-list item, because one SELECT that changes several settings is faster than several SETs. */
export function setConfig(name: string, value: string): string {
  return `pg_catalog.set_config(${literal(name)}, ${literal(value)}, false)`;
}
