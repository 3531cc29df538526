// The undo history and the cursor survive a reload. Each tab has its own.

import { historyField } from '@codemirror/commands';
import { EditorState, type Extension } from '@codemirror/state';

const fields = { history: historyField };
const key = () => `inbox-sim:history:${location.pathname}`;

/** Leaves most of the storage to the drafts. */
const MAX_CHARS = 500_000;

export function saveHistory(state: EditorState): void {
  try {
    sessionStorage.removeItem(key());
    const json = JSON.stringify(state.toJSON(fields));
    if (json.length <= MAX_CHARS) sessionStorage.setItem(key(), json);
  } catch {
    // Storage is forbidden or full, and the editor works without it.
  }
}

export function restoreHistory(extensions: Extension): EditorState | null {
  try {
    return EditorState.fromJSON(JSON.parse(sessionStorage.getItem(key()) ?? ''), { extensions }, fields);
  } catch {
    return null;
  }
}
