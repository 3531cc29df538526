import { tested } from '../../model/evidence.ts';
import type { StatementFault } from '../../model/schedule.ts';
import { assignIds } from '../../plan/planning.ts';
import type { KindDefinition } from '../definition.ts';
import { requireAvoidableFaults } from '../requirements.ts';
import { StatementInjection } from './injection.ts';
import { planStatementFaults } from './plan.ts';

/** Fails an SQL statement or a login. */
export const statementKind: KindDefinition<StatementFault> = {
  plan: (planning) => assignIds('statement', planStatementFaults(planning)),
  inject: (fault, context) => new StatementInjection(context, fault),
  checkEvidence: (run) => requireAvoidableFaults(run) ?? tested,
  isLikelyToExposeBug: () => false,
  getsSecondFault: true,
  retriesFailedRequest: true,
};
