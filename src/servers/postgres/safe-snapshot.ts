/**
 * The pids of the other backends that have a snapshot. They include all that backend `pid` awaits for a safe snapshot.
 * Use this if `pg_safe_snapshot_blocking_pids()` finds none: it reads the oldest SERIALIZABLE transaction of a backend,
 * which may be a committed one.
 */
export function snapshotHoldersSql(pid: string): string {
  return `ARRAY(SELECT holder.pid FROM pg_catalog.pg_stat_activity holder
    WHERE holder.backend_xmin IS NOT NULL AND holder.pid <> ${pid})`;
}
