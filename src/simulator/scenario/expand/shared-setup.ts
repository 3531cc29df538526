import { isMap, isScalar, isSeq, type Node, Pair } from 'yaml';
import type { FileLine } from '../../../common/model/file-line.js';
import { type NodePair, pairsOf, type Reader, spanOf } from '../../../common/yaml/reader.js';
import { DATA_INVARIANTS } from '../../invariants/data/spec.js';
import { childOf, newList, newMap, newScalar, textOf } from './nodes.js';

export interface SharedSetup {
  /** The scenario's YAML with the included entries merged in. */
  readonly root: Node;
  /** Where each included entry is written, by a key such as `databases: shop`. */
  readonly places: ReadonlyMap<string, FileLine>;
}

const entryKinds = {
  databases: 'database',
  topics: 'topic',
  events: 'event',
  groups: 'group',
  processes: 'process',
  actors: 'process-or-actor',
  invariants: 'invariant',
} as const;

interface SetupEntry {
  readonly name: string;
  readonly node: Node;
  /** The key-value pair; absent for a list item. */
  readonly pair?: NodePair;
}

/**
 * Merges in the setup from included files, except entries that the scenario overrides. Returns undefined if nothing is
 * added.
 */
export function mergeSetup(root: Node, included: readonly Node[], reader: Reader): SharedSetup | undefined {
  const places = new Map<string, FileLine>();
  let pairs = pairsOf(root);
  for (const [key, what] of Object.entries(entryKinds)) {
    const own = childOf(root, key);
    const isList = key === 'invariants';
    const isEmpty = !own || (isScalar(own) && own.value === null);
    // The grammar reports a section of the wrong type.
    if (!isEmpty && !(isList ? isSeq(own) : isMap(own))) continue;
    const sections = key === 'actors' || key === 'processes' ? ['actors', 'processes'] : [key];
    const ownNames = new Set(sections.flatMap((section) => listSetupEntries(root, section)).map(({ name }) => name));
    const shared = new Map<string, SetupEntry>();
    for (const entry of included.flatMap((file) => listSetupEntries(file, key))) {
      const { name, node } = entry;
      const place = reader.includedLineAt(spanOf(node).start);
      if (!place || ownNames.has(name)) continue;
      // A built-in invariant means the same in every file.
      if (shared.has(name) && !(isList && isScalar(node)))
        reader.report('duplicate-name', spanOf(node), { what, name });
      shared.set(name, entry);
      places.set(`${key}: ${name}`, place);
    }
    if (shared.size === 0) continue;
    const all = [...shared.values(), ...listSetupEntries(root, key)];
    const nodes = all.map(({ node }) => node);
    const entries = all.flatMap(({ pair }) => pair ?? []);
    const merged = isList ? newList(nodes, own ?? root) : newMap(entries, own ?? root);
    pairs = [...pairs.filter((pair) => !own || pair.value !== own), new Pair(newScalar(key, root), merged)];
  }
  return places.size > 0 ? { root: newMap(pairs, root), places } : undefined;
}

function listSetupEntries(file: Node, key: string): SetupEntry[] {
  const section = childOf(file, key);
  if (isSeq(section)) return (section.items as Node[]).map((node) => ({ name: invariantNameOf(node), node }));
  return (section ? pairsOf(section) : []).map((pair) => ({ name: textOf(pair.key), node: pair.key, pair }));
}

export function invariantNameOf(item: Node): string {
  if (isScalar(item)) return textOf(item);
  const kind = DATA_INVARIANTS.find((kind) => childOf(item, kind));
  return textOf(childOf((kind && childOf(item, kind)) ?? item, 'name')) || (kind ?? '');
}
