import type { Flow } from './layout.ts';
import { describeHop } from './legs.ts';
import { nameOf, type View } from './view.ts';

/** The data flow as "shop → Kafka → billing", for a stage whose cards scroll and leave no room for arrows. */
export function FlowLine({ view, hiddenIds }: { view: View; hiddenIds: readonly string[] }) {
  const links = chainLinks(view.flow.links);
  return (
    <p class="place-flow">
      {links.map(({ from, to }, index) => {
        const { leg, isReversed } = describeHop(view, from, to);
        const startsChain = links[index - 1]?.to !== from;
        return (
          <span data-starts={startsChain} data-later={hiddenIds.includes(from) || hiddenIds.includes(to)}>
            {startsChain && nameOf(view, from)}
            <b data-link={`${from} ${to}`} data-leg={leg}>
              {isReversed ? '←' : '→'}
            </b>
            {nameOf(view, to)}
          </span>
        );
      })}
    </p>
  );
}

/** Orders the links so that each continues the previous one, where possible. */
function chainLinks(links: Flow['links'], lastId?: string): Flow['links'] {
  const next =
    links.find(({ from }) => from === lastId) ??
    links.find(({ from }) => links.every(({ to }) => to !== from)) ??
    links[0];
  if (!next) return [];
  const rest = links.filter((link) => link !== next);
  return [next, ...chainLinks(rest, next.to)];
}
