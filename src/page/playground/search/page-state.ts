import { useState } from 'preact/hooks';

/**
 * Creates a `useState` hook for one component, whose value survives unmounting. The browser's Back and Forward buttons
 * unmount the panels while the page loads the run from the URL.
 */
export function createPageState<Value>(initial: Value): () => [Value, (value: Value) => void] {
  let current = initial;
  let redraw = (_: Value) => {};
  const set = (value: Value) => {
    current = value;
    redraw(value);
  };
  return function usePageState() {
    [, redraw] = useState(current);
    return [current, set];
  };
}
