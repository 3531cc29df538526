import { StateEffect, StateField } from '@codemirror/state';
import { Decoration, EditorView } from '@codemirror/view';

/** Highlights the step at a text offset. Null clears the highlight. */
export const markStep = StateEffect.define<number | null>();

const mark = Decoration.line({ class: 'cm-shown-step' });

/** Marks the line of the step that the diagram shows. The mark moves with the text. */
export const shownStep = StateField.define<number | null>({
  create: () => null,
  update(offset, { effects, changes }) {
    for (const effect of effects) if (effect.is(markStep)) return effect.value;
    return offset === null ? null : changes.mapPos(offset, 1);
  },
  provide: (field) =>
    EditorView.decorations.compute([field, 'doc'], (state) => {
      const offset = state.field(field);
      return Decoration.set(offset === null ? [] : mark.range(state.doc.lineAt(offset).from));
    }),
});
