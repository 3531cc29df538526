import type { Route } from '../service-file/service.js';
import type { Call } from '../state.js';

/** The query plays no part, and HEAD gets the answer of GET. */
export function routeFor(routes: readonly Route[], { method, path }: Pick<Call, 'method' | 'path'>): Route | undefined {
  const [plain = ''] = path.split('?');
  const fitsMethod = (wanted: string | null) =>
    wanted === null || wanted === method || (wanted === 'GET' && method === 'HEAD');
  return routes.find(
    (route) => fitsMethod(route.method) && (fits(route.path, plain) || fits(route.path, decoded(plain))),
  );
}

function decoded(path: string): string {
  try {
    return decodeURI(path);
  } catch {
    return path;
  }
}

/** Keeps the set of positions that the pattern so far can reach, since a regular expression with many stars may take for ever. */
function fits(pattern: string, path: string): boolean {
  let reached = Array.from({ length: path.length + 1 }, (_, at) => at === 0);
  for (const token of pattern.match(/\*\*|./gs) ?? []) {
    const next: boolean[] = [];
    for (const [at, wasReached] of reached.entries()) {
      const isStar = token.startsWith('*');
      const goesOn = isStar && next[at - 1] === true && (token === '**' || path[at - 1] !== '/');
      next.push(isStar ? wasReached || goesOn : reached[at - 1] === true && path[at - 1] === token);
    }
    reached = next;
  }
  return reached.at(-1) === true;
}
