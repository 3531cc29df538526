import { isMap, isScalar, isSeq, type Node, Pair } from 'yaml';
import type { FileLine } from '../../../common/model/file-line.ts';
import { type NodePair, pairsOf, type Reader, spanOf } from '../../../common/yaml/reader.ts';
import { DATA_INVARIANTS } from '../../invariants/data/spec.ts';
import { childOf, newList, newMap, newScalar, textOf } from './nodes.ts';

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
  for (const [key, entryKind] of Object.entries(entryKinds)) {
    const ownSection = childOf(root, key);
    const isList = key === 'invariants';
    const isEmpty = !ownSection || (isScalar(ownSection) && ownSection.value === null);
    // The grammar reports a section of the wrong type.
    const hasExpectedType = isList ? isSeq(ownSection) : isMap(ownSection);
    if (!isEmpty && !hasExpectedType) continue;
    const sections = key === 'actors' || key === 'processes' ? ['actors', 'processes'] : [key];
    const ownNames = new Set(sections.flatMap((section) => listSetupEntries(root, section)).map(({ name }) => name));
    const sharedEntries = new Map<string, SetupEntry>();
    for (const entry of included.flatMap((file) => listSetupEntries(file, key))) {
      const { name, node } = entry;
      const place = reader.includedLineAt(spanOf(node).start);
      if (!place || ownNames.has(name)) continue;
      // A built-in invariant means the same in every file.
      const isBuiltInInvariant = isList && isScalar(node);
      if (sharedEntries.has(name) && !isBuiltInInvariant)
        reader.report('duplicate-name', spanOf(node), { what: entryKind, name });
      sharedEntries.set(name, entry);
      places.set(`${key}: ${name}`, place);
    }
    if (sharedEntries.size === 0) continue;
    const allEntries = [...sharedEntries.values(), ...listSetupEntries(root, key)];
    const nodes = allEntries.map(({ node }) => node);
    const entries = allEntries.flatMap(({ pair }) => pair ?? []);
    const merged = isList ? newList(nodes, ownSection ?? root) : newMap(entries, ownSection ?? root);
    const otherSections = pairs.filter((pair) => !ownSection || pair.value !== ownSection);
    pairs = [...otherSections, new Pair(newScalar(key, root), merged)];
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
  if (!kind) return textOf(childOf(item, 'name'));
  const settings = childOf(item, kind) ?? item;
  return textOf(childOf(settings, 'name')) || kind;
}
