// Inspects the structured documents, such as JSON, in a row's columns.

import type { Entry, Leaf } from '../entries.ts';
import { isWholeColumn } from '../entries.ts';
import { isTrivialValue } from '../known-values.ts';
import type { NewRow } from './baseline-analysis.ts';
import { type MessageIndex, payloadLeaves } from './messages.ts';

export const groupByColumn = ({ leaves }: Entry): Leaf[][] => [...Map.groupBy(leaves, ({ column }) => column).values()];

export const isDocument = ([first]: readonly Leaf[]): boolean => first !== undefined && !isWholeColumn(first);

/** Whether each row has a document that contains the whole payload of a different sent message. */
export function allRowsWrapSentMessages(rows: readonly NewRow[], messages: MessageIndex): boolean {
  const matched = new Set<Entry>();
  for (const { last } of rows) {
    const message = messages
      .findRelatedMessages(last)
      .find((entry) => !matched.has(entry) && wrapsMessage(last, entry));
    if (!message) return false;
    matched.add(message);
  }
  return true;
}

function wrapsMessage(row: Entry, message: Entry): boolean {
  const content = payloadLeaves(message).filter(({ text }) => !isTrivialValue(text));
  const hasContent = (document: readonly Leaf[]) =>
    content.every(({ text }) => document.some((leaf) => leaf.text === text));
  return content.length > 0 && groupByColumn(row).filter(isDocument).some(hasContent);
}
