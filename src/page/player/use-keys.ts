import { useLayoutEffect } from 'preact/hooks';
import { pressNext } from './next-action.ts';
import type { Playback } from './use-playback.ts';

/**
 * Handles keyboard shortcuts. Listens in the capture phase, so that arrow keys stop at questions and reach the end
 * screen even when the timeline has the focus.
 */
export function useKeys(playback: Playback): void {
  const { index, screen, screens, asked, go, answer } = playback;
  useLayoutEffect(() => {
    const targets: Record<string, number> = {
      ArrowLeft: index - 1,
      Home: 0,
      End: screens.length - 1,
    };
    const onKeyDown = (event: KeyboardEvent) => {
      if (event.altKey || event.ctrlKey || event.metaKey || targetHandlesKey(event)) return;
      const target = event.shiftKey ? undefined : targets[event.key];
      if (target !== undefined) go(target);
      else if (event.key === 'ArrowRight' && !event.shiftKey) {
        // A key that is held down stops at a question and at the end of a branch.
        const isStoppingPoint = Boolean(asked) || screen.kind === 'end';
        if (!event.repeat || !isStoppingPoint) pressNext(playback);
      } else if (asked && /^[1-9]$/.test(event.key)) answer(Number(event.key) - 1);
      else return;
      event.preventDefault();
      event.stopPropagation();
    };
    addEventListener('keydown', onKeyDown, { capture: true });
    return () => removeEventListener('keydown', onKeyDown, { capture: true });
  });
}

function targetHandlesKey(event: KeyboardEvent): boolean {
  // `event.target` would not reveal an editor inside a shadow root.
  const [target] = event.composedPath();
  if (!(target instanceof HTMLElement)) return false;
  if (target.closest('dialog')) return true;
  if (target.matches('[data-scrolls]')) return target.scrollWidth > target.clientWidth;
  return target.isContentEditable || target.matches('textarea, select, input:not(.controls *)');
}
