import type { RefObject } from 'preact';
import { useLayoutEffect, useRef } from 'preact/hooks';

/** The minimum zoom. Below it, table text is too small to read, so the page scrolls instead. */
const MIN_ZOOM = 0.82;
/** The minimum height of the narration and timeline row, enough for a question with its answers. */
const TEXT_HEIGHT = 250;
const MARGIN = 9;

/**
 * Fits the diagram into the window where the style sheet sets `--fits`: passes the side's top position to CSS, and
 * zooms out if the diagram would overflow. The zoom never increases during a run, so that the cards do not move.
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
        conditions = now;
        zoom = 1;
        side.style.setProperty('--top', `${top}px`);
        place.style.zoom = '';
      }
      // A table that the user expanded is allowed to overflow the window.
      if (!getComputedStyle(side).getPropertyValue('--fits') || place.querySelector('[aria-expanded="true"]')) return;
      // The end-of-run text scrolls independently.
      const needed = text.querySelector('[data-end]') ? 0 : text.clientHeight;
      const free = innerHeight - top - Math.max(TEXT_HEIGHT, needed, time.clientHeight + 16) - MARGIN;
      // Zoom out in small steps, because a zoomed-out diagram has more inner width and wraps less.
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
