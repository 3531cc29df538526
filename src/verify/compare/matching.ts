import { addTo, isSameMultiset } from '../../common/base/groups.ts';
import { cellIds, type Fact, normalizeFact } from './facts.ts';

interface Node {
  readonly fact: Fact;
  readonly ids: readonly string[];
  /** Two nodes have the same color at index n if their neighborhoods match up to n hops along shared ids. */
  readonly colors: number[];
  /** The number of ids in the fact other than its primary key. Records and calls count one more. */
  readonly referenceCount: number;
  partner: Node | null;
}

interface Graph {
  readonly nodes: readonly Node[];
  readonly byId: ReadonlyMap<string, readonly Node[]>;
}

export interface Matching {
  readonly pairs: readonly (readonly [expected: Fact, found: Fact])[];
  readonly missing: readonly Fact[];
  readonly extra: readonly Fact[];
  /** Maps each id in the expected state to its counterpart in the found state. */
  readonly renames: ReadonlyMap<string, string>;
}

const MAX_ROUNDS = 6;
/**
 * The maximum number of candidates tried per fact. This keeps the running time linear when the states differ widely.
 */
const MAX_TRIES = 64;

/**
 * Pairs as many facts as possible under one consistent mapping of generated ids. It applies color refinement to the
 * graph of shared ids, pairs the least ambiguous facts first, and then follows their ids. A missing row therefore
 * leaves only itself unpaired.
 */
export function matchFacts(expected: readonly Fact[], found: readonly Fact[]): Matching {
  const graphs = [buildGraph(expected), buildGraph(found)] as const;
  const depth = refineColors(graphs);
  const matcher = new Matcher(...graphs, depth);
  for (let level = depth; level >= 0; level--) matcher.pairAt(level);
  const [left, right] = graphs;
  const unpaired = ({ nodes }: Graph) => nodes.filter(({ partner }) => partner === null).map(({ fact }) => fact);
  // If colors cannot distinguish some facts, an unlucky choice of the first pair must not count as a difference.
  const finalColors = ({ nodes }: Graph) => nodes.map(({ colors }) => colors[depth] ?? 0);
  const haveSameColors = isSameMultiset(finalColors(left), finalColors(right));
  return {
    pairs: left.nodes.flatMap(({ fact, partner }) => (partner === null ? [] : [[fact, partner.fact] as const])),
    missing: haveSameColors ? [] : unpaired(left),
    extra: haveSameColors ? [] : unpaired(right),
    renames: matcher.forward,
  };
}

function buildGraph(facts: readonly Fact[]): Graph {
  const nodes = facts
    .toSorted((one, other) => other.copies - one.copies)
    .map(
      (fact): Node => ({
        fact,
        ids: fact.cells.flatMap(cellIds),
        colors: [],
        referenceCount:
          fact.cells.filter(({ leaf }) => !leaf.column?.isKey).flatMap(cellIds).length +
          Number(fact.entry.table === null),
        partner: null,
      }),
    );
  const byId = new Map<string, Node[]>();
  for (const node of nodes) for (const id of new Set(node.ids)) addTo(byId, id, node);
  return { nodes, byId };
}

/** Runs color refinement on the graphs, and returns the index of the last color. */
function refineColors(graphs: readonly Graph[]): number {
  const palette = new Map<string, number>();
  const colorFor = (text: string): number => {
    if (!palette.has(text)) palette.set(text, palette.size);
    return palette.get(text) ?? 0;
  };
  const addColor = (createLabeler: (graph: Graph) => (node: Node) => string): number => {
    palette.clear();
    for (const graph of graphs) {
      const labelNode = createLabeler(graph);
      for (const node of graph.nodes) node.colors.push(colorFor(labelNode(node)));
    }
    return new Set(graphs.flatMap(({ nodes }) => nodes.map(({ colors }) => colors.at(-1)))).size;
  };
  let colorCount = addColor(() => (node) => normalizeFact(node.fact));
  let rounds = 0;
  for (let previousCount = 0; colorCount > previousCount && rounds < MAX_ROUNDS; rounds++) {
    previousCount = colorCount;
    colorCount = addColor(({ nodes }) => {
      const usesById = new Map<string, string[]>();
      for (const { ids, colors } of nodes)
        for (const [index, id] of ids.entries()) addTo(usesById, id, `${colors.at(-1)}.${index}`);
      const colorById = new Map([...usesById].map(([id, idUses]) => [id, colorFor(`id ${idUses.sort()}`)]));
      return ({ ids, colors }) => `${colors.at(-1)} ${ids.map((id) => colorById.get(id))}`;
    });
  }
  // Two events with swapped ids look correct locally, but they merge two connected components into one.
  addColor((graph) => {
    const sizes = componentSizes(graph);
    return (node) => `${node.colors.at(-1)} ${sizes.get(node)}`;
  });
  return rounds + 1;
}

function componentSizes({ nodes, byId }: Graph): Map<Node, number> {
  const sizes = new Map<Node, number>();
  const visitedIds = new Set<string>();
  for (const start of nodes) {
    if (sizes.has(start)) continue;
    const component = new Set([start]);
    for (const { ids } of component) {
      for (const id of ids) {
        if (!visitedIds.has(id)) for (const node of byId.get(id) ?? []) component.add(node);
        visitedIds.add(id);
      }
    }
    for (const node of component) sizes.set(node, component.size);
  }
  return sizes;
}

class Matcher {
  private readonly expected: Graph;
  private readonly found: Graph;
  private readonly depth: number;
  readonly forward = new Map<string, string>();
  private readonly backward = new Map<string, string>();
  /** Mapped ids whose remaining facts are not paired yet. */
  private readonly pendingIds: string[] = [];

  constructor(expected: Graph, found: Graph, depth: number) {
    this.expected = expected;
    this.found = found;
    this.depth = depth;
  }

  pairAt(level: number): void {
    this.pairAmong(this.expected.nodes, this.found.nodes, level, () => {
      for (let id = this.pendingIds.pop(); id !== undefined; id = this.pendingIds.pop()) {
        const left = this.expected.byId.get(id) ?? [];
        const right = this.found.byId.get(this.forward.get(id) ?? '') ?? [];
        // If many similar facts share this id, they are distinguished later by their other ids.
        for (let colorLevel = this.depth; colorLevel >= 0; colorLevel--) this.pairAmong(left, right, colorLevel, null);
      }
    });
  }

  /**
   * Pairs nodes of the same color. Without `followIds`, it pairs only facts that have a single candidate or introduce no
   * new id.
   */
  private pairAmong(
    left: readonly Node[],
    right: readonly Node[],
    level: number,
    followIds: (() => void) | null,
  ): void {
    const groupByColor = (nodes: readonly Node[]) =>
      Map.groupBy(
        nodes.filter(({ partner }) => partner === null),
        ({ colors }) => colors[level],
      );
    const rightByColor = groupByColor(right);
    if (rightByColor.size === 0) return;
    const candidateCount = (nodes: readonly Node[]) =>
      nodes.length + (rightByColor.get(nodes[0]?.colors[level])?.length ?? 0);
    // Pair parent rows first, because child rows often have too little data to be distinguished on their own.
    const pairingRank = (nodes: readonly Node[]) => (level === 0 ? (nodes[0]?.referenceCount ?? 0) : 0);
    const classes = [...groupByColor(left).values()].sort(
      (one, other) => pairingRank(one) - pairingRank(other) || candidateCount(one) - candidateCount(other),
    );
    for (const nodes of classes) {
      const candidates = rightByColor.get(nodes[0]?.colors[level]) ?? [];
      const isUnambiguous = followIds !== null || candidateCount(nodes) === 2;
      let firstUnpaired = 0;
      if (level === 0 && followIds !== null && nodes.length * candidates.length <= MAX_TRIES)
        this.pairClosest(nodes, candidates, followIds);
      for (const node of nodes) {
        if (node.partner !== null) continue;
        if (!isUnambiguous && node.ids.some((id) => !this.forward.has(id))) continue;
        while (candidates[firstUnpaired]?.partner) firstUnpaired++;
        const other =
          this.findByMappedId(node, level) ??
          candidates.slice(firstUnpaired, firstUnpaired + MAX_TRIES).find((candidate) => this.canPair(node, candidate));
        if (other === undefined) continue;
        this.pair(node, other);
        followIds?.();
      }
    }
  }

  /** Pairs the facts whose neighbors differ least. */
  private pairClosest(nodes: readonly Node[], candidates: readonly Node[], followIds: () => void): void {
    const neighborColors = ({ ids }: Node, { byId }: Graph) =>
      ids.flatMap((id) => (byId.get(id) ?? []).slice(0, MAX_TRIES).map(({ colors }) => colors[0] ?? 0));
    const pairs = nodes.flatMap((node) =>
      candidates.map((other) => {
        const counts = new Map<number, number>();
        for (const color of neighborColors(node, this.expected)) counts.set(color, (counts.get(color) ?? 0) + 1);
        for (const color of neighborColors(other, this.found)) counts.set(color, (counts.get(color) ?? 0) - 1);
        return { node, other, distance: [...counts.values()].reduce((sum, count) => sum + Math.abs(count), 0) };
      }),
    );
    for (const { node, other } of pairs.sort((one, another) => one.distance - another.distance)) {
      if (node.partner !== null || !this.canPair(node, other)) continue;
      this.pair(node, other);
      followIds();
    }
  }

  private findByMappedId(node: Node, level: number): Node | undefined {
    for (const id of node.ids) {
      const others = this.found.byId.get(this.forward.get(id) ?? '') ?? [];
      if (others.length > MAX_TRIES) continue;
      const other = others.find(
        (candidate) => candidate.colors[level] === node.colors[level] && this.canPair(node, candidate),
      );
      if (other !== undefined) return other;
    }
    return undefined;
  }

  private canPair(node: Node, other: Node): boolean {
    if (other.partner !== null) return false;
    const newForward = new Map<string, string>();
    const newBackward = new Map<string, string>();
    return node.ids.every((id, index) => {
      const otherId = other.ids[index] ?? '';
      const mappedOtherId = this.forward.get(id) ?? newForward.get(id) ?? otherId;
      const mappedId = this.backward.get(otherId) ?? newBackward.get(otherId) ?? id;
      const isConsistent = mappedOtherId === otherId && mappedId === id;
      newForward.set(id, otherId);
      newBackward.set(otherId, id);
      return isConsistent;
    });
  }

  private pair(node: Node, other: Node): void {
    node.partner = other;
    other.partner = node;
    for (const [index, id] of node.ids.entries()) {
      if (this.forward.has(id)) continue;
      this.forward.set(id, other.ids[index] ?? '');
      this.backward.set(other.ids[index] ?? '', id);
      this.pendingIds.push(id);
    }
  }
}
