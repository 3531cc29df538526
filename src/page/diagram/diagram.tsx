import { useMemo, useRef } from 'preact/hooks';
import { Card } from './card.js';
import { needsLane } from './columns.js';
import { Exchange } from './exchange.js';
import { computeGrid } from './grid.js';
import { IdleDatabases } from './idle.js';
import { useFit } from './use-fit.js';
import type { View } from './view.js';
import { Wires } from './wires.js';
import './card.css';
import './diagram.css';
import './narrow.css';

/** Grid columns count from 1, and the even ones are the gaps between cards. */
const gridColumnOf = (index: number) => 2 * index + 1;

/** Draws the participants and servers at one moment. Cards listed in `hiddenIds` are hidden but still take up space. */
export function Diagram({ view, hiddenIds }: { view: View; hiddenIds: readonly string[] }) {
  const { picture, columns, reservedSpace, lang } = view;
  const { at } = view.scene;
  // Animate only a step forward, not a jump or a step back.
  const lastMove = useRef({ at, isForward: false });
  if (lastMove.current.at !== at) lastMove.current = { at, isForward: at === lastMove.current.at + 1 };
  const ref = useFit([picture, lang]);
  const { tracks, minWidth, maxWidth } = useMemo(() => computeGrid(columns, reservedSpace), [columns, reservedSpace]);
  const hasLane = useMemo(() => needsLane(picture, columns), [picture, columns]);
  return (
    <div
      class="place"
      style={{ '--tracks': tracks, '--least': `${minWidth}px`, '--most': `${maxWidth}px` }}
      ref={ref}
      data-at={at}
      data-differs={view.moment?.message?.differs ?? false}
      data-moving={lastMove.current.isForward}
    >
      <div class="place-body">
        <Exchange view={view} />
        <div class="place-stage" data-lane={hasLane}>
          {columns.map((members, index) => (
            <div
              key={members[0]?.id}
              class="place-column"
              data-kind={members[0]?.kind}
              style={{ '--column': String(gridColumnOf(index)) }}
            >
              {members.map((member) => (
                <Card key={member.id} view={view} member={member} isLater={hiddenIds.includes(member.id)} />
              ))}
            </div>
          ))}
          <Wires view={view} hiddenIds={hiddenIds} />
        </div>
        <IdleDatabases view={view} />
      </div>
    </div>
  );
}
