// The geometry of the arrows. Routes run only in the gaps between columns and above them, so they cross no text.

export type Point = readonly [x: number, y: number];

export interface Box {
  readonly left: number;
  readonly right: number;
  readonly top: number;
  readonly bottom: number;
  /** The height at which arrows leave the card. */
  readonly port: number;
}

/** The distance from the center route to the request and reply arrows. */
export const spread = 19;
const margin = spread + 12;

/** The route from a client to a server. With `lane`, it passes above the columns between them at that height. */
export function computeRoute(client: Box, server: Box, gap: number, lane: number | null): Point[] {
  const [start, end, turn] =
    client.left < server.left ? [client.right, server.left, gap / 2] : [client.left, server.right, -gap / 2];
  const at = (y: number, ...xs: number[]) => xs.map((x): Point => [x, y]);
  const leave = at(client.port, start, start + turn);
  if (lane !== null) return [...leave, ...at(lane, start + turn, end - turn), ...at(server.port, end - turn, end)];
  if (client.port >= server.top + margin && client.port <= server.bottom - margin) return at(client.port, start, end);
  const height = client.port < server.port ? server.port : Math.max(server.port, server.bottom - 2 * margin);
  return [...leave, ...at(height, start + turn, end)];
}

/** The route between two cards of one column, through the gap that faces the other columns. */
export function computeLoop(from: Box, to: Box, gap: number): Point[] {
  const [edge, turn] = from.left < gap ? [from.right, gap / 2] : [from.left, -gap / 2];
  return [
    [edge, from.port],
    [edge + turn, from.port],
    [edge + turn, to.port],
    [edge, to.port],
  ];
}

/** Returns a route parallel to a right-angled route, starting `distance` below it. */
export function parallelRoute(route: readonly Point[], distance: number): Point[] {
  const shift = distance * Math.sign((route[1]?.[0] ?? 0) - (route[0]?.[0] ?? 0));
  return route.map((point, index) => {
    const before = route[index - 1] ?? point;
    const after = route[index + 1] ?? point;
    return [point[0] - shift * Math.sign(after[1] - before[1]), point[1] + shift * Math.sign(after[0] - before[0])];
  });
}

/** Returns the first half of a route, up to a length of `limit`. */
export function firstHalf(route: readonly Point[], limit = Infinity): Point[] {
  const segments = route.map((to, index) => {
    const from = route[index - 1] ?? to;
    return { from, to, length: Math.hypot(to[0] - from[0], to[1] - from[1]) };
  });
  let rest = Math.min(limit, segments.reduce((sum, { length }) => sum + length, 0) / 2);
  for (const [index, { from, to, length }] of segments.entries()) {
    if (length > rest) {
      const coordinateOn = (axis: 0 | 1) => from[axis] + ((to[axis] - from[axis]) * rest) / length;
      return [...route.slice(0, index), [coordinateOn(0), coordinateOn(1)]];
    }
    rest -= length;
  }
  return [...route];
}
