import type { Difference } from '../difference.ts';
import { type Entry, isWholeColumn, type Leaf, sinkKey } from '../entries.ts';
import { isTrivialValue } from '../known-values.ts';
import { payloadLeaves } from './messages.ts';
import { isFailureText } from './names.ts';
import type { FieldRole, IgnoredKind, SinkRole } from './role.ts';
import type { RoleEvidence } from './role-evidence.ts';

/** The minimum attempt count that suggests that the service gave up. */
const MANY_ATTEMPTS = 3;

/** The roles that apply to one entry. The last two are inferred only on demand. */
interface EntryRoles {
  readonly sinkKind: SinkRole['kind'];
  entryKind(): IgnoredKind | undefined;
  fieldKind(leaf: Leaf): FieldRole['kind'];
}

/** Whether the entry holds a message that the service gave up on. `isWaiting` means that it is not marked as done. */
export function holdsDeadLetter(entry: Entry, isWaiting: boolean, evidence: RoleEvidence, roles: EntryRoles): boolean {
  const { observed, messages, rejectedInputs } = evidence;
  const { sinkKind } = roles;
  if (sinkKind === 'dead-letters') return true;
  // A dead letter that the baseline has too does not explain missing work.
  if (rejectedInputs.hasSink(entry.sink)) return !rejectedInputs.hasEntry(entry);

  const payload = entry.table ? entry.leaves.filter((leaf) => !isWholeColumn(leaf)) : payloadLeaves(entry);
  const holdsWholeMessage = messages.containsWholeMessage(payload, { includeSent: true });
  const isWrittenInBaseline = observed.writtenSinks.has(sinkKey(entry.sink));
  if (!isWrittenInBaseline) return holdsWholeMessage && !entry.call && roles.entryKind() !== 'retries';

  // In a table that the baseline writes too, a dead letter is a message row with a new value that reports the failure.
  const isInboxWithPayload = sinkKind === 'inbox' && payload.length > 0;
  const isMessageRow = holdsWholeMessage || sinkKind === 'outbox' || sinkKind === 'queue' || isInboxWithPayload;
  if (!entry.table || !isMessageRow) return false;

  return entry.leaves.filter(isWholeColumn).some((leaf) => {
    const baselineValues = observed.fieldValues(entry, leaf);
    if (baselineValues.some(({ text }) => text === leaf.text)) return false;
    if (isFailureStatus(leaf, baselineValues)) return true;
    return isWaiting && isExhaustedAttemptCount(entry, leaf, evidence, roles);
  });
}

/** Whether a value has changed to one that reports a failure. */
export const reportsFailure = (difference: Difference): boolean =>
  difference.kind === 'changed' && difference.fields.some(({ found }) => isFailureText(found ?? ''));

/** Whether a column that the baseline fills now reports a failure, as `status = 'failed'` or `is_dead = true` does. */
export function isFailureStatus(leaf: Leaf, baselineValues: readonly Leaf[]): boolean {
  const isFilledInBaseline = baselineValues.some(({ text }) => text !== null && text !== '');
  const isTrueFlag = leaf.text === 't';
  return isFilledInBaseline && isFailureText(isTrueFlag ? leaf.name : (leaf.text ?? ''));
}

/** A relay that selects `WHERE attempts < 5` abandons the row without changing its status. */
function isExhaustedAttemptCount(entry: Entry, leaf: Leaf, { observed }: RoleEvidence, roles: EntryRoles): boolean {
  const isHighCount =
    leaf.type === 'number' && roles.fieldKind(leaf) === 'bookkeeping' && Number(leaf.text) >= MANY_ATTEMPTS;
  if (!isHighCount) return false;

  // A setting such as `max_attempts` is there from the start, also in the baseline rows that were deleted.
  const isSameValue = ({ path, text }: Leaf) => path === leaf.path && text === leaf.text;
  const baselineRows = observed.newRows.get(entry.sink.name) ?? [];
  const isInitialValue = baselineRows.some(({ first }) => first.leaves.some(isSameValue));
  return !isInitialValue && observed.fieldValues(entry, leaf).every(({ text }) => isTrivialValue(text));
}
