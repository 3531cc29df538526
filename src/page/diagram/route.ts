// The geometry of the arrows. Routes run only in the gaps between columns and above them, so they cross no text.

export type Point = readonly [x: number, y: number];

export interface Box {
  readonly left: number;
  readonly right: number;
  readonly top: number;
  readonly bottom: number;
  /** The height at which arrows leave the card. */
  readonly arrowY: number;
}

/** The distance from the center route to the request and reply arrows. */
export const arrowOffset = 19;
const margin = arrowOffset + 12;

/** The route from a client to a server. With `lane`, it passes above the columns between them at that height. */
export function computeRoute(client: Box, server: Box, gap: number, laneY: number | null): Point[] {
  const goesRight = client.left < server.left;
  const start = goesRight ? client.right : client.left;
  const end = goesRight ? server.left : server.right;
  const toGapCenter = goesRight ? gap / 2 : -gap / 2;
  const pointsAt = (y: number, ...xs: number[]) => xs.map((x): Point => [x, y]);
  const firstSegment = pointsAt(client.arrowY, start, start + toGapCenter);
  if (laneY !== null)
    return [
      ...firstSegment,
      ...pointsAt(laneY, start + toGapCenter, end - toGapCenter),
      ...pointsAt(server.arrowY, end - toGapCenter, end),
    ];
  if (client.arrowY >= server.top + margin && client.arrowY <= server.bottom - margin)
    return pointsAt(client.arrowY, start, end);
  const height = client.arrowY < server.arrowY ? server.arrowY : Math.max(server.arrowY, server.bottom - 2 * margin);
  return [...firstSegment, ...pointsAt(height, start + toGapCenter, end)];
}

/** A route between neighboring columns has at most four points. */
export function passesAboveColumns(route: readonly Point[]): boolean {
  return route.length > 4;
}

/** The route between two cards of one column, through the gap that faces the other columns. */
export function computeLoop(from: Box, to: Box, gap: number): Point[] {
  const isFirstColumn = from.left < gap;
  const edge = isFirstColumn ? from.right : from.left;
  const toGapCenter = isFirstColumn ? gap / 2 : -gap / 2;
  return [
    [edge, from.arrowY],
    [edge + toGapCenter, from.arrowY],
    [edge + toGapCenter, to.arrowY],
    [edge, to.arrowY],
  ];
}

/** Returns a route parallel to a right-angled route, starting `distance` below it. */
export function parallelRoute(route: readonly Point[], distance: number): Point[] {
  const [startX = 0, nextX = 0] = route.map(([x]) => x);
  const shift = distance * Math.sign(nextX - startX);
  return route.map((point, index) => {
    const [x, y] = point;
    const [beforeX, beforeY] = route[index - 1] ?? point;
    const [afterX, afterY] = route[index + 1] ?? point;
    return [x - shift * Math.sign(afterY - beforeY), y + shift * Math.sign(afterX - beforeX)];
  });
}

function distanceBetween([fromX, fromY]: Point, [toX, toY]: Point): number {
  return Math.hypot(toX - fromX, toY - fromY);
}

/** Returns the first half of a route, up to a length of `limit`. */
export function firstHalf(route: readonly Point[], limit = Infinity): Point[] {
  const segments = route.map((to, index) => {
    const from = route[index - 1] ?? to;
    return { from, to, length: distanceBetween(from, to) };
  });
  let remainingLength = Math.min(limit, segments.reduce((sum, { length }) => sum + length, 0) / 2);
  for (const [index, { from, to, length }] of segments.entries()) {
    if (length > remainingLength) {
      const [fromX, fromY] = from;
      const [toX, toY] = to;
      const interpolate = (start: number, end: number) => start + ((end - start) * remainingLength) / length;
      return [...route.slice(0, index), [interpolate(fromX, toX), interpolate(fromY, toY)]];
    }
    remainingLength -= length;
  }
  return [...route];
}
