// Saves the undo history and cursor position across reloads, separately for each tab.

import { historyField } from '@codemirror/commands';
import { EditorState, type Extension } from '@codemirror/state';

const fields = { history: historyField };
const key = () => `inbox-sim:history:${location.pathname}`;

/** Limits the history size, to leave most of the storage for drafts. */
const MAX_CHARS = 500_000;

export function saveHistory(state: EditorState): void {
  try {
    sessionStorage.removeItem(key());
    const json = JSON.stringify(state.toJSON(fields));
    if (json.length <= MAX_CHARS) sessionStorage.setItem(key(), json);
  } catch {
    // Storage is blocked or full. The editor works without it.
  }
}

export function restoreHistory(extensions: Extension): EditorState | null {
  try {
    return EditorState.fromJSON(JSON.parse(sessionStorage.getItem(key()) ?? ''), { extensions }, fields);
  } catch {
    return null;
  }
}
