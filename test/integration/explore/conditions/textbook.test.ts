// Each file has two ordinary inputs and no hint of its bug. The files are model-written and model-labelled.

import { expect, test } from 'vitest';
import { exploreScenario, runScenario } from '../../../../src/index.ts';
import { readTextbook } from '../../../support/conditions/check.ts';
import { withSlowRows } from '../../../support/slow.ts';

const failingConditions = {
  'check-then-insert.wrong': ['races'],
  'gives-up.wrong': ['outages'],
  'inbox-ttl.wrong': ['pauses', 'replay'],
  'key-with-time.wrong': ['pauses'],
  'lease.wrong': ['pauses'],
  'lost-update.wrong': ['races'],
  'no-inbox.wrong': ['duplicates', 'races'],
  'offset-first.wrong': [],
  'gives-up.right': [],
  'inbox-ttl.right': [],
  'inbox.right': [],
  'key-with-time.right': [],
  'lease.right': [],
  'lost-update.right': [],
};

withSlowRows(test, { except: ['key-with-time.wrong', 'key-with-time.right'] }).each(Object.entries(failingConditions))(
  '%s',
  async (name, expected) => {
    const yaml = readTextbook(name);
    const { verdict, conditions = [] } = await exploreScenario({ yaml }, { thorough: true });
    const failures = conditions.filter(({ status }) => status === 'failed');
    expect({ verdict, failed: failures.map(({ condition }) => condition) }).toEqual({
      verdict: name.endsWith('.right') ? 'held' : 'violated',
      failed: expected,
    });
    for (const { counterexample } of failures) {
      const replayed = await runScenario({ yaml }, { replay: counterexample?.token });
      const saved = await runScenario({ yaml: counterexample?.scenario ?? '' });
      const violated = [replayed, saved].map(({ trace }) =>
        trace.invariants.flatMap((invariant) => (invariant.verdict === 'violated' ? invariant.name : [])),
      );
      expect(violated).toEqual([counterexample?.violated, counterexample?.violated]);
    }
  },
);
