import type { RefObject } from 'preact';
import { useLayoutEffect, useRef } from 'preact/hooks';

/** The minimum zoom. Below it, table text is too small to read, so the stage scrolls instead. */
const MIN_ZOOM = 0.76;
/** Below this zoom, the code first shrinks to the height `--code-room` and scrolls, where the style sheet sets that. */
const READABLE_ZOOM = 0.9;
const ZOOM_STEP = 0.02;
/** A small stage stretches up to this height, which keeps it close to the narration. */
const MAX_STRETCH = 680;
const MIN_SUMMARY_SCALE = 0.75;
const PADDING = 20;
/** At the minimum zoom, long code gives up to this much height and scrolls, so that the stage does not. */
const MAX_SQUEEZE = 40;

/**
 * Zooms the stage until it leaves the height `--text-room` to the narration, where the style sheet sets that. The
 * zoom does not depend on the current text, so the cards do not move.
 */
export function useFit(maxZoom: number, inputs: readonly unknown[]): RefObject<HTMLDivElement | null> {
  const ref = useRef<HTMLDivElement>(null);
  useLayoutEffect(() => {
    const stage = ref.current;
    const side = stage?.closest('.side');
    const viewport = stage?.closest('.side-place');
    if (!stage || !side || !viewport) return undefined;
    let zoom = 1;
    let lastRoom = 0;
    let frame = 0;
    const fit = () => {
      const room = side.clientHeight - Number.parseFloat(getComputedStyle(side).getPropertyValue('--text-room'));
      if (room !== lastRoom) zoom = maxZoom;
      lastRoom = room;
      Object.assign(stage.style, { zoom: String(zoom), minHeight: '', maxHeight: '', scale: '', marginBottom: '' });
      const code = stage.querySelector<HTMLElement>(':scope > .programs');
      code?.style.removeProperty('max-height');
      // A table that the user expanded is allowed to overflow.
      if (stage.querySelector('[aria-expanded="true"]')) return;
      // Zoom out in small steps, because a zoomed-out stage has more inner width and wraps less.
      const measureExcess = () => (stage.parentElement?.clientHeight ?? 0) - room;
      while (zoom > MIN_ZOOM && measureExcess() > measureSpareCode(code, zoom)) {
        zoom = Math.max(MIN_ZOOM, zoom - ZOOM_STEP);
        stage.style.zoom = String(zoom);
      }
      const codeCut = Math.min(measureExcess(), measureSpareCode(code, zoom));
      if (code && codeCut > 0) code.style.maxHeight = `${(code.getBoundingClientRect().height - codeCut) / zoom}px`;
      const excess = measureExcess();
      if (excess > 0 && excess <= MAX_SQUEEZE && stage.dataset.grows === 'programs')
        stage.style.maxHeight = `${(room - PADDING) / zoom}px`;
      const flowHeight = viewport.querySelector('.place-flow')?.clientHeight ?? 0;
      if (room > 0) stage.style.minHeight = `${Math.min(MAX_STRETCH, room - PADDING - flowHeight) / zoom}px`;
      if (room > 0 && side.querySelector('[data-end]')) shrinkAboveSummary(stage, viewport);
    };
    // Changing a size inside the observer's callback is reported as an error.
    const observer = new ResizeObserver(() => {
      cancelAnimationFrame(frame);
      frame = requestAnimationFrame(() => keepCodeScroll(stage, fit));
    });
    frame = requestAnimationFrame(() => keepCodeScroll(stage, fit));
    for (const element of [stage, side, viewport]) observer.observe(element);
    return () => {
      observer.disconnect();
      cancelAnimationFrame(frame);
    };
  }, inputs);
  return ref;
}

/** Measuring gives the code its full height for a moment, which would scroll it back to its first line. */
function keepCodeScroll(stage: HTMLElement, measure: () => void): void {
  const offsets = [...stage.querySelectorAll('.code-lines')].map((pane) => ({ pane, top: pane.scrollTop }));
  measure();
  for (const { pane, top } of offsets) pane.scrollTop = top;
}

/** Returns the height on the screen that the code can give up at this zoom. */
function measureSpareCode(code: HTMLElement | null, zoom: number): number {
  if (!code || zoom > READABLE_ZOOM + ZOOM_STEP / 2) return 0;
  const codeRoom = Number.parseFloat(getComputedStyle(code).getPropertyValue('--code-room'));
  return codeRoom ? Math.max(0, code.getBoundingClientRect().height - codeRoom * zoom) : 0;
}

/** The summary is longer than other texts. Unlike a zoom, a scale keeps the layout. */
function shrinkAboveSummary(stage: HTMLElement, viewport: Element): void {
  const ratio = (viewport.clientHeight - PADDING) / stage.getBoundingClientRect().height;
  if (ratio >= 1) return;
  const scale = Math.max(MIN_SUMMARY_SCALE, ratio);
  Object.assign(stage.style, {
    scale: String(scale),
    marginBottom: `${Math.floor((scale - 1) * stage.offsetHeight)}px`,
  });
}
