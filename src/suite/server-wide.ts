import type { SuiteCase } from './cases.js';

/**
 * Names of things that a database does not isolate: transaction ids, snapshots, and the catalogues and functions of the
 * server. Advisory locks belong to one database. A false match only costs time.
 */
const serverWide =
  /pg_(?!catalog|(?:try_)?advisory)|txid|\bxid|xmin|xmax|deferrable|current_(?:database|catalog)|information_schema/i;

/** Whether the result may depend on what the other databases of the same server do meanwhile. */
export function seesWholeServer({ scenario, variant }: SuiteCase): boolean {
  return serverWide.test(
    JSON.stringify([scenario, variant], (_, value) => (value instanceof Map ? [...value] : value)),
  );
}
