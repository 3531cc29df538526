import type { Message } from '../../output/picture/picture.js';
import { type DeliveryState, messageLegs, replyLabel, requestLabel } from './legs.js';
import { arrowOffset, firstHalf, type Point, parallelRoute, passesAboveColumns } from './route.js';
import type { View } from './view.js';
import './arrows.css';

/**
 * Draws one message's request and reply arrows. `route` runs from the client to the server; `gap` is the width between
 * the columns.
 */
export function Arrows({ view, message, route, gap }: { view: View; message: Message; route: Point[]; gap: number }) {
  const { words, moment, picture, scene } = view;
  const { request, reply } = messageLegs(message);
  const isCurrent = moment?.message === message;
  const earlierMessage = picture.moments
    .slice(0, scene.at - 1)
    .findLast((other) => other.message?.id === message.id)?.message;
  const previousLegs = earlierMessage && messageLegs(earlierMessage);
  const [start, next, turn] = route;
  const [startX, startY] = start ?? [0, 0];
  const [nextX] = next ?? [0, 0];
  const [middleX, middleY] = firstHalf(route).at(-1) ?? [0, 0];
  const [, turnY] = turn ?? [startX, startY];
  const labelStyleAt = (top: number) => ({
    left: `${nextX > startX ? startX : startX - gap}px`,
    top: `${top}px`,
    width: `${gap}px`,
  });
  return (
    <div class="place-arrows" data-current={isCurrent} data-request={request} data-reply={reply}>
      <svg aria-hidden="true">
        <Arrow
          kind="request"
          leg={request}
          previousLeg={previousLegs?.request}
          route={parallelRoute(route, -arrowOffset)}
        />
        {!message.oneWay && (
          <Arrow
            kind="reply"
            isHeld={message.server === 'blocked'}
            leg={reply}
            previousLeg={previousLegs?.reply}
            route={parallelRoute(route, arrowOffset).reverse()}
          />
        )}
      </svg>
      {isCurrent && !passesAboveColumns(route) && (
        <span class="place-over" data-leg={request} style={labelStyleAt(Math.min(startY, turnY) - arrowOffset)}>
          {requestLabel(message, words)}
        </span>
      )}
      {isCurrent && (
        <span
          class="place-under"
          data-leg={message.client === 'error' ? 'lost' : reply}
          style={labelStyleAt(Math.max(startY, turnY) + arrowOffset)}
        >
          {replyLabel(message, words)}
        </span>
      )}
      {isCurrent && message.differs && (
        <svg
          viewBox="0 0 24 24"
          class="place-unequal"
          role="img"
          aria-label={words.differs}
          style={{ left: `${middleX}px`, top: `${middleY}px` }}
        >
          <path d="M2 8h20M2 16h20M16 2L8 22" />
        </svg>
      )}
    </div>
  );
}

/** Draws a commit being replicated from a primary to its replica. */
export function ReplicationArrow({ view, route }: { view: View; route: Point[] }) {
  const [x, y] = firstHalf(route).at(-1) ?? [0, 0];
  return (
    <div class="place-arrows place-replication" data-current="true">
      <svg aria-hidden="true">
        <Arrow kind="request" leg="arrived" previousLeg={undefined} route={route} />
      </svg>
      <span class="place-over" style={{ left: `${x}px`, top: `${y}px` }}>
        {view.words.replication}
      </span>
    </div>
  );
}

const heldReplyPixels = 8;
const tipPaths = { arrived: 'M-2 0l-9-5v10z', lost: 'M-6-6l12 12m0-12l-12 12', hanging: 'M0-6v12m6 0v-12' };

interface ArrowProps {
  readonly kind: 'request' | 'reply';
  readonly leg: DeliveryState;
  /** This arrow's delivery state in the message's previous moment. */
  readonly previousLeg: DeliveryState | undefined;
  readonly route: Point[];
  /** Set for the reply to a blocked statement, which the server has not sent yet. */
  readonly isHeld?: boolean;
}

function Arrow({ kind, leg, previousLeg, route, isHeld }: ArrowProps) {
  const maxLength = isHeld ? heldReplyPixels : Infinity;
  const drawnRoute = leg === 'arrived' ? route : firstHalf(route, maxLength);
  const lastSegment = drawnRoute.slice(-2);
  const [fromX, fromY] = lastSegment[0] ?? [0, 0];
  const [x, y] = lastSegment[1] ?? [0, 0];
  const angle = (Math.atan2(y - fromY, x - fromX) * 180) / Math.PI;
  return (
    <g data-arrow={kind} data-leg={leg} data-moves={leg !== previousLeg} data-was={previousLeg}>
      {leg !== 'arrived' && <polyline class="place-ahead" points={route.join(' ')} />}
      {leg !== 'none' && <polyline class="place-shaft" points={drawnRoute.join(' ')} pathLength={1} />}
      {leg !== 'none' && (
        <path class="place-tip" d={tipPaths[leg]} transform={`translate(${x} ${y}) rotate(${angle})`} />
      )}
    </g>
  );
}
