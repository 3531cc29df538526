import { useLayoutEffect, useRef, useState } from 'preact/hooks';
import { findReplication } from '../../output/picture/nodes.js';
import type { Moment } from '../../output/picture/picture.js';
import { Arrows, ReplicationArrow } from './arrows.js';
import { areNeighbors } from './columns.js';
import { type Box, computeLoop, computeRoute, type Point, spread } from './route.js';
import type { View } from './view.js';

/** An overlay that connects the cards: a thin line for each pair that communicates, and arrows for the messages. */
export function Wires({ view, later }: { view: View; later: readonly string[] }) {
  const { picture, columns, scene, moment, lang } = view;
  const ref = useRef<HTMLDivElement>(null);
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
  const [first, second] = columns.map(([member]) => boxes.get(member?.id ?? null));
  const gap = (second?.left ?? 0) - (first?.right ?? 0);
  const wireOf = ({ actor, message }: Moment) => {
    const client = boxes.get(actor);
    const server = boxes.get(message?.to ?? null);
    if (!message || !client || !server) return [];
    return [
      {
        message,
        route: computeRoute(client, server, gap, areNeighbors(columns, actor, message.to) ? null : spread + 4),
      },
    ];
  };
  const active = [...new Set([...scene.inFlight.values(), ...(moment ? [moment] : [])])].flatMap(wireOf);
  const gapsOf = ({ route }: { route: Point[] }) =>
    route.length > 4 ? route.slice(2, 4).map(([x]) => x) : [((route[0]?.[0] ?? 0) + (route.at(-1)?.[0] ?? 0)) / 2];
  const replication = findReplication(picture, moment);
  const primary = boxes.get(replication?.from ?? null);
  const replica = boxes.get(replication?.to ?? null);
  const copy =
    primary &&
    replica &&
    (primary.left === replica.left
      ? computeLoop(primary, replica, gap)
      : computeRoute(primary, replica, gap, spread + 4));
  const busy = [...active, ...(copy ? [{ route: copy }] : [])].flatMap(gapsOf);
  // A thin line in a gap with arrows could run through their labels.
  const idle = picture.moments
    .filter(({ actor, message }) => !later.some((id) => id === actor || id === message?.to))
    .flatMap(wireOf)
    .filter((wire) => gapsOf(wire).every((x) => busy.every((other) => Math.abs(other - x) > gap)));
  return (
    <div class="place-wires" ref={ref}>
      <svg aria-hidden="true">
        {[...new Set(idle.map(({ route }) => route.join(' ')))].map((points) => (
          <polyline key={points} class="place-idle" points={points} />
        ))}
      </svg>
      {copy && <ReplicationArrow key={scene.at} view={view} route={copy} />}
      {active.map((wire) => (
        <Arrows key={`${wire.message.id} ${scene.at}`} view={view} gap={gap} {...wire} />
      ))}
    </div>
  );
}

function measureBox(card: HTMLElement): Box {
  const { offsetLeft: left, offsetTop: top, offsetWidth, offsetHeight } = card;
  const slot = card.querySelector<HTMLElement>('.place-slot') ?? card;
  return { left, top, right: left + offsetWidth, bottom: top + offsetHeight, port: slot.offsetTop + 24 };
}
