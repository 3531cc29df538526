import type { RefObject } from 'preact';
import { useLayoutEffect, useRef } from 'preact/hooks';

/** The minimum zoom. Below it, table text is too small to read, so the page scrolls instead. */
const MIN_ZOOM = 0.82;
const ZOOM_STEP = 0.02;
/** The minimum height of the narration and timeline row, enough for a question with its answers. */
const TEXT_HEIGHT = 250;
const MARGIN = 9;
const TIMELINE_PADDING = 16;

/**
 * Fits the diagram into the window where the style sheet sets `--fits`: passes the side's top position to CSS, and
 * zooms out if the diagram would overflow. The zoom never increases during a run, so that the cards do not move.
 */
export function useFit(inputs: readonly unknown[]): RefObject<HTMLDivElement | null> {
  const ref = useRef<HTMLDivElement>(null);
  useLayoutEffect(() => {
    const diagram = ref.current;
    const side = diagram?.closest<HTMLElement>('.side');
    const timeline = side?.querySelector('.time');
    const narration = side?.querySelector('.narration');
    if (!diagram || !side || !timeline || !narration) return undefined;
    let lastLayoutKey = '';
    let zoom = 1;
    let frame = 0;
    const fit = () => {
      const top = Math.round(side.getBoundingClientRect().top + scrollY);
      const layoutKey = [top, side.clientWidth, innerHeight].join();
      if (layoutKey !== lastLayoutKey) {
        lastLayoutKey = layoutKey;
        zoom = 1;
        side.style.setProperty('--top', `${top}px`);
        diagram.style.zoom = '';
      }
      // A table that the user expanded is allowed to overflow the window.
      if (!getComputedStyle(side).getPropertyValue('--fits') || diagram.querySelector('[aria-expanded="true"]')) return;
      // The end-of-run text scrolls independently.
      const textHeight = narration.querySelector('[data-end]') ? 0 : narration.clientHeight;
      const availableHeight =
        innerHeight - top - Math.max(TEXT_HEIGHT, textHeight, timeline.clientHeight + TIMELINE_PADDING) - MARGIN;
      // Zoom out in small steps, because a zoomed-out diagram has more inner width and wraps less.
      while (zoom > MIN_ZOOM && (diagram.parentElement?.clientHeight ?? 0) > availableHeight) {
        zoom = Math.max(MIN_ZOOM, zoom - ZOOM_STEP);
        diagram.style.zoom = String(zoom);
      }
    };
    // Changing a size inside the observer's callback is reported as an error.
    const schedule = () => {
      cancelAnimationFrame(frame);
      frame = requestAnimationFrame(fit);
    };
    const observer = new ResizeObserver(schedule);
    for (const element of [diagram, narration, document.body]) observer.observe(element);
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
