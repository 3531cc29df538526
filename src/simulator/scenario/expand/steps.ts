import { isMap, isScalar, isSeq, type Node, Pair } from 'yaml';
import { limits } from '../../../common/base/limits.ts';
import { BARE_STEPS, canStandAlone } from '../../../common/model/actor-step-traits.ts';
import {
  ACTOR_STEPS,
  LOCAL_CALLS,
  RESERVED_WORDS,
  STEP_MODIFIERS,
  selectModifiers,
  TRANSACTION_OPERATIONS,
} from '../../../common/model/names.ts';
import { parseSessionName } from '../../../common/model/session-name.ts';
import { countAliasedCharacters } from '../../../common/yaml/anchors.ts';
import {
  isRestOfText,
  type Located,
  type NodePair,
  pairsOf,
  type Reader,
  spanOf,
  valueNode,
} from '../../../common/yaml/reader.ts';
import type { Read } from '../../../common/yaml/rules.ts';
import { summarizeSql } from '../../../servers/postgres/sql/summary.ts';
import { oneWordStatements } from '../grammar/step.ts';
import { use as useRule } from '../grammar/use.ts';
import { applyModifiers, type ExpandedStep, reportUnknownStep } from './modifiers.ts';
import { childOf, newList, newMap, newScalar, textOf } from './nodes.ts';

/** Limits how much text expansion can add, because a few nested definitions can expand to billions of steps. */
export class ExpansionBudget {
  readonly reader: Reader;
  #remainingCharacters: number = limits.scenarioBytes;

  constructor(reader: Reader) {
    this.reader = reader;
  }

  get isSpent(): boolean {
    return this.#remainingCharacters < 0;
  }

  /** Returns false if the copies of `node` exceed the limit, and reports that once, at `cause`. */
  spend(node: Node, cause: Node, copies = 1): boolean {
    if (this.isSpent) return false;
    const { start, end } = spanOf(node);
    // The minimum cost also bounds the number of steps.
    const minCost = limits.scenarioBytes / limits.steps;
    this.#remainingCharacters -= copies * Math.max(end - start + countAliasedCharacters(node), minCost);
    if (this.isSpent) this.reader.wrongValue(spanOf(cause), 'smaller-expansion');
    return !this.isSpent;
  }
}

const unreservedWords: readonly string[] = [...TRANSACTION_OPERATIONS, ...LOCAL_CALLS];
const singleWordPattern = /^[\p{L}\p{N}._-]+$/u;

interface Scope {
  /** The scenario's step that is being expanded. */
  readonly origin: Node;
  /** The key that names the actor of steps without one. */
  readonly actor: Node | null;
  /** The definitions that are being expanded, outermost first. */
  readonly path: readonly string[];
}

/** Replaces each `do` with the plain steps of its definition. */
export class StepExpander {
  readonly definitions: ReadonlyMap<string, readonly Node[]>;
  /** The variant being expanded; null for the scenario as written. */
  readonly variant: string | null;
  /**
   * The `do` steps in the scenario as written. The default expander fills this set, and the variants' expanders read
   * it.
   */
  readonly defaultUses: Set<Node>;
  /** The names of the declared processes and actors. */
  readonly participants: ReadonlySet<string>;
  readonly budget: ExpansionBudget;
  readonly reader: Reader;

  constructor(
    definitions: ReadonlyMap<string, readonly Node[]>,
    variant: string | null,
    defaultUses: Set<Node>,
    participants: ReadonlySet<string>,
    budget: ExpansionBudget,
    reader: Reader,
  ) {
    this.definitions = definitions;
    this.variant = variant;
    this.defaultUses = defaultUses;
    this.participants = participants;
    this.budget = budget;
    this.reader = reader;
  }

  /** Expands a step list. Each new step gets the source position of the `do` step that produced it. */
  expand(list: Node): Node {
    if (!isSeq(list)) return list;
    const steps = (list.items as Node[]).flatMap((origin) => {
      const expanded = this.#expandUse(origin, { origin, actor: null, path: [] });
      if (!expanded) return [origin];
      const nodes = expanded.flatMap(({ node, crash }) => node ?? crash ?? []);
      return nodes.map((node) => newMap(pairsOf(node), origin));
    });
    return newList(steps, list);
  }

  /** Expands a `do` step. Returns null for any other step. */
  #expandUse(step: Node, scope: Scope): ExpandedStep[] | null {
    const { reader } = this;
    const pairs = pairsOf(step);
    const actorUse = findActorUse(step);
    if (!actorUse && !isScalar(childOf(step, 'do'))) return null;
    const usePairs = actorUse ? [actorUse] : pairs.filter(({ key }) => Object.hasOwn(useRule.fields, textOf(key)));
    const modifiers = pairs.filter((pair) => !usePairs.includes(pair));
    const errorsBefore = reader.errorCount;
    for (const pair of modifiers.filter((modifier) => !hasKeyIn(STEP_MODIFIERS, modifier))) {
      const key = { value: textOf(pair.key), span: spanOf(pair.key) };
      if (Object.hasOwn(useRule.fields, key.value)) reader.wrongValue(key.span, 'range-beside-do');
      else reader.unknownKey(key, STEP_MODIFIERS);
    }
    const use = useRule.read(actorUse ? valueNode(actorUse) : newMap(usePairs, step), reader);
    if (!use) return [];
    const allSteps = this.#expandDefinition(use.do, { ...scope, actor: actorUse?.key ?? scope.actor });
    if (!allSteps || reader.errorCount > errorsBefore || this.budget.isSpent) return [];
    const definitionName = this.variant === null ? use.do.value : `${use.do.value} (--variant ${this.variant})`;
    const steps = selectRange(allSteps, use, definitionName, reader);
    const params = childOf(step, 'params');
    if (!steps) return [];
    if (params && !this.budget.spend(params, scope.origin, steps.length)) return [];
    steps[0]?.startedDefinitions.push(use.do.value);
    const realSteps = steps.filter(({ node }) => node);
    if (realSteps.length <= 1) {
      const onlyStep = realSteps[0] ?? steps[0];
      onlyStep?.names.push(use.do.value);
    }
    if (this.variant === null) this.defaultUses.add(step);
    applyModifiers(
      steps,
      modifiers,
      { definitionName, isReexpansion: this.variant !== null && this.defaultUses.has(step) },
      reader,
    );
    return steps;
  }

  #expandDefinition(name: Located<string>, outer: Scope): ExpandedStep[] | undefined {
    const { reader, definitions } = this;
    if (reader.isAtLimit('unknown-name')) return undefined;
    const items = definitions.get(name.value);
    if (!items) return reader.unknownName('definition', name, [...definitions.keys()]);
    const scope = { ...outer, path: [...outer.path, name.value] };
    if (outer.path.includes(name.value)) return reader.wrongValue(name.span, 'no-cycle', scope.path.join(' → '));
    if (scope.path.length > limits.scenarioDepthLevels) {
      return reader.report('too-deep', name.span, { limit: limits.scenarioDepthLevels });
    }
    if (items.length === 0) {
      const actor = scope.actor ? parseSessionName(textOf(scope.actor)).actor : '';
      return [{ node: null, actor, sql: '', names: [], startedDefinitions: [] }];
    }
    const parts: ExpandedStep[][] = [];
    for (const item of items) {
      if (!this.budget.spend(item, scope.origin)) return undefined;
      // A bare name refers to a definition, unless a definition wraps the operation with the same name: `fetch: [fetch,
      // ...]`.
      const word = textOf(item);
      const isWrappedOperation = isOperation(word) && scope.path.includes(word);
      const isName = definitions.has(word) && !isWrappedOperation;
      const step = isName ? newMap([new Pair(newScalar('do', item), item)], item) : item;
      parts.push(this.#expandUse(step, scope) ?? this.#expandPlainStep(step, scope));
    }
    return parts.flat();
  }

  /**
   * Whether the key names a participant. The transaction and pause keywords are not reserved, so a participant with
   * such a name takes precedence.
   */
  #namesParticipant({ key }: NodePair): boolean {
    return unreservedWords.includes(textOf(key)) && this.participants.has(textOf(key));
  }

  /** Adds the actor to a step that has none. */
  #expandPlainStep(item: Node, { actor, origin }: Scope): ExpandedStep[] {
    const pairs = pairsOf(item);
    const restOfText = pairs.find((pair) => isRestOfText(pair, item));
    if (restOfText) {
      this.reader.report('unquoted-text', spanOf(restOfText.key), { rest: textOf(restOfText.key) });
      return [];
    }
    const action = pairs.find((pair) => hasKeyIn(ACTOR_STEPS, pair) && !this.#namesParticipant(pair));
    if (isMap(item) && !action) return [describeStep(item)];
    if (!actor) {
      this.reader.wrongValue(spanOf(origin), 'actor-before-do');
      return [];
    }
    let value: Node = item;
    if (action) value = textOf(action.key) === 'sql' ? valueNode(action) : newMap([action], item);
    const word = textOf(value);
    // A single word is more likely a misspelled name than SQL.
    if (!action && singleWordPattern.test(word) && !isOperation(word)) {
      const knownNames = [...this.definitions.keys(), ...BARE_STEPS];
      this.reader.unknownName('definition', { value: word, span: spanOf(value) }, knownNames);
      return [];
    }
    // Only SQL runs in a named session.
    const key = sqlOf(value) === '' ? parseSessionName(textOf(actor)).actor : textOf(actor);
    const modifiers = pairs.filter((pair) => pair !== action);
    return [describeStep(newMap([new Pair(newScalar(key, actor), value), ...modifiers], item))];
  }
}

/** Finds a step's `actor: {do: ...}` pair. */
export function findActorUse(step: Node): NodePair | undefined {
  return listActorPairs(step).find((pair) => pair.value !== null && childOf(pair.value, 'do'));
}

/** Lists the pairs of a step whose key may name an actor. */
function listActorPairs(step: Node): NodePair[] {
  const modifierKeys = selectModifiers(pairsOf(step).map(({ key }) => textOf(key)));
  return pairsOf(step).filter((pair) => !hasKeyIn(RESERVED_WORDS, pair) && !hasKeyIn(modifierKeys, pair));
}

function hasKeyIn(words: readonly string[], { key }: NodePair): boolean {
  return words.includes(textOf(key));
}

/** Whether the word alone is an operation or an SQL statement. */
function isOperation(word: string): boolean {
  return (
    ACTOR_STEPS.some((stepName) => stepName === word) ||
    oneWordStatements.some((statement) => statement === word.toUpperCase())
  );
}

function sqlOf(value: Node): string {
  return canStandAlone(textOf(value)) ? '' : textOf(value);
}

function describeStep(node: Node): ExpandedStep {
  const [action] = listActorPairs(node);
  if (!action) return { node, actor: '', sql: '', names: [], startedDefinitions: [] };
  const value = valueNode(action);
  const sql = sqlOf(value);
  const { verb } = summarizeSql(sql);
  const sqlOperation = ['begin', 'commit', 'rollback'].includes(verb) ? verb : 'sql';
  const operation = sql === '' ? textOf(pairsOf(value)[0]?.key ?? value) : sqlOperation;
  return { node, actor: parseSessionName(textOf(action.key)).actor, sql, names: [operation], startedDefinitions: [] };
}

/** The steps from `from` up to, but not including, `until`. */
function selectRange(
  allSteps: ExpandedStep[],
  { from, until }: Read<typeof useRule>,
  definitionName: string,
  reader: Reader,
) {
  const namesOf = ({ names, startedDefinitions }: ExpandedStep) => [...names, ...startedDefinitions];
  const findStepIndex = (name: Located<string>, steps: readonly ExpandedStep[]) => {
    const index = steps.findIndex((step) => namesOf(step).includes(name.value));
    return index >= 0 ? index : reportUnknownStep(name, steps.flatMap(namesOf), definitionName, reader);
  };
  const start = from ? findStepIndex(from, allSteps) : 0;
  if (start === undefined) return undefined;
  const rest = allSteps.slice(start);
  const end = until ? findStepIndex(until, rest) : rest.length;
  if (until && end === 0) return reader.wrongValue(until.span, 'later-step', until.value);
  return end === undefined ? undefined : rest.slice(0, end);
}
