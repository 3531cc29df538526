import { useLayoutEffect } from 'preact/hooks';
import type { Playback } from './use-playback.js';

const CHANGES = '.side-place :is([data-sign], [data-new="true"], [data-alarm="true"])';
const MARGIN = 12;

const boxOf = (selector: string) => document.querySelector(selector)?.getBoundingClientRect();

/**
 * Scrolls each screen's new content into view. Returns whether a phone should pin the narration and scroll to the
 * changed cards, which it does unless the text is more important. Avoids `scrollIntoView`, which would also scroll an
 * iframe's parent page.
 */
export function useFollow({ run, other, screen, isAtFork }: Playback): boolean {
  const moment = screen.kind === 'moment' && !isAtFork ? run.picture.moments[(screen.at[0] ?? 0) - 1] : undefined;
  const isPinned = Boolean(moment && !other && !moment.question && !moment.say && !moment.message?.differs);
  useLayoutEffect(() => {
    const text = document.querySelector('.side-text');
    // The timeline must stay under the user's finger.
    if (!text?.clientWidth || (moment && document.activeElement?.closest('.time'))) return undefined;
    if (getComputedStyle(text).position === 'sticky') {
      const reveal = () => revealChanges(text.getBoundingClientRect().height);
      reveal();
      // A new diagram gets its final height only when its tables and logs know their widths.
      const frame = requestAnimationFrame(reveal);
      return () => cancelAnimationFrame(frame);
    }
    const hidden = Math.max(0, boxOf('.header')?.bottom ?? 0) - text.getBoundingClientRect().top;
    if (hidden > 0 && (!moment || matchMedia('(width < 760px)').matches)) scrollBy(0, -hidden);
    return undefined;
  }, [screen.id, run.id]);
  return isPinned;
}

/**
 * Scrolls the changes into the area between the pinned narration and the controls. The last change takes priority if
 * they do not all fit.
 */
function revealChanges(covered: number): void {
  const changed = [...document.querySelectorAll(CHANGES)];
  const marked = changed.filter((element) => element.matches('[data-alarm="true"]'));
  const fresh = changed.filter((element) => !element.closest('[data-session][data-new="false"]'));
  const boxes = (marked.length > 0 ? marked : fresh).map((element) => element.getBoundingClientRect());
  if (boxes.length === 0) return;
  const above = covered + MARGIN - Math.min(...boxes.map(({ top }) => top));
  const below = Math.max(...boxes.map(({ bottom }) => bottom)) + MARGIN - (boxOf('.controls')?.top ?? innerHeight);
  scrollBy(0, below > 0 ? below : Math.max(below, Math.min(0, -above)));
}
