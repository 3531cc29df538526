import type { Table } from '../../model/state.ts';
import type { Sink } from '../difference.ts';
import { type Entry, sinkKey } from '../entries.ts';
import { isToolTable } from './libraries.ts';
import { isDeadLetterName, isToolTableName } from './names.ts';
import { isRequestLog } from './request-log.ts';
import type { InferredRole, SinkRole } from './role.ts';
import type { RoleEvidence } from './role-evidence.ts';

/** Infers the role of a table, topic or stub. `isCompared` means that the user listed it under `compare`. */
export function inferSinkRole(
  sink: Sink,
  table: Table | null,
  isCompared: boolean,
  evidence: RoleEvidence,
): InferredRole<SinkRole> {
  const { observed } = evidence;
  const isIgnorableTable = table !== null && !isCompared;
  if (isIgnorableTable && isToolTable(table)) return { kind: 'tooling', source: 'library' };
  if (isIgnorableTable && evidence.background.hasTable(table)) return { kind: 'background', source: 'observation' };
  if (isIgnorableTable && evidence.attemptLogs.tables.includes(table.name))
    return { kind: 'attempts', source: 'likeness' };

  const messageTable = table && evidence.messageTables.tables.get(table.name);
  if (messageTable) return { kind: messageTable.kind, source: messageTable.source };

  const name = observed.unqualifiedName(sink);
  const isWrittenInBaseline = observed.writtenSinks.has(sinkKey(sink));
  if (sink.kind !== 'stub' && isDeadLetterName(name) && !isWrittenInBaseline)
    return { kind: 'dead-letters', source: 'name' };

  if (isIgnorableTable && isRequestLog(table, observed, evidence)) return { kind: 'note', source: 'likeness' };
  if (isIgnorableTable && isToolTableName(name) && !holdsBusinessData(table, evidence))
    return { kind: 'tooling', source: 'name' };
  return { kind: 'work', source: isCompared ? 'user' : 'observation' };
}

/** Whether the table holds an input value, or an input updates it or leaves a new row in it. */
function holdsBusinessData(table: Table, { observed }: RoleEvidence): boolean {
  const hasInputValue = (entry: Entry) =>
    entry.table?.name === table.name && entry.leaves.some((leaf) => observed.knownValues.isFromInput(leaf));
  if (observed.entries.flat().some(hasInputValue) || observed.isUpdated(table)) return true;
  const newRows = observed.newRows.get(table.name) ?? [];
  return newRows.some(({ isDeleted }) => !isDeleted);
}
