import { isSqlOperation } from '../../common/model/names.ts';
import { canDeferCommit } from '../../simulator/engine/operations/autocommit-writes.ts';
import type { Run } from '../../simulator/engine/run.ts';
import type { Scenario } from '../../simulator/scenario/scenario.ts';
import { groupBySteps, operationsSentByStep } from '../../simulator/trace/steps.ts';
import type { Variation } from './variations.ts';

/**
 * A scenario stages a race by pausing a handler inside its transaction. A handler without a transaction has already
 * committed its writes at that point, so these variations pause it inside each write instead.
 */
export function autocommitVariations(scenario: Scenario, branch: number, run: Run): Variation[] {
  const sessionsInTransaction = new Set<string>();
  return groupBySteps(run.trace).flatMap((events) => {
    const { step, subject } = events.began;
    const variations: Variation[] = [];
    for (const { name, sql, ofProgram } of operationsSentByStep(events)) {
      if (!ofProgram || !sql) continue;
      if (name === 'begin') sessionsInTransaction.add(ofProgram.session);
      if (name === 'commit' || name === 'rollback') sessionsInTransaction.delete(ofProgram.session);
      if (!sessionsInTransaction.has(ofProgram.session) && canDeferCommit(sql.text, scenario))
        variations.push({ branch, pausedWrite: { step, occurrence: variations.length + 1 } });
    }
    const pausesAtStatement = subject.until && subject.until !== 'idle' && isSqlOperation(subject.until);
    return pausesAtStatement ? variations : [];
  });
}
