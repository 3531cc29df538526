import { useState } from 'preact/hooks';

/**
 * Creates a `useState` hook for one component, whose value lasts as long as the page. The browser's Back and Forward
 * buttons remove the panels while the page plays the run in the address.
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
