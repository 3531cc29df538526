import { tested } from '../model/evidence.js';
import type { StatementFault } from '../model/schedule.js';
import { assignIds } from '../plan/planning.js';
import { planStatementFaults } from '../plan/statements.js';
import { StatementInjection } from '../run/faults/at-statement.js';
import type { KindDefinition } from './definition.js';
import { requireAvoidableFaults } from './requirements.js';

/** Fails an SQL statement or a login. */
export const statementKind: KindDefinition<StatementFault> = {
  plan: (planning) => assignIds('statement', planStatementFaults(planning)),
  inject: (fault, context) => new StatementInjection(context, fault),
  checkEvidence: (run) => requireAvoidableFaults(run) ?? tested,
  isLikelyToExposeBug: () => false,
  getsSecondFault: true,
  retriesFailedRequest: true,
};
