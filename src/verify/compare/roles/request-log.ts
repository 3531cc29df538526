import type { Table } from '../../model/state.ts';
import type { Entry, Leaf } from '../entries.ts';
import type { BaselineAnalysis, NewRow } from './baseline-analysis.ts';
import { isInputLink } from './messages.ts';
import type { RoleEvidence } from './role-evidence.ts';

/**
 * Whether the table is a request log: it is append-only, and its rows contain the topic or path but no other input
 * value or business data.
 */
export function isRequestLog(table: Table, observed: BaselineAnalysis, evidence: RoleEvidence): boolean {
  const isRoute = ({ text }: Leaf) => observed.knownValues.isRoute(text);
  const isUnrelatedToWork = (row: Entry, leaf: Leaf) =>
    evidence.messages.leafLinks(row, leaf).every((link) => !isInputLink(link) && !evidence.isShared(link, row));
  const hasOnlyRoute = ({ last, isMarked }: NewRow) =>
    !isMarked &&
    evidence.messages.hasWorkElsewhere(last) &&
    last.leaves.some(isRoute) &&
    last.leaves.every((leaf) => isRoute(leaf) || isUnrelatedToWork(last, leaf));
  return !observed.isUpdated(table) && (observed.newRows.get(table.name)?.every(hasOnlyRoute) ?? false);
}
