// A SET at the start of each connection would be one more operation, and would give every session a state of its own in
// a search. So a session gets its `application_name` only before a statement that may read it.

const readerPattern = /application_name|pg_stat_activity|pg_settings|\bshow\s+all\b/i;

/** It keeps a name that the program has set. On a server, the default is the simulator's name for the session. */
export const setApplicationNameSql = `SELECT pg_catalog.set_config('application_name', $1, false)
  WHERE pg_catalog.current_setting('application_name') ~ '^$|^inbox_sim_'`;

export function mayReadApplicationName(sql: string): boolean {
  return readerPattern.test(sql);
}
