import type { Run } from '../../simulator/engine/run.ts';
import { listInstructions } from '../../simulator/programs/inline/code.ts';
import type { CodeRole } from '../../simulator/programs/inline/commands.ts';
import type { Iteration } from './iterations.ts';
import type { LossExplainer } from './loss-explainer.ts';
import { describeWrite } from './row-cause.ts';
import { isQuery, listWrites, sqlWords, targetsTable, type Write, writesTo } from './writes.ts';

/**
 * Names the outbox tables of a database. If the student creates the tables, they have no roles. An outbox is then a table
 * that an endpoint writes and a poller uses, preferably one that the poller also changes.
 */
export function listOutboxTables(database: string, { world }: Run, iterations: readonly Iteration[]): string[] {
  const sourceTables = world.tablesOf('source', database).map(({ table }) => table.info.name);
  if (sourceTables.length > 0) return sourceTables;
  const iterationsOf = (role: CodeRole) =>
    iterations.filter(({ process }) => process.role === role && process.database === database);
  const codeOf = (role: CodeRole) => iterationsOf(role).flatMap(({ process }) => listInstructions(process.code));
  const pollerCode = codeOf('poller');
  const isFilled = (table: string) =>
    codeOf('endpoint').some((instruction) => writesTo(instruction, table)) ||
    listWrites(iterationsOf('endpoint')).some(({ change }) => change.table === table);
  const isPolled = (table: string) => pollerCode.some((instruction) => sqlWords(instruction).includes(table));
  const sharedTables = [...(world.databases.get(database)?.keys() ?? [])].filter(isPolled).filter(isFilled);
  const tablesChangedByPoller = sharedTables.filter((table) =>
    pollerCode.some((instruction) => writesTo(instruction, table) || targetsTable(instruction, table, 'delete')),
  );
  return tablesChangedByPoller.length > 0 ? tablesChangedByPoller : sharedTables;
}

/** Returns null unless a poller queried the table after this row was committed, and never got the row's event. */
export function explainUnselectedRow(explainer: LossExplainer, write: Write): string[] | null {
  const polls = explainer.allIterations.filter(
    ({ process }) => process.role === 'poller' && process !== explainer.process,
  );
  const lines = polls.flatMap((iteration) => iteration.lines.map((line) => ({ line, poller: iteration.process.name })));
  const query = lines.find(
    ({ line }) =>
      isQuery(line) && line.sentAt > write.commit.endedAt && sqlWords(line.instruction).includes(write.change.table),
  );
  if (!query || lines.some(({ line }) => explainer.carriesEvent(line))) return null;
  return [explainer.texts.neverPolled(describeWrite(explainer, write), query.poller)];
}
