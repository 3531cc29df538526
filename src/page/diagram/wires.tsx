import { useLayoutEffect, useRef, useState } from 'preact/hooks';
import { findReplication } from '../../output/picture/nodes.js';
import type { Moment } from '../../output/picture/picture.js';
import { Arrows, ReplicationArrow } from './arrows.js';
import { areNeighbors } from './columns.js';
import { arrowOffset, type Box, computeLoop, computeRoute, type Point, passesAboveColumns } from './route.js';
import type { View } from './view.js';

/** The height at which a route passes above the columns between its ends. */
const laneY = arrowOffset + 4;
const arrowYInSlot = 24;

/** An overlay that connects the cards: a thin line for each pair that communicates, and arrows for the messages. */
export function Wires({ view, hiddenIds }: { view: View; hiddenIds: readonly string[] }) {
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
    const lane = areNeighbors(columns, actor, message.to) ? null : laneY;
    return [{ message, route: computeRoute(client, server, gap, lane) }];
  };
  const activeWires = [...new Set([...scene.inFlight.values(), ...(moment ? [moment] : [])])].flatMap(wireOf);
  const replication = findReplication(picture, moment);
  const primary = boxes.get(replication?.from ?? null);
  const replica = boxes.get(replication?.to ?? null);
  const replicationRoute = primary && replica && computeReplicationRoute(primary, replica, gap);
  const busyGaps = [...activeWires, ...(replicationRoute ? [{ route: replicationRoute }] : [])].flatMap(gapCenters);
  // A thin line in a gap with arrows could run through their labels.
  const idleWires = picture.moments
    .filter(({ actor, message }) => !hiddenIds.some((id) => id === actor || id === message?.to))
    .flatMap(wireOf)
    .filter((wire) => gapCenters(wire).every((x) => busyGaps.every((other) => Math.abs(other - x) > gap)));
  return (
    <div class="place-wires" ref={ref}>
      <svg aria-hidden="true">
        {[...new Set(idleWires.map(({ route }) => route.join(' ')))].map((points) => (
          <polyline key={points} class="place-idle" points={points} />
        ))}
      </svg>
      {replicationRoute && <ReplicationArrow key={scene.at} view={view} route={replicationRoute} />}
      {activeWires.map((wire) => (
        <Arrows key={`${wire.message.id} ${scene.at}`} view={view} gap={gap} {...wire} />
      ))}
    </div>
  );
}

function computeReplicationRoute(primary: Box, replica: Box, gap: number): Point[] {
  const isSameColumn = primary.left === replica.left;
  return isSameColumn ? computeLoop(primary, replica, gap) : computeRoute(primary, replica, gap, laneY);
}

/** The x coordinates of the gaps between columns that a wire runs through. */
function gapCenters({ route }: { route: Point[] }): number[] {
  const xs = route.map(([x]) => x);
  const [startX = 0] = xs;
  const endX = xs.at(-1) ?? 0;
  // The third and fourth points are the ends of the segment above the columns.
  return passesAboveColumns(route) ? xs.slice(2, 4) : [(startX + endX) / 2];
}

function measureBox(card: HTMLElement): Box {
  const { offsetLeft: left, offsetTop: top, offsetWidth, offsetHeight } = card;
  const slot = card.querySelector<HTMLElement>('.place-slot') ?? card;
  return { left, top, right: left + offsetWidth, bottom: top + offsetHeight, arrowY: slot.offsetTop + arrowYInSlot };
}
