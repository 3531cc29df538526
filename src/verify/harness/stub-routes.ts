import type { Call } from '../model/state.ts';
import type { RoutePattern } from '../service-file/service.ts';

/** Finds the first route that matches a call. The query string is ignored, and HEAD matches GET routes. */
export function routeFor<Route extends RoutePattern>(
  routes: readonly Route[],
  { method, path }: Pick<Call, 'method' | 'path'>,
): Route | undefined {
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

/** `**`, or any single character. */
const globToken = /\*\*|./gs;

/**
 * Matches a glob by tracking the reachable positions in the path. A regular expression with many wildcards could
 * backtrack catastrophically.
 */
function matchesPattern(pattern: string, path: string): boolean {
  // For each length, whether the tokens so far match the start of the path with that length.
  let matchesPrefix = Array.from({ length: path.length + 1 }, (_, length) => length === 0);
  for (const token of pattern.match(globToken) ?? []) {
    const nextMatchesPrefix: boolean[] = [];
    for (const [length, wasMatched] of matchesPrefix.entries()) {
      const lastCharacter = path[length - 1];
      if (token.startsWith('*')) {
        const acceptsCharacter = token === '**' || lastCharacter !== '/';
        const extendsMatch = nextMatchesPrefix[length - 1] === true && acceptsCharacter;
        nextMatchesPrefix.push(wasMatched || extendsMatch);
      } else nextMatchesPrefix.push(matchesPrefix[length - 1] === true && lastCharacter === token);
    }
    matchesPrefix = nextMatchesPrefix;
  }
  return matchesPrefix.at(-1) === true;
}
