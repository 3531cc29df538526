import { isMap, isScalar, isSeq } from 'yaml';
import { platform } from '#platform';
import { normalizeSource } from '../../common/yaml/normalize-source.ts';
import { parseYaml } from '../../common/yaml/syntax.ts';
import type { Scenario } from './scenario.ts';

const hashChars = 12;

/** The paths of what is only shown, in a scenario and in each branch. The same keys elsewhere may be data. */
const shownPaths = [
  'title',
  'intro',
  'teaches',
  'steps.*.say',
  'steps.*.ask',
  'actors.*.listing',
  'challenge.goal',
  'challenge.hints',
]
  .flatMap((path) => [path, `branches.*.${path}`])
  .map((path) => path.split('.'));

/**
 * Identifies a scenario in a replay token. It leaves out comments, narration and listings, unless the scenario reads
 * other files.
 */
export function computeReplayHash(source: string, { hash }: Scenario): string {
  const text = normalizeSource(source);
  const isSingleFile = platform.sha256(text) === hash;
  const root = isSingleFile && parseYaml(text).document?.contents;
  return (root ? platform.sha256(JSON.stringify(omitPaths(root, shownPaths))) : hash).slice(0, hashChars);
}

/** Keeps the order of keys and the spelling of numbers, which can both affect a run. */
function omitPaths(node: unknown, paths: readonly (readonly string[])[]): unknown {
  const pathsBelow = (key: string) =>
    paths.filter(([first]) => first === key || first === '*').map((path) => path.slice(1));
  if (isScalar(node)) return `${typeof node.value} ${node.source}`;
  if (isSeq(node)) return node.items.map((item) => omitPaths(item, pathsBelow('*')));
  if (!isMap(node)) return null;
  const entries = node.items.flatMap(({ key, value }) => {
    const innerPaths = pathsBelow(String(key));
    return innerPaths.some((path) => path.length === 0) ? [] : [[String(key), omitPaths(value, innerPaths)]];
  });
  return { entries };
}
