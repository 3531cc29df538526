import type { RefObject } from 'preact';
import { useEffect } from 'preact/hooks';
import type { View } from './view.ts';

const WRITTEN = 'li[data-new="true"], tbody[data-new="true"] > *, tbody:not([data-session]) > [data-sign]';

/** Moves a copy of the event's label between a program and a server. The stage already shows the final state. */
export function useTravel(stage: RefObject<HTMLElement | null>, { moment, events }: View, isForward: boolean): void {
  useEffect(() => {
    const message = moment?.message;
    if (!isForward || message?.server !== 'done' || message.operation === 'commit') return undefined;
    if (!moment || matchMedia('(prefers-reduced-motion: reduce)').matches) return undefined;
    const label = stage.current?.querySelector('.program[data-active="true"] .place-event');
    const selector = `[data-member="${CSS.escape(message.to)}"] [data-event="${CSS.escape(events.inMoment(moment) ?? '')}"]`;
    const stored = [...(stage.current?.querySelectorAll(selector) ?? [])];
    const written = stored.findLast((element) => element.matches(WRITTEN));
    const read = stored.find((element) => element.matches('[data-read="true"]'));
    const [from, to] = written ? [label, written] : [read, label];
    if (!label || !from || !to) return undefined;
    const copy = document.body.appendChild(label.cloneNode(true) as HTMLElement);
    copy.classList.add('place-traveler');
    copy.setAttribute('aria-hidden', 'true');
    const keyframes = [from, to].map((element) => {
      const { left, top } = element.getBoundingClientRect();
      return { translate: `${left}px ${top}px` };
    });
    copy.animate(keyframes, { duration: 550, easing: 'ease-in-out' }).onfinish = () => copy.remove();
    return () => copy.remove();
  }, [moment]);
}
