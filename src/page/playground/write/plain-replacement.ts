import { EditorView } from '@codemirror/view';

/** Chromium would keep the color of replaced text in an inline style, which the Content-Security-Policy forbids. */
export const plainReplacement = EditorView.domEventHandlers({
  beforeinput({ inputType, data, cancelable }, view) {
    const { from, to } = view.state.selection.main;
    if (inputType !== 'insertText' || !data || !cancelable || from === to) return false;
    const insert = () =>
      view.state.update(view.state.replaceSelection(data), { userEvent: 'input.type', scrollIntoView: true });
    const isHandled = view.state.facet(EditorView.inputHandler).some((handle) => handle(view, from, to, data, insert));
    if (!isHandled) view.dispatch(insert());
    return true;
  },
});
