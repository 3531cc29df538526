import { acceptCompletion } from '@codemirror/autocomplete';
import { indentLess, indentMore } from '@codemirror/commands';
import type { Extension } from '@codemirror/state';
import { EditorView, keymap } from '@codemirror/view';

/** Tab indents once the user clicks or types in the editor. Before that, and after Escape, it moves the focus. */
export function tabKey(): Extension {
  let isEditing = false;
  return [
    EditorView.domEventObservers({
      pointerdown() {
        isEditing = true;
      },
      blur() {
        isEditing = false;
      },
      keydown(event) {
        if (event.key === 'Tab' || event.key === 'Shift') return;
        isEditing = event.key !== 'Escape';
      },
    }),
    keymap.of([
      {
        key: 'Tab',
        run: (view) => acceptCompletion(view) || (isEditing && indentMore(view)),
        shift: (view) => isEditing && indentLess(view),
      },
    ]),
  ];
}
