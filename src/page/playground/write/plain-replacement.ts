import { EditorView } from '@codemirror/view';

/** Chromium would keep the color of replaced text in an inline style, which the Content-Security-Policy forbids. */
export const plainReplacement = EditorView.domEventHandlers({
  beforeinput({ inputType, data, cancelable }, view) {
    if (inputType !== 'insertText' || !data || !cancelable) return false;
    const { from, to } = readSelection(view);
    if (from === to) return false;
    view.dispatch({ selection: { anchor: from, head: to } });
    const insert = () =>
      view.state.update(view.state.replaceSelection(data), { userEvent: 'input.type', scrollIntoView: true });
    const isHandled = view.state.facet(EditorView.inputHandler).some((handle) => handle(view, from, to, data, insert));
    if (!isHandled) view.dispatch(insert());
    return true;
  },
});

/** The editor's own selection may be out of date, because a busy browser delivers input before `selectionchange`. */
function readSelection(view: EditorView): { from: number; to: number } {
  // Only Chromium has this method on a shadow root. Its input events have no target ranges in a plain-text editor.
  const selection = (view.root as Partial<Document>).getSelection?.();
  const range = selection?.rangeCount ? selection.getRangeAt(0) : null;
  if (!range || ![range.startContainer, range.endContainer].every((node) => view.contentDOM.contains(node)))
    return view.state.selection.main;
  return {
    from: view.posAtDOM(range.startContainer, range.startOffset),
    to: view.posAtDOM(range.endContainer, range.endOffset),
  };
}
