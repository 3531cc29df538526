import { useLayoutEffect } from 'preact/hooks';
import { equalizeScrollRanges, linkScrolling, scrollAllTo } from './linked-scroll.ts';
import { findQuestionSubject } from './question-subject.ts';
import type { Playback } from './use-playback.ts';

const NEW_ROWS = 'tbody:not([data-session]) [data-sign], tbody[data-new="true"]';
/** What a moment can change, from the least to the most important. */
const CHANGES = [
  '.place-card[data-active="true"]',
  '.place-card[data-active="true"] .place-title',
  ':scope > ol > .code-cut',
  '.code [data-latest="true"]',
  '.code-cut[data-past="false"]',
  '.code [aria-current]',
  '.code [aria-current] .code-line',
  '[data-read="true"], [data-conflict="true"]',
  '[data-new="true"]',
  `.place-table:has(${NEW_ROWS})`,
  NEW_ROWS,
  '.place-exchange',
  '[data-alarm="true"]',
];
const MARGIN = 6;

/**
 * Scrolls each screen's new content into view. Returns whether a phone should fit the stage and the narration into one
 * screen. Avoids `scrollIntoView`, which would also scroll an iframe's parent page.
 */
export function useFollow({ run, other, screen, index, lang, asked }: Playback, hasTimeline: boolean): boolean {
  const isPinned = index > 0 && screen.kind !== 'end' && !other;
  useLayoutEffect(() => {
    const sides = document.querySelector('.sides');
    if (!sides) return undefined;
    for (const part of sides.querySelectorAll('.side-text, .side-place')) part.scrollTop = 0;
    // The mark of a changed run must stay in view.
    const { top } = (document.querySelector('.playground-mark') ?? sides).getBoundingClientRect();
    const isPhone = matchMedia('(width < 760px)').matches;
    if (isPhone && (isPinned || top < 0)) scrollBy(0, Math.floor(top));
    const stages = [...sides.querySelectorAll<HTMLElement>('.side-place')];
    const isStep = screen.kind !== 'start' && screen.kind !== 'end';
    const subject = asked && isPhone && isPinned ? findQuestionSubject(run.picture, asked.at) : [];
    const reveal = () => {
      if (other) equalizeScrollRanges(stages);
      if (!isStep) return;
      for (const selector of ['.code-lines', '.place-servers'])
        for (const scroller of sides.querySelectorAll(selector)) revealChanges(scroller, [...CHANGES, ...subject]);
      // If the changes of two sides do not fit together, the side that acts takes priority.
      for (const stage of screen.isActing[1] ? stages : stages.toReversed()) {
        revealChanges(stage, [...CHANGES, ...subject]);
        scrollAllTo(stages, stage);
      }
    };
    reveal();
    // A new stage gets its final size only when its tables and logs know their widths.
    const observer = new ResizeObserver(reveal);
    const resizing = other ? '.code-lines, .side-place, .place' : '.code-lines, .side-place';
    for (const element of sides.querySelectorAll(resizing)) observer.observe(element);
    const unlink = other && linkScrolling(stages);
    return () => {
      observer.disconnect();
      unlink?.();
    };
  }, [screen.id, run, other, lang, hasTimeline]);
  return isPinned;
}

/** If the changes do not all fit, the more important kind takes priority, and within a kind the last change. */
function revealChanges(scroller: Element, changes: readonly string[]): void {
  if (scroller.scrollHeight <= scroller.clientHeight) return;
  const visible = scroller.getBoundingClientRect();
  for (const selector of changes) {
    const boxes = [...scroller.querySelectorAll(selector)]
      .filter((element) => !scroller.contains(element.closest('.program[data-active="false"]')))
      .map((element) => element.getBoundingClientRect())
      .filter(({ height }) => height > 0);
    if (boxes.length === 0) continue;
    const hiddenAbove = visible.top + MARGIN - Math.min(...boxes.map(({ top }) => top));
    const hiddenBelow = Math.max(...boxes.map(({ bottom }) => bottom)) + MARGIN - visible.bottom;
    // Scroll up only as far as the bottom of the changes stays visible.
    scroller.scrollTop += Math.max(hiddenBelow, Math.min(0, -hiddenAbove));
  }
}
