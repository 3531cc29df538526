import { afterAll, afterEach, beforeAll, describe } from 'vitest';
import type { DatabaseServer } from '../../../../src/servers/postgres/database.js';
import { describeChanges } from './changes.js';
import { describeClock } from './clock.js';
import { describeClocks } from './clocks.js';
import { describeColumnNames } from './column-names.js';
import { describeDatabases } from './databases.js';
import { describeDefinitions } from './definitions.js';
import { describeDriverSql } from './driver-sql.js';
import { describeDrivers } from './drivers.js';
import { describeFacts } from './facts.js';
import { describeIsolation } from './isolation.js';
import { describeNotifications } from './notifications.js';
import { describeOpenTransactions } from './open-transactions.js';
import { describeOwnership } from './ownership.js';
import { describeReplicas } from './replicas.js';
import { describeReset } from './reset.js';
import { describeSaving } from './saving.js';
import { describeSchemas } from './schemas.js';
import { describeSecondWaits } from './second-waits.js';
import { describeSessionState } from './session-state.js';
import { describeSessions } from './sessions.js';
import { describeSettings } from './settings.js';
import { describeTableKinds } from './table-kinds.js';
import { describeTableLocks } from './table-locks.js';
import { describeTransactionModes } from './transaction-modes.js';
import { describeTransactions } from './transactions.js';
import { describeValues } from './values.js';
import { describeWaitOrder } from './wait-order.js';
import { describeWaiting } from './waiting.js';
import { describeWaitsAcrossDatabases } from './waits-across-databases.js';

/** The allowed differences between engines. An engine that lacks a feature rejects it with a named reason. */
export interface EngineTraits {
  /**
   * Whether the engine has the server to itself: schemas have the names of the databases, and there are no other users.
   */
  readonly alone: boolean;
  /** Whether rows can be saved and restored. */
  readonly saves: boolean;
  /** Whether the victim of a deadlock is always the statement that closes the cycle, even a COMMIT. */
  readonly exactVictims: boolean;
}

/** A part of the suite. */
export type Part = (server: ServerOf, traits: EngineTraits) => void;

/** Returns the server for a part of the suite. Each test starts with no database on it. */
export type ServerOf = () => DatabaseServer;

/** The tests that every engine must pass. */
const parts: readonly Part[] = [
  describeTransactions,
  describeChanges,
  describeValues,
  describeClock,
  describeSessions,
  describeDatabases,
  describeDefinitions,
  describeSchemas,
  describeOwnership,
  describeTableKinds,
  describeColumnNames,
  describeSaving,
  describeReset,
  describeOpenTransactions,
  describeWaiting,
  describeFacts,
  describeWaitOrder,
  describeWaitsAcrossDatabases,
  describeSecondWaits,
  describeSettings,
  describeClocks,
  describeTransactionModes,
  describeTableLocks,
  describeReplicas,
  describeDrivers,
  describeDriverSql,
  describeIsolation,
  describeSessionState,
  describeNotifications,
];

/** Defines the suite for an engine, or `only` some parts. If `quick` is given, the other parts are slow. */
export function describeConformance(
  name: string,
  traits: EngineTraits,
  open: () => DatabaseServer | Promise<DatabaseServer>,
  { only = parts, quick = only }: { readonly only?: readonly Part[]; readonly quick?: readonly Part[] } = {},
): void {
  describe(name, () => {
    let server: DatabaseServer;
    beforeAll(async () => {
      server = await open();
    });
    afterEach(async () => {
      try {
        await server.reset();
      } catch (error) {
        // This test must fail, but the later ones need a working server.
        await server.close();
        server = await open();
        throw error;
      }
    });
    afterAll(() => server.close());

    for (const describePart of only) {
      const tags = quick.includes(describePart) ? [] : 'slow';
      describe(describePart.name.replace('describe', ''), { tags }, () => describePart(() => server, traits));
    }
  });
}
