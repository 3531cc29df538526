import { useLayoutEffect, useRef, useState } from 'preact/hooks';
import { findReplication } from '../../output/picture/nodes.js';
import { messageLegs } from './legs.js';
import { type Box, computeRoute } from './route.js';
import type { View } from './view.js';

/** An overlay with an arrow for each hop of the data flow. The current request's hop is highlighted. */
export function Wires({ view, hiddenIds }: { view: View; hiddenIds: readonly string[] }) {
  const { picture, flow, moment, lang } = view;
  const ref = useRef<SVGSVGElement>(null);
  const [boxes, setBoxes] = useState(new Map<string, Box>());
  useLayoutEffect(() => {
    const stage = ref.current?.parentElement;
    if (!stage) return;
    const cards = Array.from(stage.querySelectorAll<HTMLElement>('[data-member]'));
    const measure = () => setBoxes(new Map(cards.flatMap(measureCard)));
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
        const start = findEndpoint(boxes, from, to);
        const end = findEndpoint(boxes, to, from);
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

const panelKey = (id: string) => `${id} panel`;

/** A program has two boxes: its title, and the code panel below it. */
function measureCard(card: HTMLElement): [string, Box][] {
  const id = card.dataset.member ?? '';
  const panel = card.closest('.program')?.querySelector<HTMLElement>('.program-body');
  const own: [string, Box] = [id, measureBox(card)];
  return panel ? [own, [panelKey(id), measureBox(panel)]] : [own];
}

/** An arrow to a card below a program's title leaves from its panel, so that it does not cross the code. */
function findEndpoint(boxes: ReadonlyMap<string, Box>, id: string, otherId: string): Box | undefined {
  const box = boxes.get(id);
  const isOtherBelow = box && (boxes.get(otherId)?.top ?? 0) >= box.bottom;
  return (isOtherBelow && boxes.get(panelKey(id))) || box;
}

function measureBox({ offsetLeft: left, offsetTop: top, offsetWidth, offsetHeight }: HTMLElement): Box {
  return { left, top, right: left + offsetWidth, bottom: top + offsetHeight };
}
