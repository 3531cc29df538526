import { afterAll, describe, expect, test } from 'vitest';
import { INVARIANTS } from '../../../src/common/model/names.ts';
import type { Run } from '../../../src/simulator/engine/run.ts';
import { InvariantMonitor } from '../../../src/simulator/invariants/registry.ts';
import { runCached } from '../../support/cached-run.ts';
import { openServer } from '../../support/server.ts';
import { withSlowRows } from '../../support/slow.ts';
import { SpreadOffsets } from '../../support/spread-offsets.ts';
import { casesIn, realFailures } from '../../support/suite.ts';

const server = openServer();
afterAll(() => server.close());

/** The verdicts of all invariants, listed in the scenario or not, after each step and at the end. */
function verdictsOf({ trace, branch }: Run, spread: SpreadOffsets | null): unknown[] {
  const monitor = new InvariantMonitor(INVARIANTS, [], branch.dataInvariants);
  return trace.flatMap((event) => {
    monitor.observe(spread?.event(event) ?? event);
    if (event.kind !== 'step-ended' && event.kind !== 'run-ended') return [];
    return monitor.verdicts().map(({ evidence, reason, ...verdict }) => ({
      ...verdict,
      evidence: evidence.map((piece) => spread?.original(piece) ?? piece),
      reason: (reason && spread?.original(reason)) ?? reason,
    }));
  });
}

describe('gaps between the offsets change no verdict and no evidence', () => {
  const cases = [...casesIn(new URL('../../../scenarios/', import.meta.url)), ...realFailures()];
  withSlowRows(test, {
    except: ['duplicate-900', 'two-events-901', 'relay-crash-after-ack', 'new-group-replays'],
  }).each(cases)('of $name', async ({ scenario, variant }) => {
    for (const run of await runCached(scenario, variant, server)) {
      const expected = verdictsOf(run, null);
      for (const seed of [1, 2, 3]) expect(verdictsOf(run, new SpreadOffsets(seed)), `seed ${seed}`).toEqual(expected);
    }
  });
});
