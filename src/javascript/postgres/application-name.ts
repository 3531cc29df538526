// A SET at the start of each connection would be one more operation, and would give every session a state of its own in
// a search. So a session gets its `application_name` only before a statement that may read it.

import { createWordFilter, hasPhrase } from '../../servers/postgres/sql/phrases.ts';

const mentionsReader = createWordFilter('application_name pg_stat_activity pg_settings');

/** It keeps a name that the program has set. On a server, the default is the simulator's name for the session. */
export const setApplicationNameSql = `SELECT pg_catalog.set_config('application_name', $1, false)
  WHERE pg_catalog.current_setting('application_name') ~ '^$|^inbox_sim_'`;

export function mayReadApplicationName(sql: string): boolean {
  return mentionsReader(sql) || hasPhrase(sql, 'show all');
}
