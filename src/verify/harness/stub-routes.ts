import type { Call } from '../model/state.js';
import type { Route } from '../service-file/service.js';

/** Finds the first route that matches a call. The query string is ignored, and HEAD matches GET routes. */
export function routeFor(routes: readonly Route[], { method, path }: Pick<Call, 'method' | 'path'>): Route | undefined {
  const [barePath = ''] = path.split('?');
  const matchesMethod = (wanted: string | null) =>
    wanted === null || wanted === method || (wanted === 'GET' && method === 'HEAD');
  return routes.find(
    (route) =>
      matchesMethod(route.method) &&
      (matchesPattern(route.path, barePath) || matchesPattern(route.path, decodePath(barePath))),
  );
}

function decodePath(path: string): string {
  try {
    return decodeURI(path);
  } catch {
    return path;
  }
}

/**
 * Matches a glob by tracking the reachable positions in the path. A regular expression with many wildcards could
 * backtrack catastrophically.
 */
function matchesPattern(pattern: string, path: string): boolean {
  let reached = Array.from({ length: path.length + 1 }, (_, at) => at === 0);
  for (const token of pattern.match(/\*\*|./gs) ?? []) {
    const nextReached: boolean[] = [];
    for (const [at, wasReached] of reached.entries()) {
      const isWildcard = token.startsWith('*');
      const extendsMatch = isWildcard && nextReached[at - 1] === true && (token === '**' || path[at - 1] !== '/');
      nextReached.push(isWildcard ? wasReached || extendsMatch : reached[at - 1] === true && path[at - 1] === token);
    }
    reached = nextReached;
  }
  return reached.at(-1) === true;
}
