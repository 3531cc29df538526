import { createWordFilter } from '../../servers/postgres/sql/phrases.ts';
import { findTraits } from '../../servers/postgres/sql/traits.ts';
import { buildDefinitions } from '../../simulator/engine/world/databases.ts';
import type { Scenario } from '../../simulator/scenario/scenario.ts';
import type { SqlTraits } from './server-state.ts';

const mentionsAdvisoryLock = createWordFilter('*advisory*');

export function findSqlTraits(scenario: Scenario): SqlTraits {
  const queries = scenario.branches.flatMap(({ customInvariants }) => customInvariants.map(({ sql }) => sql));
  const traits = findTraits([...listSqlByDatabase(scenario), ...queries]);
  return { ...traits, checksOnlyRows: traits.checksOnlyRows && !queries.some(mentionsAdvisoryLock) };
}

/**
 * For each database: its definition, the code of its processes and the statements of its actors. The statements of a
 * module are known only as far as it has run.
 */
export function listSqlByDatabase(scenario: Scenario): string[] {
  const { processes, actors, branches } = scenario;
  const statements = branches.flatMap(({ steps }) => steps.filter((step) => step.action === 'sql'));
  return (buildDefinitions(scenario, undefined) ?? []).map(([database, definition]) => {
    const code = processes
      .filter((process) => process.database === database)
      .flatMap(({ programOptions, module }) => (module ? [...module.statements] : programOptions.code));
    const steps = statements.filter(({ actor, session }) =>
      actors.some(({ name, sessions }) => name === actor && sessions[session] === database),
    );
    return [definition, ...code, ...steps.map(({ statement }) => statement.text)].join('\n');
  });
}
