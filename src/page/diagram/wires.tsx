import { useLayoutEffect, useRef, useState } from 'preact/hooks';
import { describeHop } from './legs.ts';
import { type Box, computeRoute } from './route.ts';
import type { View } from './view.ts';

/** An overlay with an arrow for each hop of the data flow. The current request's hop is highlighted. */
export function Wires({ view, hiddenIds }: { view: View; hiddenIds: readonly string[] }) {
  const { picture, flow, lang } = view;
  const ref = useRef<SVGSVGElement>(null);
  const [boxes, setBoxes] = useState(new Map<string, Box>());
  useLayoutEffect(() => {
    const stage = ref.current?.parentElement;
    if (!stage) return;
    // Everything that can hold text is an obstacle, even while it is empty, so that no arrow moves.
    const cards = Array.from(stage.querySelectorAll<HTMLElement>('[data-member], .reader, .place-difference'));
    const measure = () => setBoxes(new Map(cards.flatMap(measureCard)));
    const observer = new ResizeObserver(measure);
    for (const element of [stage, ...cards]) observer.observe(element);
    measure();
    return () => observer.disconnect();
  }, [picture, lang]);
  return (
    <svg class="place-wires" ref={ref} aria-hidden="true">
      {flow.links.map(({ from, to }) => {
        const start = findEndpoint(boxes, from, to);
        const end = findEndpoint(boxes, to, from);
        if (!start || !end || hiddenIds.includes(from) || hiddenIds.includes(to)) return null;
        const route = computeRoute(start, end, [...boxes.values()]);
        const { leg, isReversed } = describeHop(view, from, to);
        if (isReversed) route.reverse();
        const [previous, tip] = route.slice(-2);
        if (!previous || !tip) return null;
        const angle = (Math.atan2(tip[1] - previous[1], tip[0] - previous[0]) * 180) / Math.PI;
        return (
          <g data-link={`${from} ${to}`} data-leg={leg}>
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
function measureCard(card: HTMLElement, index: number): [string, Box][] {
  const id = card.dataset.member ?? `obstacle ${index}`;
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
