import { type Entry, type Leaf, sinkKey } from '../entries.ts';
import { anyValue, valueEntry } from './comparison-rules.ts';
import { isSpringRetry } from './libraries.ts';
import { isDuplicateText, isFailureText, isLogName } from './names.ts';
import type { IgnoredKind, Role } from './role.ts';
import type { RoleEvidence } from './role-evidence.ts';

/** Infers the role of a row or record that is not business data. Returns null for business data. */
export function inferEntryRole(entry: Entry, evidence: RoleEvidence): Role<IgnoredKind> | null {
  const { sink, table } = entry;
  const { observed } = evidence;
  const role = (kind: IgnoredKind, source: Role['source'], name = sink.name) => ({ kind, source, entry: name });
  if (table && evidence.background.hasRow(entry)) return role('background', 'observation');
  const isNew = (leaf: Leaf) => leaf.text && !observed.fieldValues(entry, leaf).some(({ text }) => text === leaf.text);
  const newValues = entry.leaves.filter(
    (leaf) => leaf.type !== 'number' && isNew(leaf) && !observed.knownValues.isFromInput(leaf),
  );
  const failureText = newValues.find(({ text }) => isFailureText(text ?? ''));
  const duplicateText = newValues.find(({ text }) => isDuplicateText(text ?? ''));
  const hasLogName = isLogName(observed.unqualifiedName(sink));

  if (observed.writtenSinks.has(sinkKey(sink))) {
    if (!table) return null;
    if (!hasLogName) return duplicateText ? role('note', 'name', valueEntry(sink, duplicateText)) : null;
    // In an attempt log, a failed attempt has a different status, or fills a column that is empty in the baseline.
    const newlyFilledColumn = newValues.find((leaf) => observed.fieldValues(entry, leaf).every(({ text }) => !text));
    const status = duplicateText ?? failureText ?? newValues.find(({ type }) => type === 'word');
    if (newlyFilledColumn) return role('note', 'name', valueEntry(sink, { ...newlyFilledColumn, text: anyValue }));
    return status ? role('note', 'name', valueEntry(sink, status)) : null;
  }
  if (evidence.attemptLogs.hasLateRow(entry)) return role('attempts', 'likeness');
  if (isSpringRetry(entry)) return role('retries', 'library');
  const isConsumedTopic = !table && observed.observations.readTopics.includes(sink.name);
  if (isConsumedTopic && evidence.messages.containsWholeMessage(entry.leaves)) return role('retries', 'observation');
  const isRowAboutAttempt = table !== null && (failureText !== undefined || duplicateText !== undefined);
  return hasLogName || isRowAboutAttempt ? role('note', 'name') : null;
}
