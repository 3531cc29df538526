import type { Run } from '../../../simulator/engine/run.js';
import { type CodeRole, listInstructions } from '../../../simulator/programs/written/code.js';
import type { Pass } from './passes.js';
import { listWrites, sqlWords, writesTo } from './writes.js';

/**
 * Names the outbox tables of a database. If the student creates the tables, they have no roles. An outbox is then a table
 * that an endpoint writes and a poller uses, preferably one that the poller also changes.
 */
export function listOutboxTables(database: string, { world }: Run, passes: readonly Pass[]): string[] {
  const withRole = world.tablesOf('source', database).map(({ table }) => table.info.name);
  if (withRole.length > 0) return withRole;
  const passesOf = (role: CodeRole) =>
    passes.filter(({ process }) => process.role === role && process.database === database);
  const codeOf = (role: CodeRole) => passesOf(role).flatMap(({ process }) => listInstructions(process.code));
  const polling = codeOf('poller');
  const isFilled = (table: string) =>
    codeOf('endpoint').some((instruction) => writesTo(instruction, table)) ||
    listWrites(passesOf('endpoint')).some(({ change }) => change.table === table);
  const isPolled = (table: string) => polling.some((instruction) => sqlWords(instruction).includes(table));
  const shared = [...(world.databases.get(database)?.keys() ?? [])].filter(isPolled).filter(isFilled);
  const marked = shared.filter((table) =>
    polling.some((instruction) => writesTo(instruction, table) || writesTo(instruction, table, 'delete')),
  );
  return marked.length > 0 ? marked : shared;
}
