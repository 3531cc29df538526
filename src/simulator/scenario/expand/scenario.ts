import { isSeq, type Node } from 'yaml';
import { limits } from '../../../common/base/limits.ts';
import type { Entry } from '../../../common/yaml/collections.ts';
import { type Located, pairsOf, type Reader, valueNode } from '../../../common/yaml/reader.ts';
import { type ParsedScenario, scenario as scenarioRule } from '../grammar/scenario.ts';
import { defaultVariantName } from '../variants.ts';
import type { Definitions } from './definitions.ts';
import { expandInstances } from './instances.ts';
import { childOf, mapValues, newMap, textOf } from './nodes.ts';
import { expandRepeats, isRepeated } from './repeats.ts';
import { ExpansionBudget, findActorUse, StepExpander } from './steps.ts';

interface ParsedVariant {
  readonly name: Located<string>;
  /** The names of the definitions that the variant replaces. */
  readonly replaces: readonly string[];
  readonly parsed: ParsedScenario;
}

export interface ExpandedScenario {
  readonly parsed: ParsedScenario;
  readonly variants: readonly ParsedVariant[];
  /** Whether the steps differ from those in the source. */
  readonly isExpanded: boolean;
}

/**
 * Reads the scenario and each of its variants with plain steps in place of every `do` and repeat. Returns undefined if that
 * fails, because linking with steps missing would only add follow-up errors.
 */
export function readExpanded(
  root: Node,
  { define, variants }: Definitions,
  reader: Reader,
): ExpandedScenario | undefined {
  if (reader.errorCount > 0) return undefined;
  // Without definitions, a plain `do: ...` is a step by an actor named `do`.
  const hasDefinitions = define.length > 0 || variants.length > 0 || hasStep(root, findActorUse);
  const isExpanded = hasDefinitions || hasStep(root, isRepeated);
  const budget = new ExpansionBudget(reader);
  const defaultUses = new Set<Node>();
  const participantPairs = ['processes', 'actors'].flatMap((key) => pairsOf(childOf(root, key) ?? newMap([], root)));
  const participants = new Set(participantPairs.map(({ key }) => textOf(key)));
  const readWithReplacements = (replacements: readonly Entry<Node[]>[], variant: string | null) => {
    const definitions = new Map([...define, ...replacements].map(({ name, value }) => [name.value, value]));
    const expander = new StepExpander(definitions, variant, defaultUses, participants, budget, reader);
    const errorsBefore = reader.errorCount;
    // Both a `do` step and the steps of its definition may repeat.
    const expandSteps = (list: Node) => {
      const repeated = expandRepeats(list, budget);
      return hasDefinitions ? expandRepeats(expander.expand(repeated), budget) : repeated;
    };
    const expanded = isExpanded ? mapStepLists(root, expandSteps) : root;
    const isComplete = reader.errorCount === errorsBefore;
    const read = scenarioRule.read(expanded, reader);
    return isComplete && read ? expandInstances(read, reader) : undefined;
  };
  const noReplacements: Entry<Node[]>[] = [];
  const parsed = readWithReplacements(noReplacements, null);
  if (!parsed) return undefined;
  const definedNames = new Set(define.map(({ name }) => name.value));
  const parsedVariants: ParsedVariant[] = [];
  for (const { name, value } of variants) {
    if (name.value === defaultVariantName) return reader.report('reserved-name', name.span, { name: name.value });
    if (parsedVariants.length === limits.variants) return reader.wrongValue(name.span, 'fewer-variants');
    if (value.length === 0) return reader.wrongValue(name.span, 'some-replacement');
    const unknownEntry = value.find((entry) => !definedNames.has(entry.name.value));
    if (unknownEntry) return reader.unknownName('definition', unknownEntry.name, [...definedNames]);
    // Each variant is another copy of the whole scenario.
    if (!budget.spend(root, root)) return undefined;
    const variant = readWithReplacements(value, name.value);
    if (!variant) return undefined;
    parsedVariants.push({ name, replaces: value.map((entry) => entry.name.value), parsed: variant });
  }
  return { parsed, variants: parsedVariants, isExpanded };
}

function mapStepLists(root: Node, expand: (list: Node) => Node): Node {
  const expandSteps = (node: Node) => mapValues(node, (value, key) => (key === 'steps' ? expand(value) : value));
  return mapValues(expandSteps(root), (value, key) => (key === 'branches' ? mapValues(value, expandSteps) : value));
}

function hasStep(root: Node, matches: (step: Node) => unknown): boolean {
  const branches = childOf(root, 'branches');
  return [root, ...(branches ? pairsOf(branches).map(valueNode) : [])].some((node) => {
    const steps = childOf(node, 'steps');
    return isSeq(steps) && (steps.items as Node[]).some(matches);
  });
}
