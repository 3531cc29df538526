import { afterAll, afterEach, beforeAll, describe } from 'vitest';
import type { DatabaseServer } from '../../../../src/servers/postgres/database.ts';
import { describeChanges } from './changes.ts';
import { describeClock } from './clock.ts';
import { describeClocks } from './clocks.ts';
import { describeColumnNames } from './column-names.ts';
import { describeDatabases } from './databases.ts';
import { describeDefinitions } from './definitions.ts';
import { describeDriverSql } from './driver-sql.ts';
import { describeDrivers } from './drivers.ts';
import { describeFacts } from './facts.ts';
import { describeIsolation } from './isolation.ts';
import { describeNotifications } from './notifications.ts';
import { describeOpenTransactions } from './open-transactions.ts';
import { describeOwnership } from './ownership.ts';
import { describeReplicas } from './replicas.ts';
import { describeReset } from './reset.ts';
import { describeSaving } from './saving.ts';
import { describeSchemas } from './schemas.ts';
import { describeSecondWaits } from './second-waits.ts';
import { describeSessionState } from './session-state.ts';
import { describeSessions } from './sessions.ts';
import { describeSettings } from './settings.ts';
import { describeTableKinds } from './table-kinds.ts';
import { describeTableLocks } from './table-locks.ts';
import { describeTransactionModes } from './transaction-modes.ts';
import { describeTransactions } from './transactions.ts';
import { describeValues } from './values.ts';
import { describeWaitOrder } from './wait-order.ts';
import { describeWaiting } from './waiting.ts';
import { describeWaitsAcrossDatabases } from './waits-across-databases.ts';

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
