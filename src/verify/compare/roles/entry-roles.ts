import { type Entry, type Leaf, placeKey } from '../entries.js';
import { anyValue, valueEntry } from './comparison-rules.js';
import { isSpringRetry } from './libraries.js';
import { isDuplicateText, isFailureText, isLogName } from './names.js';
import type { IgnoredKind, Role } from './role.js';
import type { RoleEvidence } from './role-evidence.js';

/** Infers the role of a row or record that is not business data. Returns null for business data. */
export function inferEntryRole(entry: Entry, evidence: RoleEvidence): Role<IgnoredKind> | null {
  const { place, table } = entry;
  const { observed } = evidence;
  const role = (kind: IgnoredKind, source: Role['source'], name = place.name) => ({ kind, source, entry: name });
  if (table && evidence.background.hasRow(entry)) return role('background', 'observation');
  const isNew = (leaf: Leaf) => leaf.text && !observed.fieldValues(entry, leaf).some(({ text }) => text === leaf.text);
  const words = entry.leaves.filter(
    (leaf) => leaf.type !== 'number' && isNew(leaf) && !observed.knownValues.isFromInput(leaf),
  );
  const failure = words.find(({ text }) => isFailureText(text ?? ''));
  const duplicate = words.find(({ text }) => isDuplicateText(text ?? ''));
  if (observed.written.has(placeKey(place))) {
    if (!table || !isLogName(observed.unqualifiedName(place)))
      return table && duplicate ? role('note', 'name', valueEntry(place, duplicate)) : null;
    // In an attempt log, a failed attempt has a different status, or fills a column that is empty in the baseline.
    const filled = words.find((leaf) => observed.fieldValues(entry, leaf).every(({ text }) => !text));
    const status = duplicate ?? failure ?? words.find(({ type }) => type === 'word');
    if (filled) return role('note', 'name', valueEntry(place, { ...filled, text: anyValue }));
    return status ? role('note', 'name', valueEntry(place, status)) : null;
  }
  if (isSpringRetry(entry)) return role('retries', 'library');
  if (
    !table &&
    observed.observations.readTopics.includes(place.name) &&
    evidence.messages.containsWholeMessage(entry.leaves)
  )
    return role('retries', 'observation');
  return isLogName(observed.unqualifiedName(place)) || (table && (failure || duplicate)) ? role('note', 'name') : null;
}
