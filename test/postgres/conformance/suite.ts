import { afterAll, afterEach, beforeAll, describe } from 'vitest';
import type { DatabaseServer } from '../../../src/postgres/database.js';
import { describeChanges } from './changes.js';
import { describeClock } from './clock.js';
import { describeClocks } from './clocks.js';
import { describeColumnNames } from './column-names.js';
import { describeDatabases } from './databases.js';
import { describeDefinitions } from './definitions.js';
import { describeDriverSql } from './driver-sql.js';
import { describeDrivers } from './drivers.js';
import { describeFacts } from './facts.js';
import { describeOpenTransactions } from './open-transactions.js';
import { describeOwnership } from './ownership.js';
import { describeReplicas } from './replicas.js';
import { describeReset } from './reset.js';
import { describeSaving } from './saving.js';
import { describeSecondWaits } from './second-waits.js';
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

/** In what engines may differ. */
export interface EngineTraits {
  /** Whether the server is the engine's alone: schemas are called as the databases are, and nothing belongs to others. */
  readonly alone: boolean;
  /** Whether rows can be saved and put back; the engine refuses it by name else. */
  readonly saves: boolean;
  /** Whether each session has a connection of its own; what belongs to one is refused by name else. */
  readonly ownSessions: boolean;
  /** Whether every statement may wait; else those of some forms alone, and the engine refuses the others by name. */
  readonly allWait: boolean;
  /** Whether the victim of a deadlock is whoever closes the circle, even where it is a COMMIT that does. */
  readonly exactVictims: boolean;
  /** Whether levels above READ COMMITTED may be open while others speak; it is refused by name else. */
  readonly aboveReadCommitted: boolean;
}

/** A part of the suite. */
export type Part = (server: ServerOf, traits: EngineTraits) => void;

/** Gives a part of the suite the server that it may use; each test finds it without any database. */
export type ServerOf = () => DatabaseServer;

/** All that every engine has to answer, whoever runs PostgreSQL underneath. */
const parts: readonly Part[] = [
  ...[describeTransactions, describeChanges, describeValues, describeClock, describeSessions, describeDatabases],
  ...[describeDefinitions, describeOwnership, describeTableKinds, describeColumnNames, describeSaving, describeReset],
  ...[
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
  ],
];

/** What an engine has to answer; `some` for one of which only a part is in question. */
export function describeConformance(
  name: string,
  traits: EngineTraits,
  open: () => DatabaseServer | Promise<DatabaseServer>,
  some: readonly Part[] = parts,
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
        // This test has to fail, and the ones after it have to find a server that is whole.
        await server.close();
        server = await open();
        throw error;
      }
    });
    afterAll(() => server.close());

    for (const describePart of some) describePart(() => server, traits);
  });
}
