import type { Table } from '../../model/state.js';
import type { Place } from '../difference.js';
import { type Entry, placeKey } from '../entries.js';
import { isToolTable } from './libraries.js';
import { isDeadLetterName, isToolTableName } from './names.js';
import { isRequestLog } from './request-log.js';
import type { PlaceRole } from './role.js';
import type { RoleEvidence } from './role-evidence.js';

/** Infers the role of a table, topic or stub. `isCompared` means that the user listed it under `compare`. */
export function inferPlaceRole(
  place: Place,
  table: Table | null,
  isCompared: boolean,
  evidence: RoleEvidence,
): readonly [PlaceRole['kind'], PlaceRole['source']] {
  const { observed } = evidence;
  if (table && !isCompared && isToolTable(table)) return ['tooling', 'library'];
  if (table && !isCompared && evidence.background.hasTable(table)) return ['background', 'observation'];
  const messageTable = table && evidence.messageTables.tables.get(table.name);
  if (messageTable) return [messageTable.kind, messageTable.source];
  if (
    place.kind !== 'stub' &&
    isDeadLetterName(observed.unqualifiedName(place)) &&
    !observed.written.has(placeKey(place))
  )
    return ['dead-letters', 'name'];
  if (table && !isCompared && isRequestLog(table, observed, evidence)) return ['note', 'likeness'];
  if (!table || isCompared || !isToolTableName(observed.unqualifiedName(place)))
    return ['work', isCompared ? 'user' : 'observation'];
  const hasInput = (entry: Entry) =>
    entry.table?.name === table.name && entry.leaves.some((leaf) => observed.knownValues.isFromInput(leaf));
  return observed.entries.flat().some(hasInput) ||
    observed.isUpdated(table) ||
    observed.newRows.get(table.name)?.some(({ isDeleted }) => !isDeleted)
    ? ['work', 'observation']
    : ['tooling', 'name'];
}
