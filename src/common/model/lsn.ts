/**
 * Formats a WAL position like PostgreSQL's `pg_lsn`. Positions here count commits, not bytes; creating the database is
 * the first commit.
 */
export function lsnText(position: number): string {
  return `0/${position.toString(16).toUpperCase()}`;
}
