import { ViewPlugin } from '@codemirror/view';

/**
 * Scrolls the cursor back into view when a notice, a status or a phone's keyboard takes the editor's space. CodeMirror
 * hides the suggestions while the cursor is hidden.
 */
export const visibleCursor = ViewPlugin.define((view) => {
  let previousHeight = 0;
  const observer = new ResizeObserver(() => {
    const { top, height } = view.scrollDOM.getBoundingClientRect();
    const cursor = view.coordsAtPos(view.state.selection.main.head);
    // A user who has scrolled away from the cursor keeps their place.
    const wasVisible = cursor !== null && cursor.bottom > top && cursor.top < top + previousHeight;
    previousHeight = height;
    if (view.hasFocus && wasVisible) view.dispatch({ scrollIntoView: true });
  });
  observer.observe(view.scrollDOM);
  return { destroy: () => observer.disconnect() };
});
