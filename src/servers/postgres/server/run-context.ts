import type { Host } from '../../../common/base/host.ts';
import type { Instant } from '../../../common/base/time.ts';
import type { SchemaRegistry } from '../schemas/schema-map.ts';
import type { EngineLimits } from '../watchdog.ts';
import type { Aborter } from './aborter.ts';
import type { ServerAddress } from './address.ts';
import type { ServerConnection } from './connection.ts';
import type { ReplyNormalizer } from './reply-normalizer.ts';
import type { RunNames } from './run-names.ts';
import type { ServerFacts } from './server-facts.ts';

/** Call after SQL that uses transaction ids: gives the normalizer the literals of `texts` and the server's next id. */
export async function trackTransactionIds(
  { aborter, admin, normalizer }: RunContext,
  ...texts: readonly (string | null)[]
): Promise<void> {
  normalizer.recordLiterals(...texts);
  const { rows } = await aborter.guard(
    admin.runInternal('SELECT pg_catalog.pg_snapshot_xmax(pg_catalog.pg_current_snapshot())'),
  );
  normalizer.setNextId(Number(rows[0]?.[0]));
}

/** The state and services that the parts of the server engine share during a scenario. */
export interface RunContext {
  readonly address: ServerAddress;
  readonly facts: ServerFacts;
  readonly names: RunNames;
  readonly registry: SchemaRegistry;
  readonly normalizer: ReplyNormalizer;
  /** The engine's own connection, which reads system views and tables, and cleans up. */
  readonly admin: ServerConnection;
  readonly host: Host;
  readonly aborter: Aborter;
  readonly limits: EngineLimits;
  /** The virtual clock. */
  now(): Instant;
  /** Sleeps briefly between two polls. */
  pause(): Promise<void>;
  /** Awaits a new connection and registers it, so that cleanup closes it even after an abort. */
  connect(opening: Promise<ServerConnection>): Promise<ServerConnection>;
}
