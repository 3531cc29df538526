type Point = readonly [x: number, y: number];
export type Box = Readonly<Record<'left' | 'right' | 'top' | 'bottom', number>>;

const clearance = 3;
const halfGap = 12;
const inset = 18;

/** Finds the simplest route between two cards that crosses none of `cards`. It is empty if there is none. */
export function computeRoute(from: Box, to: Box, cards: readonly Box[]): Point[] {
  if (from.top > to.top) return computeRoute(to, from, cards).reverse();
  const isRightward = from.left < to.left;
  const sideX = isRightward ? from.right + clearance : from.left - clearance;
  const nearX = isRightward ? to.left + inset : to.right - inset;
  const laneY = to.top - halfGap;
  const endY = to.top - clearance;
  const startY = from.bottom + clearance;
  const left = Math.max(from.left, to.left);
  const right = Math.min(from.right, to.right);
  const routes: Point[][] = [];
  if (from.bottom > to.top) {
    routes.push([
      [sideX, to.top + inset],
      [isRightward ? to.left - clearance : to.right + clearance, to.top + inset],
    ]);
    if (from.top < laneY)
      routes.push([
        [sideX, laneY],
        [nearX, laneY],
        [nearX, endY],
      ]);
  } else {
    if (right - left > inset)
      routes.push([
        [(left + right) / 2, startY],
        [(left + right) / 2, endY],
      ]);
    const startX = isRightward ? from.right - inset : from.left + inset;
    routes.push([
      [startX, startY],
      [startX, laneY],
      [nearX, laneY],
      [nearX, endY],
    ]);
    // If something stands below the upper card, the arrow passes it in the gap between two columns.
    const gapX = isRightward ? from.right + halfGap + clearance : from.left - halfGap - clearance;
    routes.push([
      [sideX, from.bottom - inset],
      [gapX, from.bottom - inset],
      [gapX, laneY],
      [nearX, laneY],
      [nearX, endY],
    ]);
  }
  return routes.find((route) => !cards.some((card) => crosses(route, card))) ?? [];
}

function crosses(route: readonly Point[], { left, right, top, bottom }: Box): boolean {
  return route.some(([x, y], index) => {
    const [nextX, nextY] = route[index + 1] ?? [x, y];
    return (
      Math.max(x, nextX) > left && Math.min(x, nextX) < right && Math.max(y, nextY) > top && Math.min(y, nextY) < bottom
    );
  });
}
