import { present } from '../../../common/base/assert.js';
import type { Backend } from './backend.js';

/** A larger capture table is truncated, because every read scans its dead rows. */
const captureBytes = 8192;

/**
 * Cleans up after a scenario's sessions have ended: rolls back prepared transactions, which hold locks, runs `removal`
 * to drop or empty the databases, and resets the statistics and the UUID sequence. It also reseeds `random()`, in case
 * the scenario set a seed. That is enough, because owners can create nothing outside their schemas.
 */
export function removeLeftovers(backend: Backend, removal: readonly string[]): void {
  const prepared = backend.runInternal(
    `SELECT pg_stat_force_next_flush(); SELECT 'ROLLBACK PREPARED ' || quote_literal(gid) FROM pg_prepared_xact()`,
  );
  for (const [statement] of prepared.rows) backend.runInternal(present(statement, 'statement'));
  const { rows } = backend.runInternal(
    [
      'DELETE FROM inbox_sim.capture',
      ...removal,
      `SELECT pg_relation_size('inbox_sim.capture'), pg_stat_reset(), setval('inbox_sim.uuid', 1, false),
         setseed(('x' || left(pg_catalog.gen_random_uuid()::text, 8))::bit(32)::int / 2147483648.0)`,
    ].join('; '),
  );
  if (Number(rows[0]?.[0]) > captureBytes) backend.runInternal('TRUNCATE inbox_sim.capture');
}
