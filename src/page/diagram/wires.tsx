import { useLayoutEffect, useRef, useState } from 'preact/hooks';
import { findReplication } from '../../output/picture/nodes.js';
import { messageLegs } from './legs.js';
import { type Box, computeRoute } from './route.js';
import type { View } from './view.js';

/** An overlay with an arrow for each hop of the data flow. The current request's hop is highlighted. */
export function Wires({ view, hiddenIds }: { view: View; hiddenIds: readonly string[] }) {
  const { picture, flow, moment, lang } = view;
  const ref = useRef<SVGSVGElement>(null);
  const [boxes, setBoxes] = useState(new Map<string | null, Box>());
  useLayoutEffect(() => {
    const stage = ref.current?.parentElement;
    if (!stage) return;
    const cards = Array.from(stage.querySelectorAll<HTMLElement>('[data-member]'));
    const measure = () => setBoxes(new Map(cards.map((card) => [card.getAttribute('data-member'), measureBox(card)])));
    const observer = new ResizeObserver(measure);
    for (const element of [stage, ...cards]) observer.observe(element);
    measure();
    return () => observer.disconnect();
  }, [picture, lang]);
  const activeIds = [moment?.actor, moment?.message?.to ?? findReplication(picture, moment)?.from];
  const leg = moment?.message ? messageLegs(moment.message).request : 'arrived';
  return (
    <svg class="place-wires" ref={ref} aria-hidden="true">
      {flow.links.map(({ from, to }) => {
        const start = boxes.get(from);
        const end = boxes.get(to);
        if (!start || !end || hiddenIds.includes(from) || hiddenIds.includes(to)) return null;
        const route = computeRoute(start, end, [...boxes.values()]);
        const isCurrent = activeIds.includes(from) && activeIds.includes(to);
        // A program may both read and write Kafka, so the current arrow follows the record.
        if (isCurrent && moment?.message?.operation === (moment?.actor === from ? 'fetch' : 'produce')) route.reverse();
        const [previous, tip] = route.slice(-2);
        if (!previous || !tip) return null;
        const angle = (Math.atan2(tip[1] - previous[1], tip[0] - previous[0]) * 180) / Math.PI;
        return (
          <g data-link={`${from} ${to}`} data-leg={isCurrent ? leg : 'none'}>
            <polyline points={route.join(' ')} />
            <path d="M-6-5l6 5-6 5" transform={`translate(${tip}) rotate(${angle})`} />
          </g>
        );
      })}
    </svg>
  );
}

function measureBox({ offsetLeft: left, offsetTop: top, offsetWidth, offsetHeight }: HTMLElement): Box {
  return { left, top, right: left + offsetWidth, bottom: top + offsetHeight };
}
