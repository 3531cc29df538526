import { useLayoutEffect, useRef, useState } from 'preact/hooks';
import type { Column } from '../../simulator/report/timeline/canvas.ts';

/** The drawn range moves by this many pixels at a time, so most scroll events draw nothing. */
const TILE = 1000;
const MAX_MARGIN = 120;
const MAX_SMOOTH_DISTANCE = 200;

/** Keeps `current` in view. Only the range from `left` to `right` needs drawing, however long the run is. */
export function useScroller(current: Column | undefined) {
  const scroller = useRef<HTMLDivElement>(null);
  const [tile, setTile] = useState(0);
  const [width, setWidth] = useState(0);
  const lastWidth = useRef(0);
  const heldTop = useRef<number | undefined>(undefined);
  const top = () => scroller.current?.getBoundingClientRect().top ?? 0;
  /** Call before selecting a column: the page above may change its height, and the timeline must stay under the finger. */
  const holdStill = () => {
    heldTop.current = top();
    requestAnimationFrame(() => {
      heldTop.current = undefined;
    });
  };
  const onScroll = () => {
    const scrolled = scroller.current?.scrollLeft ?? 0;
    scroller.current?.toggleAttribute('data-scrolled', scrolled > 0);
    setTile(Math.floor(scrolled / TILE));
  };

  useLayoutEffect(() => {
    const observer = new ResizeObserver(() => setWidth(scroller.current?.clientWidth ?? 0));
    if (scroller.current) observer.observe(scroller.current);
    return () => observer.disconnect();
  }, []);

  useLayoutEffect(() => {
    const element = scroller.current;
    if (!element || !current) return;
    const { clientWidth } = element;
    // When the timeline gets wider, show more earlier columns, because later ones are empty.
    const scrollLeft = clientWidth > lastWidth.current ? 0 : element.scrollLeft;
    lastWidth.current = clientWidth;
    const margin = Math.min(MAX_MARGIN, (clientWidth - (current.right - current.left)) / 4);
    const left = Math.min(current.left - margin, Math.max(scrollLeft, current.right + margin - clientWidth));
    // For a short distance, let the style sheet decide whether to scroll smoothly.
    element.scrollTo({
      left,
      behavior: Math.abs(left - element.scrollLeft) > MAX_SMOOTH_DISTANCE ? 'instant' : 'auto',
    });
    onScroll();
    if (heldTop.current !== undefined) scrollBy(0, top() - heldTop.current);
  }, [current, width]);

  return { scroller, onScroll, holdStill, left: Math.max(0, tile - 1) * TILE, right: (tile + 2) * TILE + width };
}
