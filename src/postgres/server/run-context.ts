import type { Host } from '../../base/host.js';
import type { Instant } from '../../base/time.js';
import { aboutIds } from '../server-ids.js';
import type { EngineLimits } from '../watchdog.js';
import type { ServerAddress } from './address.js';
import type { ServerConnection } from './connection.js';
import type { RunNames } from './run-names.js';
import type { ServerFacts } from './server-facts.js';
import type { Shown } from './shown.js';
import type { Stop } from './stop.js';

/**
 * If one of the scenario's `texts` mentions transaction ids, gives the normaliser its literals and the server's next
 * id.
 */
export async function followIds(
  { stop, views, shown }: RunContext,
  ...texts: readonly (string | null)[]
): Promise<void> {
  if (!texts.some((text) => aboutIds.test(text ?? ''))) return;
  shown.follow(...texts);
  const { rows } = await stop.guard(
    views.runInternal('SELECT pg_catalog.pg_snapshot_xmax(pg_catalog.pg_current_snapshot())'),
  );
  shown.setNextId(Number(rows[0]?.[0]));
}

/** The state and services that the parts of the server engine share during a scenario. */
export interface RunContext {
  readonly address: ServerAddress;
  readonly facts: ServerFacts;
  readonly names: RunNames;
  readonly shown: Shown;
  /** The engine's own connection, which reads system views and tables, and cleans up. */
  readonly views: ServerConnection;
  readonly host: Host;
  readonly stop: Stop;
  readonly bounds: EngineLimits;
  /** The virtual clock. */
  now(): Instant;
  /** Sleeps briefly between two polls. */
  rest(): Promise<void>;
  /** Awaits a new connection and registers it, so that clean-up closes it even after an abort. */
  connect(opening: Promise<ServerConnection>): Promise<ServerConnection>;
}
