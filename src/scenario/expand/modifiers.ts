import { isSeq, type Node, Pair } from 'yaml';
import { tokensOf } from '../../postgres/sql/lexer.js';
import { longForm } from '../grammar/fault.js';
import { nearest } from '../yaml/nearest.js';
import { type Located, type NodePair, pairsOf, type Reader, spanOf, truncateNames, valueNode } from '../yaml/reader.js';
import { childOf, newList, newMap, newScalar, textOf, withPair } from './nodes.js';

/** One step of an expanded definition. */
export interface ExpandedStep {
  /** Null marks the place of an empty definition, so that `from` and `until` still find it. */
  node: Node | null;
  readonly actor: string;
  /** Empty unless the step is SQL. */
  readonly sql: string;
  /** The names for `fault`: the operation, and each definition that consists of this step alone. */
  readonly names: string[];
  /** The definitions that start here. */
  readonly starts: string[];
}

/** Puts the modifiers of a use on the steps of its definition. `of` names the definition in messages. */
export function applyModifiers(all: ExpandedStep[], modifiers: readonly NodePair[], of: string, reader: Reader): void {
  const fault = modifiers.find(({ key }) => textOf(key) === 'fault');
  const isSingle = all.filter(({ node }) => node).length <= 1;
  // Faults come first, because a crash changes which step is the last.
  if (fault) applyFaults(all, fault, of, reader);
  const steps = all.filter(({ node }) => node);
  for (const pair of modifiers.filter((each) => each !== fault)) {
    const modifier = textOf(pair.key);
    if (modifier === 'params') applyParams(steps, pair, of, reader);
    else if (isSingle || modifier === 'label' || modifier === 'ask') setModifier(steps[0], pair);
    else if (modifier === 'each' || modifier === 'first-partition') {
      reader.report('modifier-not-here', spanOf(pair.key), { modifier, action: `do: ${of}` });
    } else setModifier(steps.at(-1), pair);
  }
}

function setModifier(step: ExpandedStep | undefined, pair: NodePair): void {
  if (step?.node) step.node = withPair(step.node, pair);
}

/** PostgreSQL rejects surplus values, so each statement gets them only up to its highest parameter. */
function applyParams(steps: readonly ExpandedStep[], pair: NodePair, of: string, reader: Reader): undefined {
  const values = valueNode(pair);
  if (!isSeq(values)) return reader.wrongType(values, 'list');
  let isUsed = false;
  for (const step of steps) {
    if (!step.node || (steps.length > 1 && childOf(step.node, 'params'))) continue;
    const count = tokensOf(step.sql)
      .filter(({ kind }) => kind === 'parameter')
      .reduce((most, { start, end }) => Math.max(most, Number(step.sql.slice(start + 1, end))), 0);
    if (count === 0) continue;
    setModifier(step, new Pair(pair.key, newList(values.items.slice(0, count) as Node[], values)));
    isUsed = true;
  }
  if (isUsed) return undefined;
  return reader.report('modifier-not-here', spanOf(pair.key), { modifier: 'params', action: `do: ${of}` });
}

function applyFaults(all: readonly ExpandedStep[], pair: NodePair, of: string, reader: Reader): undefined {
  const steps = all.filter(({ node }) => node);
  const known = steps.flatMap(({ names }) => names);
  const faults = pairsOf(valueNode(pair));
  const firstKey = textOf(faults[0]?.key);
  if (faults.length === 0 || (Object.hasOwn(longForm.fields, firstKey) && !known.includes(firstKey))) {
    if (steps.length === 1) setModifier(steps[0], pair);
    else if (steps.length > 1) reader.wrongValue(spanOf(valueNode(pair)), 'faults-by-operation');
    else reader.report('modifier-not-here', spanOf(pair.key), { modifier: 'fault', action: `do: ${of}` });
    return undefined;
  }
  const hit = new Set<ExpandedStep>();
  for (const each of faults) {
    const [name, fault] = [{ value: textOf(each.key), span: spanOf(each.key) }, valueNode(each)];
    const step = steps.find(({ names }) => names.includes(name.value));
    if (!step) return reportUnknownStep(name, known, of, reader);
    if (hit.has(step)) return reader.wrongValue(name.span, { is: 'one-for-occurrence', occurrence: 1 });
    hit.add(step);
    // A list of faults has no short form, so it needs the name of the operation.
    const value = isSeq(fault) ? newMap([new Pair(newScalar(step.names[0] ?? '', each.key), fault)], fault) : fault;
    setModifier(step, new Pair(pair.key, value));
  }
  dropStepsAfterCrash(steps, hit);
  return undefined;
}

/** A crashed actor does not finish the definition. A step with a fault stays, to be reported as never fired. */
function dropStepsAfterCrash(steps: readonly ExpandedStep[], hit: ReadonlySet<ExpandedStep>): void {
  const crashed = new Set<string>();
  for (const step of steps) {
    if (!step.node) continue;
    crashed.delete(textOf(childOf(step.node, 'restart')));
    const fault = childOf(step.node, 'fault');
    if (fault && hit.has(step)) {
      if (textOf(childOf(fault, 'kind') ?? fault).startsWith('crash-')) crashed.add(step.actor);
    } else if (crashed.has(step.actor)) step.node = null;
  }
}

export function reportUnknownStep(name: Located<string>, names: string[], of: string, reader: Reader): undefined {
  const known = [...new Set(names)];
  return reader.report('unknown-name', name.span, {
    what: 'step',
    name: name.value,
    of,
    nearest: reader.isAtLimit('unknown-name') ? [] : nearest(name.value, known),
    known: truncateNames(known),
  });
}
