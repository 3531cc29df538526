import { type Entry, type Leaf, placeKey } from '../entries.js';
import { isTrivialValue } from '../known-values.js';
import { payloadLeaves } from './messages.js';
import { isFailureText } from './names.js';
import type { FieldRole, IgnoredKind, PlaceRole } from './role.js';
import type { RoleEvidence } from './role-evidence.js';

/** The minimum attempt count that suggests that the service gave up. */
const MANY_ATTEMPTS = 3;

interface EntryRoles {
  readonly place: PlaceRole['kind'];
  entry(): IgnoredKind | undefined;
  field(leaf: Leaf): FieldRole['kind'];
}

export function holdsDeadLetter(entry: Entry, isWaiting: boolean, evidence: RoleEvidence, roles: EntryRoles): boolean {
  const { observed } = evidence;
  const kind = roles.place;
  if (kind === 'dead-letters') return true;
  const content = entry.table
    ? entry.leaves.filter(({ field, column }) => field !== column?.name)
    : payloadLeaves(entry);
  const isWhole = evidence.messages.containsWholeMessage(content, true);
  if (!observed.written.has(placeKey(entry.place))) return isWhole && !entry.call && roles.entry() !== 'retries';
  if (!entry.table || !(isWhole || kind === 'outbox' || kind === 'queue' || (kind === 'inbox' && content.length > 0)))
    return false;
  const columns = entry.leaves.filter(({ field, column }) => field === column?.name);
  const isNew = (leaf: Leaf) => !observed.fieldValues(entry, leaf).some(({ text }) => text === leaf.text);
  const isStatus = (leaf: Leaf) => observed.fieldValues(entry, leaf).some(({ text }) => text !== null && text !== '');
  const saysFailed = (leaf: Leaf) => isStatus(leaf) && isFailureText(leaf.text === 't' ? leaf.name : (leaf.text ?? ''));
  // A setting such as `max_attempts` is there from the start, also in the baseline rows that were deleted.
  const isInitial = (leaf: Leaf) =>
    observed.newRows
      .get(entry.place.name)
      ?.some(({ first }) => first.leaves.some(({ path, text }) => path === leaf.path && text === leaf.text));
  // A relay that selects `WHERE attempts < 5` abandons the row without changing its status.
  const isExhausted = (leaf: Leaf) =>
    leaf.type === 'number' &&
    roles.field(leaf) === 'bookkeeping' &&
    Number(leaf.text) >= MANY_ATTEMPTS &&
    !isInitial(leaf) &&
    observed.fieldValues(entry, leaf).every(({ text }) => isTrivialValue(text));
  return columns.some((leaf) => isNew(leaf) && (saysFailed(leaf) || (isWaiting && isExhausted(leaf))));
}
