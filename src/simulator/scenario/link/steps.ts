import type { Node } from 'yaml';
import { limits } from '../../../common/base/limits.ts';
import { acceptsProcess } from '../../../common/model/actor-step-traits.ts';
import type { Expected } from '../../../common/model/expected.ts';
import {
  type ActorStep,
  findUnreservedStep,
  type Operation,
  RESERVED_WORDS,
  STEP_MODIFIERS,
  WORLD_STEPS,
  type WorldStep,
} from '../../../common/model/names.ts';
import { parseSessionName } from '../../../common/model/session-name.ts';
import { explainWord, findOurWord } from '../../../common/model/vocabulary.ts';
import { toLocalText } from '../../../common/yaml/collections.ts';
import { findIntended } from '../../../common/yaml/intended-word.ts';
import { type Located, pairsOf, type Reader, spanOf } from '../../../common/yaml/reader.ts';
import { eachName } from '../../../common/yaml/template.ts';
import { topicsOf } from '../../trace/world-event.ts';
import { type FaultContext, readFaults } from '../grammar/fault.ts';
import { operationWords, type ParsedAction, type ParsedStep, readWorldAction, runKeys } from '../grammar/step.ts';
import type { DeclaredOutcome, Step } from '../scenario.ts';
import { actorStepType, type StepAction, stepType, worldStepType } from '../steps/registry.ts';
import { type LinkContext, RESTRICTED_MODIFIERS, type RestrictedModifier } from '../steps/step-type.ts';
import { linkCodeLine, listCodeLines } from './code-line.ts';
import { checkResultKeys, linkStepExpectation } from './expectation.ts';
import { requireDeadLetter } from './groups.ts';
import { reportStepAsOperation } from './mistyped-step.ts';
import { ActorVariables } from './remembered-names.ts';
import { findByName, type SymbolTable } from './symbol-table.ts';

const millisecondsPerDay = 86_400_000;
const maxListedLabels = 10;

interface LinkedAction {
  readonly action: StepAction;
  /** The action's name in messages. */
  readonly name: string;
  /** The operations that a fault can hit. */
  readonly operations: readonly Operation[];
  /** The modifiers that this step must not have. */
  readonly forbiddenModifiers: readonly RestrictedModifier[];
}

/**
 * Resolves the names in a branch's steps, including the steps common to all branches. Each step type resolves its own
 * action, and this class adds the modifiers.
 */
export class StepLinker {
  readonly symbols: SymbolTable;
  readonly #reader: Reader;
  readonly #variables: ActorVariables;
  /** The step index of each label. */
  readonly #labels = new Map<string, number>();
  #elapsedMilliseconds = 0;
  #sentRecords = 0;

  constructor(symbols: SymbolTable) {
    this.symbols = symbols;
    this.#reader = symbols.reader;
    this.#variables = new ActorVariables(symbols);
  }

  link(steps: readonly ParsedStep[]): Step[] {
    for (const [index, { modifiers }] of steps.entries()) {
      const label = modifiers.label?.parsed;
      if (!label) continue;
      // In a fault, `later` means after the last step, so it cannot be a label.
      if (label.value === 'later') this.#reader.report('reserved-name', label.span, { name: label.value });
      if (this.#labels.has(label.value)) {
        this.#reader.report('duplicate-name', label.span, { what: 'label', name: label.value });
      } else this.#labels.set(label.value, index);
    }
    return steps.flatMap((step, index) => this.#linkStep(step, index) ?? []);
  }

  #linkStep(step: ParsedStep, index: number): Step | undefined {
    this.#reader.stepOffset = step.span.start;
    const linked = this.#buildStep(step, index);
    this.#reader.stepOffset = null;
    // Mark the name as broken, to avoid follow-up errors.
    if (!linked && step.modifiers.as) this.#variables.markBroken(step.modifiers.as.parsed.value);
    return linked;
  }

  #buildStep(step: ParsedStep, index: number): Step | undefined {
    const { actions, modifiers } = step;
    const [first, second] = actions;
    const strayKey = second && this.#findStrayKey(actions);
    if (strayKey) {
      const hasRun = actions.some(({ value }) => value === 'run');
      return this.#reader.unknownKey(strayKey, [...(hasRun ? runKeys : []), ...STEP_MODIFIERS], 'modifier');
    }
    if (second) {
      return this.#reader.report('not-one-action', second.span, {
        actions: actions.map(({ value }) => value),
      });
    }
    if (!first && !modifiers.say) return this.#reader.report('not-one-action', step.span, { actions: [] });
    const linked = first ? this.#linkAction(step) : this.#toLinkedAction('say', {});
    const modifierFields = this.#linkModifiers(step, linked, index);
    if (!linked) return undefined;
    if (linked.action.action === 'advance') this.#checkClock(linked.action.milliseconds, step);
    if ('record' in linked.action) this.#checkSentRecords(linked.action.count, step);
    const actionStart = (step.action ?? step).span.start;
    const includedLine = linked.action.action === 'sql' ? this.#reader.includedLineAt(actionStart) : undefined;
    return {
      line: this.#reader.lineAt(step.span.start),
      ...(includedLine && { included: includedLine }),
      ...modifierFields,
      ...linked.action,
    };
  }

  /** A key that is meant as a modifier. The first key of a step is more likely to be an undeclared actor. */
  #findStrayKey(keys: readonly Located<string>[]): Located<string> | undefined {
    const others = keys.filter(({ value }) => !this.#isAction(value));
    const misspelled = others.find(
      ({ value }) => findOurWord(value, 'modifier') ?? findIntended(value, STEP_MODIFIERS),
    );
    return misspelled ?? others.find((key) => key !== keys[0] && !runKeys.includes(key.value));
  }

  #isAction(key: string): boolean {
    const [name = ''] = this.symbols.resolveName(key).split('.');
    return (WORLD_STEPS as readonly string[]).includes(key) || this.symbols.isParticipant(name);
  }

  /** The grammar reads a key such as `start` as a participant. Without such a participant, it is a step type. */
  #resolveUnreserved(action: ParsedAction): ParsedAction | undefined {
    const { symbols } = this;
    const { value: key } = action.key;
    const word = findUnreservedStep(key);
    const isParticipant = symbols.isParticipant(key) || symbols.hasInstances(key) || this.#reader.isBroken(key);
    return word && !isParticipant ? readWorldAction(word, action, this.#reader) : action;
  }

  #linkAction({ action: written, modifiers }: ParsedStep): LinkedAction | undefined {
    const action = written && this.#resolveUnreserved(written);
    if (!action) return undefined;
    const context = { symbols: this.symbols, reader: this.#reader, span: action.span };
    if (action.kind === 'world') {
      const fields = worldStepType(action.word).link(action.args, context);
      return fields && this.#toLinkedAction(action.word, fields);
    }
    if ((RESERVED_WORDS as readonly string[]).includes(action.key.value)) {
      return this.#reader.report('reserved-name', action.key.span, { name: action.key.value });
    }
    const key = { ...action.key, value: this.symbols.resolveName(action.key.value) };
    if (key.value === 'postgres' && !this.symbols.isParticipant(key.value))
      return this.#reader.wrongValue(action.span, 'postgres-state');
    if (reportStepAsOperation(key, action.value, this.symbols)) return undefined;
    if (action.kind === 'unknown') return this.#reportUnknownAction(key, action.operation, action.value);
    return this.#linkActorAction({ ...action, key }, modifiers, context);
  }

  #linkActorAction(
    { word, key, args: rawArgs }: ParsedAction & { readonly kind: 'actor' },
    { each, params, expect }: ParsedStep['modifiers'],
    context: LinkContext,
  ): LinkedAction | undefined {
    const { symbols, reader } = context;
    const actor = word === 'sql' ? parseSessionName(key.value).actor : key.value;
    if (!symbols.isParticipant(actor)) return this.#reportUnknownKey(key);
    // A name clash between a process and an actor was reported earlier. For SQL, assume the actor.
    const isProcess = word === 'sql' ? !symbols.actor(actor) : findByName(symbols.processes, actor) !== undefined;
    if (isProcess && !acceptsProcess(word)) {
      return reader.report('process-acts', key.span, { process: actor, action: displayName(word) });
    }
    const variables = this.#variables;
    const fields = actorStepType(word).link(rawArgs, {
      ...context,
      key,
      actor,
      word,
      variables,
      expectsError: Boolean(expect?.parsed.error ?? expect?.parsed.client),
      params: (params?.parsed ?? []).map(({ template }) => template),
      checkReferences: (template, span) => variables.checkAll(actor, template, span, each?.parsed ?? null),
    });
    const linked = fields && this.#toLinkedAction(word, fields);
    // Processes have no variables and set their own outcomes, so those modifiers are forbidden.
    return linked && isProcess ? { ...linked, forbiddenModifiers: RESTRICTED_MODIFIERS } : linked;
  }

  #toLinkedAction(name: WorldStep | ActorStep, fields: object): LinkedAction {
    const definition = stepType(name);
    return {
      action: { action: name, ...fields } as StepAction,
      name: displayName(name),
      operations: definition.operations?.(fields, this.symbols) ?? [],
      forbiddenModifiers: RESTRICTED_MODIFIERS.filter((modifier) => !definition.modifiers?.includes(modifier)),
    };
  }

  #reportUnknownKey(key: Located<string>): undefined {
    return this.#reader.unknownKey(key, [...WORLD_STEPS, ...this.symbols.participantNames()], 'step');
  }

  /** Reports an unknown participant or, if the participant exists, an unknown operation. */
  #reportUnknownAction(key: Located<string>, operation: Located<string> | undefined, value: Node) {
    const { symbols } = this;
    const [name = ''] = key.value.split('.');
    if (!symbols.isParticipant(name)) return this.#reportUnknownKey(key);
    const operations: readonly string[] = symbols.processes.some((process) => process.name === name)
      ? operationWords.filter(acceptsProcess)
      : operationWords;
    const [, second] = pairsOf(value);
    if (second && operation && operations.includes(operation.value)) {
      const option = { value: String(second.key), span: spanOf(second.key) };
      if (operation.value === 'produce' && explainWord(option.value, 'record'))
        return this.#reader.unknownKey(option, [], 'record');
      return this.#reader.wrongValue(option.span, { is: 'one-operation', actor: name });
    }
    if (operation) return this.#reader.unknownName('operation', operation, operations);
    const expected: Expected = operations.includes('produce')
      ? { is: 'actor-action', actor: name }
      : { is: 'process-action', process: name };
    return this.#reader.wrongType(value, expected);
  }

  #linkModifiers({ modifiers, span }: ParsedStep, linked: LinkedAction | undefined, index: number) {
    const reader = this.#reader;
    const forbidden = linked?.forbiddenModifiers ?? [];
    for (const modifier of forbidden) {
      const misplaced = modifiers[modifier];
      if (misplaced) reader.report('modifier-not-here', misplaced.key.span, { modifier, action: linked?.name ?? '' });
    }
    // Skip the misplaced modifiers reported above.
    const accepted = Object.entries(modifiers).filter(([key]) => !forbidden.some((modifier) => modifier === key));
    const { fault, expect, as, each, unless, concludes, writes, reads, ask, say, label }: ParsedStep['modifiers'] =
      Object.fromEntries(accepted);
    const actor = linked && 'actor' in linked.action ? linked.action.actor : null;
    if (as?.parsed.value === eachName) reader.report('reserved-name', as.parsed.span, { name: eachName });
    const conclusion =
      concludes && actor !== null ? this.#linkOutcome(concludes, actor, each?.parsed ?? null, span) : null;
    for (const name of [each?.parsed, unless?.parsed])
      if (name && actor !== null) this.#variables.check(actor, { name: name.value, path: [] }, name.span, null);
    if (as && actor !== null) this.#variables.add(actor, as.parsed.value);
    if (expect && linked)
      checkResultKeys(expect.parsed, stepType(linked.action.action).expectKeys, linked.name, reader);
    return {
      label: label?.parsed.value ?? null,
      ask: ask ? toLocalText(ask.parsed.question) : null,
      quiz: ask?.parsed.quiz ?? null,
      say: say ? toLocalText(say.parsed) : null,
      as: as?.parsed.value ?? null,
      each: each?.parsed.value ?? null,
      ...(unless && { unless: unless.parsed.value }),
      concludes: conclusion,
      ...this.#linkReadsAndWrites(writes?.parsed, reads?.parsed, actor, each?.parsed ?? null),
      faults: linked && fault ? readFaults(fault.parsed, this.#createFaultContext(linked, index), reader) : [],
      firstPartition: linked ? this.#linkFirstPartition(modifiers['first-partition'], linked) : null,
      expect: expect ? linkStepExpectation(expect.parsed, this.symbols) : null,
    };
  }

  #linkFirstPartition(
    modifier: ParsedStep['modifiers']['first-partition'],
    { action, name, operations }: LinkedAction,
  ) {
    if (!modifier) return null;
    const { symbols } = this;
    if (!('actor' in action) || !operations.includes('fetch')) {
      this.#reader.report('modifier-not-here', modifier.key.span, { modifier: 'first-partition', action: name });
      return null;
    }
    const participant = findByName(symbols.processes, action.actor) ?? symbols.actor(action.actor);
    const group = findByName(symbols.groups, participant?.consumer?.group ?? '');
    if (group) symbols.checkPartition(modifier.parsed, symbols.largestTopic(topicsOf(group)));
    return modifier.parsed.value;
  }

  #linkOutcome(
    { key, parsed }: NonNullable<ParsedStep['modifiers']['concludes']>,
    actor: string,
    each: Located<string> | null,
    span: ParsedStep['span'],
  ): DeclaredOutcome {
    const consumer = this.symbols.actor(actor)?.consumer;
    if (!consumer) this.#reader.report('actor-lacks', key.span, { actor, lack: 'record', action: key.value });
    else if (parsed.outcome.value === 'rejected')
      requireDeadLetter(parsed.outcome, actor, consumer.group, this.symbols);
    if (!parsed.record) return { outcome: parsed.outcome.value, record: null };
    this.#variables.checkAll(actor, parsed.record.template, span, each);
    return { outcome: parsed.outcome.value, record: parsed.record.template };
  }

  #linkReadsAndWrites(
    writes: NonNullable<ParsedStep['modifiers']['writes']>['parsed'] | undefined,
    reads: NonNullable<ParsedStep['modifiers']['reads']>['parsed'] | undefined,
    actor: string | null,
    each: Located<string> | null,
  ): Pick<Step, 'writes' | 'reads'> {
    const items = [writes?.item, writes?.value, reads?.item].filter((parsed) => parsed !== undefined);
    for (const { template, span } of items) {
      if (actor !== null) this.#variables.checkAll(actor, template, span, each);
    }
    return {
      writes: writes ? { item: writes.item.template, value: writes.value?.template } : null,
      reads: reads
        ? { item: reads.item.template, key: reads.key?.value ?? null, value: reads.value?.value ?? null }
        : null,
    };
  }

  #createFaultContext({ operations, action }: LinkedAction, index: number): FaultContext {
    const labels = this.#labels;
    const process = action.action === 'run' ? findByName(this.symbols.processes, action.actor) : undefined;
    return {
      operations,
      linkLine: (line, operation) => linkCodeLine(line, operation, process, this.symbols.reader),
      listCodeLines: () => listCodeLines(process),
      defaultOperation: operations.length === 1 ? (operations[0] ?? null) : null,
      isLaterLabel: (name) => (labels.get(name) ?? -1) > index,
      laterLabels: () =>
        [...labels].flatMap(([label, labelIndex]) => (labelIndex > index ? [label] : [])).slice(0, maxListedLabels),
    };
  }

  /** Reports only the step that exceeds the limit. */
  #checkSentRecords(count: number, { span }: ParsedStep): void {
    const wasWithinLimit = this.#sentRecords <= limits.sentRecords;
    this.#sentRecords += count;
    if (wasWithinLimit && this.#sentRecords > limits.sentRecords)
      this.#reader.wrongValue(span, { is: 'at-most-sent-records', count: limits.sentRecords });
  }

  #checkClock(milliseconds: number, { span }: ParsedStep): void {
    this.#elapsedMilliseconds += milliseconds;
    if (this.#elapsedMilliseconds > limits.clockDays * millisecondsPerDay) {
      this.#reader.wrongValue(span, { is: 'at-most-days', count: limits.clockDays });
    }
  }
}

function displayName(word: WorldStep | ActorStep): string {
  if (word === 'run-all') return 'run: { until: idle }';
  return word === 'sql' ? 'SQL' : word;
}
