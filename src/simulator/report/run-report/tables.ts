import { tokenize } from '../../../servers/postgres/sql/lexer.ts';
import type { BranchSpec, Scenario, Step } from '../../scenario/scenario.ts';
import type { ProcessSpec } from '../../scenario/setup.ts';
import type { TableRows } from '../../trace/table-rows.ts';
import type { WorldState } from '../../trace/world-state.ts';

export interface NamedTable {
  readonly database: string;
  readonly table: TableRows;
  /** Qualified with the database only if another listed table has the same name. */
  readonly name: string;
}

/** The participants that take part in a step. A process that waits for `start` counts at that step. */
export function listParticipants(step: Step, processes: readonly ProcessSpec[]): string[] {
  if (step.action === 'run-all') return processes.filter(({ isAbsent }) => !isAbsent).map(({ name }) => name);
  return 'actor' in step ? [step.actor] : [];
}

/** The databases of the participants that take a step in the branch. */
export function findUsedDatabases({ processes, actors }: Scenario, { steps }: BranchSpec): ReadonlySet<string> {
  const activeNames = new Set(steps.flatMap((step) => listParticipants(step, processes)));
  return new Set([
    ...processes.flatMap(({ name, database }) => (activeNames.has(name) && database !== null ? [database] : [])),
    ...actors.flatMap(({ name, sessions }) => (activeNames.has(name) ? Object.values(sessions) : [])),
  ]);
}

/**
 * Returns the SQL identifiers that only other branches use, such as an inbox table that only the fixed branch needs.
 */
export function namesOfOtherBranches({ processes, branches }: Scenario, branch: BranchSpec): ReadonlySet<string> {
  // The SQL of a process is not in the steps.
  if (processes.length > 0) return new Set();
  const namesIn = ({ steps }: BranchSpec) =>
    steps
      .flatMap((step) => (step.action === 'sql' ? tokenize(step.statement.source) : []))
      .flatMap((token) => (token.kind === 'word' || token.kind === 'identifier' ? token.value : []));
  const ownNames = new Set(namesIn(branch));
  return new Set(branches.flatMap(namesIn).filter((name) => !ownNames.has(name)));
}

/** The tables of the given databases, or of all databases for null. */
export function namedTables(world: WorldState, databases: ReadonlySet<string> | null): NamedTable[] {
  const selectedDatabases = [...world.databases].filter(([database]) => databases?.has(database) ?? true);
  return selectedDatabases.flatMap(([database, tables]) =>
    [...tables].map(([name, table]) => {
      const isUnique = selectedDatabases.every(([, otherTables]) => otherTables === tables || !otherTables.has(name));
      return { database, table, name: isUnique ? name : `${database}.${name}` };
    }),
  );
}
