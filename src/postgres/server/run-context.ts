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

/** Asks the server how far its transaction ids are, where one of `texts`, which stand in the scenario, may show them. */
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

/** What everybody needs who does something for a run. */
export interface RunContext {
  readonly address: ServerAddress;
  readonly facts: ServerFacts;
  readonly names: RunNames;
  readonly shown: Shown;
  /** The engine's own connection, for the server's views, for clean-up and for reading tables. */
  readonly views: ServerConnection;
  readonly host: Host;
  readonly stop: Stop;
  readonly bounds: EngineLimits;
  /** The virtual clock. */
  now(): Instant;
  /** A little time, before something is looked at again. */
  rest(): Promise<void>;
  /** Waits for a connection; it is ended with the run, whatever happens. */
  connect(opening: Promise<ServerConnection>): Promise<ServerConnection>;
}
