import { indentService } from '@codemirror/language';
import { EditorState } from '@codemirror/state';
import { dashColumn, indentAfter } from './text-edits.ts';

/** Indents a new line, and lines it up with its list once it starts with a dash. */
export const indentation = [
  indentService.of((context, offset) =>
    context.simulatedBreak === null ? null : indentAfter(context.lineAt(offset, -1).text),
  ),
  EditorState.transactionFilter.of((transaction) => {
    if (!transaction.isUserEvent('input')) return transaction;
    const { startState, newDoc } = transaction;
    const before = startState.doc.lineAt(startState.selection.main.head);
    const after = newDoc.lineAt(transaction.newSelection.main.head);
    const startsItem = before.from === after.from && /^ *-?$/.test(before.text) && /^ +- /.test(after.text);
    if (!startsItem) return transaction;
    const column = after.text.indexOf('-');
    const from = after.from + dashColumn(newDoc.sliceString(0, after.from).split('\n'), column);
    return [transaction, { changes: { from, to: after.from + column }, sequential: true }];
  }),
];
