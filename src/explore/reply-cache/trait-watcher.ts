import { countStatements } from '../../common/model/program-module.ts';
import type { Scenario } from '../../simulator/scenario/scenario.ts';
import type { ExplorableModule } from '../free-run/module-loop.ts';
import { hasIndependentDatabases } from './database-parts.ts';
import { findSqlTraits } from './sql-traits.ts';

/** Returns a function that says whether the SQL that modules have sent since then changes what the caches may assume. */
export function watchSqlTraits(scenario: Scenario): () => boolean {
  const describeTraits = () => JSON.stringify([findSqlTraits(scenario), hasIndependentDatabases(scenario)]);
  const countBusySites = () =>
    scenario.processes.reduce(
      (sum, { module }) => sum + ((module as ExplorableModule | undefined)?.busySites.size ?? 0),
      0,
    );
  const busySiteCount = countBusySites();
  const initialTraits = describeTraits();
  let statementCount = countStatements(scenario.processes);
  let hasChanged = false;
  return () => {
    if (statementCount !== countStatements(scenario.processes)) hasChanged ||= describeTraits() !== initialTraits;
    statementCount = countStatements(scenario.processes);
    return hasChanged || countBusySites() !== busySiteCount;
  };
}
