import { useLayoutEffect } from 'preact/hooks';
import { equalizeScrollRanges, linkScrolling, scrollAllTo } from './linked-scroll.ts';
import { findQuestionSubject } from './question-subject.ts';
import type { Playback } from './use-playback.ts';
import { hideCutLines, showCutLines } from './whole-lines.ts';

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
  '.place-log:has([data-new="true"])',
  '[data-new="true"]',
  `.place-table:has(${NEW_ROWS})`,
  NEW_ROWS,
  '.place-exchange',
  '[data-alarm="true"]',
];
const PHONE_PANES = '.side-place, .place-servers, .code-lines';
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
    const panes = isPhone && isPinned ? [...sides.querySelectorAll<HTMLElement>(PHONE_PANES)] : [];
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
      for (const pane of panes) hideCutLines(pane);
    };
    const onScroll = ({ currentTarget }: Event) => hideCutLines(currentTarget as HTMLElement);
    for (const pane of panes) pane.addEventListener('scroll', onScroll);
    reveal();
    // A new stage gets its final size only when its tables and logs know their widths.
    const observer = new ResizeObserver(reveal);
    const resizing = other ? '.code-lines, .side-place, .place' : '.code-lines, .side-place';
    for (const element of sides.querySelectorAll(resizing)) observer.observe(element);
    const unlink = other && linkScrolling(stages);
    return () => {
      observer.disconnect();
      unlink?.();
      for (const pane of panes) {
        pane.removeEventListener('scroll', onScroll);
        showCutLines(pane);
      }
    };
  }, [screen.id, run, other, lang, hasTimeline]);
  return isPinned;
}

/** What each pane last scrolled to. The servers keep it in view on a screen that only resizes their pane. */
const lastRevealed = new WeakMap<Element, readonly Element[]>();

/** If the changes do not all fit, the more important kind takes priority, and within a kind the last change. */
function revealChanges(scroller: Element, changes: readonly string[]): void {
  if (scroller.scrollHeight <= scroller.clientHeight) return;
  const isShown = (element: Element) =>
    element.getBoundingClientRect().height > 0 && !scroller.contains(element.closest('.program[data-active="false"]'));
  const kinds = changes
    .map((selector) => [...scroller.querySelectorAll(selector)].filter(isShown))
    .filter((elements) => elements.length > 0);
  const previous = scroller.matches('.place-servers') ? lastRevealed.get(scroller)?.filter(isShown) : undefined;
  if (kinds.length === 0 && previous?.length) kinds.push(previous);
  lastRevealed.set(scroller, kinds.at(-1) ?? []);
  const visible = scroller.getBoundingClientRect();
  for (const elements of kinds) {
    const boxes = elements.map((element) => element.getBoundingClientRect());
    const hiddenAbove = visible.top + MARGIN - Math.min(...boxes.map(({ top }) => top));
    const hiddenBelow = Math.max(...boxes.map(({ bottom }) => bottom)) + MARGIN - visible.bottom;
    // Scroll up only as far as the bottom of the changes stays visible.
    scroller.scrollTop += Math.max(hiddenBelow, Math.min(0, -hiddenAbove));
  }
}
