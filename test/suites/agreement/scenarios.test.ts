import { expect, test } from 'vitest';
import { findContradictions } from '../../support/agreement.ts';
import { openServer } from '../../support/server.ts';
import { withSlowRows } from '../../support/slow.ts';

const server = openServer();
const files = [
  'scenarios/acks-all-with-one-replica.yaml',
  'scenarios/fencing-token.yaml',
  'scenarios/payment-provider.yaml',
  // These need the rarer states of actors: timers, auto-commit at a restart, a lock timeout during recovery.
  'test/compat/v0.1.0/scenarios/case-a14-parking-during-an-outage.yaml',
  'test/compat/v0.1.0/scenarios/case-d07-handed-out-is-not-done.yaml',
  'test/suites/conformance/kafka/schedules/partitions-added.yaml',
  'test/suites/conformance/kafka/schedules/replica-unclean-restart.yaml',
  'test/integration/simulator/engine/sql-cases/advance-crash.yaml',
];

withSlowRows(test, { except: ['scenarios/acks-all-with-one-replica.yaml'] }).each(files)(
  'explore passes nothing that run fails in %s',
  async (file) => {
    expect(await findContradictions(file, server, 30)).toEqual([]);
  },
);
