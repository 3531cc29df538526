import type { RefObject } from 'preact';
import { useLayoutEffect, useRef } from 'preact/hooks';

/** Below this, the text of a table is too small to read, and scrolling is better. */
const MIN_ZOOM = 0.82;
/** The least height of the row with the text and the timeline. A question with its answers needs it. */
const TEXT_HEIGHT = 250;
const MARGIN = 9;

/**
 * Where the style sheet sets `--fits`, tells the side where it begins, and shrinks a place that would not end above the
 * window's edge. The zoom never grows again during a run, so that the cards stay still.
 */
export function useFit(inputs: readonly unknown[]): RefObject<HTMLDivElement | null> {
  const ref = useRef<HTMLDivElement>(null);
  useLayoutEffect(() => {
    const place = ref.current;
    const side = place?.closest<HTMLElement>('.side');
    const time = side?.querySelector('.time');
    const text = side?.querySelector('.narration');
    if (!place || !side || !time || !text) return undefined;
    let conditions = '';
    let zoom = 1;
    let frame = 0;
    const fit = () => {
      const top = Math.round(side.getBoundingClientRect().top + scrollY);
      const now = [top, side.clientWidth, innerHeight].join();
      if (now !== conditions) {
        [conditions, zoom] = [now, 1];
        side.style.setProperty('--top', `${top}px`);
        place.style.zoom = '';
      }
      // A table that the reader has unfolded may leave the window.
      if (!getComputedStyle(side).getPropertyValue('--fits') || place.querySelector('[aria-expanded="true"]')) return;
      // The text of the end scrolls by itself.
      const needed = text.querySelector('[data-end]') ? 0 : text.clientHeight;
      const free = innerHeight - top - Math.max(TEXT_HEIGHT, needed, time.clientHeight + 16) - MARGIN;
      // A smaller place is wider inside and wraps less, so it shrinks in small steps.
      while (zoom > MIN_ZOOM && (place.parentElement?.clientHeight ?? 0) > free) {
        zoom = Math.max(MIN_ZOOM, zoom - 0.02);
        place.style.zoom = String(zoom);
      }
    };
    // Changing a size inside the observer's callback is reported as an error.
    const schedule = () => {
      cancelAnimationFrame(frame);
      frame = requestAnimationFrame(fit);
    };
    const observer = new ResizeObserver(schedule);
    for (const element of [place, text, document.body]) observer.observe(element);
    addEventListener('resize', schedule);
    // The tables choose their columns once they know their width, which is after this effect.
    side.style.setProperty('--top', `${Math.round(side.getBoundingClientRect().top + scrollY)}px`);
    return () => {
      observer.disconnect();
      removeEventListener('resize', schedule);
      cancelAnimationFrame(frame);
    };
  }, inputs);
  return ref;
}
