import { useLayoutEffect } from 'preact/hooks';
import type { Playback } from './use-playback.js';

const NEW_ROWS = 'tbody:not([data-session]) [data-sign], tbody[data-new="true"]';
/** What a moment can change, from the least to the most important. */
const CHANGES = [
  '.place-exchange, .place-body:not(:has(.place-exchange)) [data-kind="participant"] > [data-active="true"]',
  `.place-card:has(${NEW_ROWS})`,
  '[data-new="true"]',
  `.place-table:has(${NEW_ROWS})`,
  NEW_ROWS,
  '[data-differs="true"] .place-exchange',
  '[data-alarm="true"]',
];
const MARGIN = 12;

const boxOf = (selector: string) => document.querySelector(selector)?.getBoundingClientRect();

/**
 * Scrolls each screen's new content into view. Returns whether a phone should pin the narration and scroll to the
 * changed cards, which it does unless the moment is only text. Avoids `scrollIntoView`, which would also scroll an
 * iframe's parent page.
 */
export function useFollow({ run, other, screen }: Playback): boolean {
  const moment = screen.kind === 'moment' ? run.picture.moments[(screen.at[0] ?? 0) - 1] : undefined;
  const affectsDiagram = moment && (moment.actor !== null || moment.breaches || moment.changes.length > 0);
  const isPinned = Boolean(affectsDiagram) && !other;
  useLayoutEffect(() => {
    const narration = document.querySelector('.side-text');
    // The timeline must stay under the user's finger.
    if (!narration?.clientWidth || (moment && document.activeElement?.closest('.time'))) return undefined;
    if (getComputedStyle(narration).position === 'sticky') {
      narration.scrollTop = 0;
      revealChanges();
      // A new diagram gets its final height only when its tables and logs know their widths.
      const frame = requestAnimationFrame(revealChanges);
      return () => cancelAnimationFrame(frame);
    }
    const hiddenHeight = Math.max(0, boxOf('.header')?.bottom ?? 0) - narration.getBoundingClientRect().top;
    if (hiddenHeight > 0 && (!moment || matchMedia('(width < 760px)').matches)) scrollBy(0, -hiddenHeight);
    return undefined;
  }, [screen.id, run.id]);
  return isPinned;
}

/**
 * Scrolls the changes into the area between the pinned narration and the controls. If they do not all fit, the more
 * important kind takes priority, and within a kind the last change.
 */
function revealChanges(): void {
  for (const selector of CHANGES) {
    const boxes = [...document.querySelectorAll(`.side-place :is(${selector})`)]
      .map((element) => element.getBoundingClientRect())
      .filter(({ height }) => height > 0);
    if (boxes.length === 0) continue;
    const hiddenAbove = (boxOf('.side-text')?.height ?? 0) + MARGIN - Math.min(...boxes.map(({ top }) => top));
    const hiddenBelow =
      Math.max(...boxes.map(({ bottom }) => bottom)) + MARGIN - (boxOf('.controls')?.top ?? innerHeight);
    // Scroll up only as far as the bottom of the changes stays visible.
    const upwardScroll = Math.max(hiddenBelow, Math.min(0, -hiddenAbove));
    scrollBy(0, hiddenBelow > 0 ? hiddenBelow : upwardScroll);
  }
}
