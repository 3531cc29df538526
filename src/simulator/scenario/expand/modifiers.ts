import { isSeq, type Node, Pair } from 'yaml';
import { isCrash } from '../../../common/model/fault.ts';
import { findSimilarNames } from '../../../common/yaml/nearest.ts';
import {
  type Located,
  type NodePair,
  pairsOf,
  type Reader,
  spanOf,
  truncateNames,
  valueNode,
} from '../../../common/yaml/reader.ts';
import { tokenize } from '../../../servers/postgres/sql/lexer.ts';
import { longForm } from '../grammar/fault.ts';
import { childOf, newList, newMap, newScalar, textOf, withPair } from './nodes.ts';

/** One step of an expanded definition. */
export interface ExpandedStep {
  /**
   * The step's YAML. Null is a placeholder for an empty definition, so that `from` and `until` can still refer to it.
   */
  node: Node | null;
  /** The `crash` step that runs in place of a removed step with a crash fault. */
  crash?: Node;
  readonly actor: string;
  /** The step's SQL; empty for other steps. */
  readonly sql: string;
  /**
   * The names by which `fault` can refer to this step: its operation, and each definition that consists of only this
   * step.
   */
  readonly names: string[];
  /** The definitions that start here. */
  readonly startedDefinitions: string[];
}

interface UseContext {
  /** Names the definition in messages. */
  readonly definitionName: string;
  /**
   * Whether a variant is re-expanding a `do` step that is valid in the default scenario. A missing step is then not an
   * error.
   */
  readonly isReexpansion: boolean;
}

/** Applies a `do` step's modifiers to the steps of its definition. */
export function applyModifiers(
  allSteps: ExpandedStep[],
  modifiers: readonly NodePair[],
  use: UseContext,
  reader: Reader,
): void {
  const fault = modifiers.find(({ key }) => textOf(key) === 'fault');
  const hasSingleStep = allSteps.filter(({ node }) => node).length <= 1;
  // Faults come first, because a crash changes which step is the last.
  if (fault) applyFaults(allSteps, fault, use, reader);
  const steps = allSteps.filter(({ node }) => node);
  for (const pair of modifiers.filter((modifier) => modifier !== fault)) {
    const modifier = textOf(pair.key);
    if (modifier === 'params') applyParams(steps, pair, use, reader);
    else if (hasSingleStep || modifier === 'label' || modifier === 'ask') setModifier(steps[0], pair);
    else if (modifier === 'each' || modifier === 'unless' || modifier === 'first-partition') {
      reader.report('modifier-not-here', spanOf(pair.key), { modifier, action: `do: ${use.definitionName}` });
    } else setModifier(steps.at(-1), pair);
  }
}

function setModifier(step: ExpandedStep | undefined, pair: NodePair): void {
  if (step?.node) step.node = withPair(step.node, pair);
}

/** PostgreSQL rejects extra parameters, so each statement gets values only up to its highest placeholder. */
function applyParams(
  steps: readonly ExpandedStep[],
  pair: NodePair,
  { definitionName, isReexpansion }: UseContext,
  reader: Reader,
): undefined {
  const values = valueNode(pair);
  if (!isSeq(values)) return reader.wrongType(values, 'list');
  let isUsed = false;
  for (const step of steps) {
    if (!step.node) continue;
    const keepsOwnParams = steps.length > 1 && childOf(step.node, 'params') !== undefined;
    if (keepsOwnParams) continue;
    const highestPlaceholder = findHighestPlaceholder(step.sql);
    if (highestPlaceholder === 0) continue;
    setModifier(step, new Pair(pair.key, newList(values.items.slice(0, highestPlaceholder) as Node[], values)));
    isUsed = true;
  }
  if (isUsed || isReexpansion) return undefined;
  return reader.report('modifier-not-here', spanOf(pair.key), { modifier: 'params', action: `do: ${definitionName}` });
}

/** The highest `n` of the statement's `$n` placeholders; 0 if it has none. */
function findHighestPlaceholder(sql: string): number {
  const numbers = tokenize(sql)
    .filter(({ kind }) => kind === 'parameter')
    .map(({ start, end }) => Number(sql.slice(start + '$'.length, end)));
  return numbers.reduce((max, number) => Math.max(max, number), 0);
}

function applyFaults(allSteps: readonly ExpandedStep[], pair: NodePair, use: UseContext, reader: Reader): undefined {
  const steps = allSteps.filter(({ node }) => node);
  const knownNames = allSteps.flatMap(({ names }) => names);
  const faults = pairsOf(valueNode(pair));
  const firstKey = textOf(faults[0]?.key);
  const isLongForm = Object.hasOwn(longForm.fields, firstKey) && !knownNames.includes(firstKey);
  if (faults.length === 0 || isLongForm) {
    if (steps.length > 1) return reader.wrongValue(spanOf(valueNode(pair)), 'faults-by-operation');
    const step = steps[0] ?? allSteps[0];
    if (step && (step.node || use.isReexpansion)) setFault(step, pair);
    else
      reader.report('modifier-not-here', spanOf(pair.key), { modifier: 'fault', action: `do: ${use.definitionName}` });
    return undefined;
  }
  const faultedSteps = new Set<ExpandedStep>();
  for (const faultPair of faults) {
    const name = { value: textOf(faultPair.key), span: spanOf(faultPair.key) };
    const fault = valueNode(faultPair);
    const candidates = use.isReexpansion ? [...steps, ...allSteps] : steps;
    const step = candidates.find(({ names }) => names.includes(name.value));
    // A name that now stands for several steps is ambiguous rather than removed.
    const isRemovedByVariant =
      !step && use.isReexpansion && !allSteps.some(({ startedDefinitions }) => startedDefinitions.includes(name.value));
    if (isRemovedByVariant) continue;
    if (!step)
      return reportUnknownStep(
        name,
        steps.flatMap(({ names }) => names),
        use.definitionName,
        reader,
      );
    if (faultedSteps.has(step)) return reader.wrongValue(name.span, { is: 'one-for-occurrence', occurrence: 1 });
    faultedSteps.add(step);
    // A list of faults has no short form, so it needs the name of the operation.
    const value = isSeq(fault)
      ? newMap([new Pair(newScalar(step.names[0] ?? '', faultPair.key), fault)], fault)
      : fault;
    setFault(step, new Pair(pair.key, value));
  }
  dropStepsAfterCrash(allSteps, faultedSteps);
  return undefined;
}

/** Sets a step's fault. If the step was removed, only a crash fault still applies, because no request is sent. */
function setFault(step: ExpandedStep, pair: NodePair): void {
  if (step.node) setModifier(step, pair);
  else if (step.actor !== '' && isCrashFault(valueNode(pair))) {
    step.crash = newMap([new Pair(newScalar('crash', pair.key), newScalar(step.actor, pair.key))], pair.key);
  }
}

function isCrashFault(fault: Node): boolean {
  return isCrash(textOf(childOf(fault, 'kind') ?? fault));
}

/**
 * Drops an actor's remaining steps after it crashes. A step with a fault is kept, so that the fault is reported as
 * never fired.
 */
function dropStepsAfterCrash(steps: readonly ExpandedStep[], faultedSteps: ReadonlySet<ExpandedStep>): void {
  const crashedActors = new Set<string>();
  for (const step of steps) {
    if (step.crash && faultedSteps.has(step)) crashedActors.add(step.actor);
    if (!step.node) continue;
    crashedActors.delete(textOf(childOf(step.node, 'restart')));
    const fault = childOf(step.node, 'fault');
    if (fault && faultedSteps.has(step)) {
      if (isCrashFault(fault)) crashedActors.add(step.actor);
    } else if (crashedActors.has(step.actor)) step.node = null;
  }
}

export function reportUnknownStep(
  name: Located<string>,
  names: string[],
  definitionName: string,
  reader: Reader,
): undefined {
  const knownNames = [...new Set(names)];
  return reader.report('unknown-name', name.span, {
    what: 'step',
    name: name.value,
    of: definitionName,
    nearest: reader.isAtLimit('unknown-name') ? [] : findSimilarNames(name.value, knownNames),
    known: truncateNames(knownNames),
  });
}
