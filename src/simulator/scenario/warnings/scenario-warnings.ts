import type { Entry, ReadText } from '../../../common/yaml/collections.js';
import type { Reader } from '../../../common/yaml/reader.js';
import type { ExpandedScenario } from '../expand/scenario.js';
import type { ParsedScenario } from '../grammar/scenario.js';
import type { ParsedStep } from '../grammar/step.js';
import { constantPayload } from '../grammar/values.js';
import { findByName } from '../link/symbol-table.js';
import type { BranchSpec, Scenario, Step } from '../scenario.js';
import { branchInVariant } from '../variants.js';
import { warnOfIdleCleaner, warnOfTransactionOrder } from './kafka-warnings.js';
import { warnOfKeylessOutbox } from './keyless-outbox.js';
import { warnOfPendingColumns } from './pending-columns.js';
import { collectSends, initialSends, warnOfRepeatedIds, warnOfSharedIds } from './repeated-ids.js';
import { addStepWarnings, type StepPair } from './step-warnings.js';
import { warnOfTopicsWithoutIds } from './topics-without-ids.js';
import { findEventId, withPlaceholders } from './written-ids.js';

/** Warns about things that are legal but probably mistakes. The scenario must have no errors. */
export function addWarnings(scenario: Scenario, { read, variants }: ExpandedScenario, reader: Reader): void {
  const branches = [
    ...branchSteps(scenario, read),
    ...variants.flatMap((variant) => branchSteps(scenario, variant.read, variant.name.value)),
  ];
  for (const steps of branches) addStepWarnings(steps, scenario.processes, reader);
  for (const steps of branches) warnOfTransactionOrder(steps, scenario, reader);
  warnOfIdleCleaner(scenario, read, reader);
  const initial = initialSends(scenario.topics, read, reader);
  for (const steps of branches) {
    const sends = [...initial, ...collectSends(steps, scenario.topics)];
    warnOfRepeatedIds(sends, reader);
    warnOfSharedIds(sends, reader);
  }
  const allSteps = branches.flat();
  warnOfUnused(allSteps, scenario, read, reader);
  warnOfLabels(allSteps, reader);
  warnOfKeylessOutbox(scenario, read, reader);
  warnOfTopicsWithoutIds(scenario, allSteps, read, reader);
  warnOfPendingColumns(scenario, read, reader);
  warnOfTranslations(collectTexts(read), reader);
  if (allSteps.length === 0) reader.report('no-steps', read.id.span, {});
  // `nothing-judged` is the stored code for a branch that checks nothing.
  else if (!verifiesEveryBranch(scenario)) reader.report('nothing-judged', read.id.span, {});
}

/** The steps of each branch, shared ones first. Without errors every step was linked, so the indexes match. */
function branchSteps({ branches }: Scenario, read: ParsedScenario, variant?: string): StepPair[][] {
  const ownSteps = new Map(read.branches?.map(({ name, value }) => [name.value, value.steps]));
  return branches.map((branch) => {
    const branchOwnSteps = (branch.name === null ? undefined : ownSteps.get(branch.name)) ?? [];
    const parsedSteps = [...(read.steps ?? []), ...branchOwnSteps];
    return branchInVariant(branch, variant).steps.flatMap((step, index): StepPair[] => {
      const readStep = parsedSteps[index];
      return readStep ? [{ read: readStep, step }] : [];
    });
  });
}

function warnOfUnused(allSteps: readonly StepPair[], scenario: Scenario, read: ParsedScenario, reader: Reader): void {
  const sentRecords = allSteps.flatMap(({ step }) => ('record' in step ? step.record : []));
  const producedEvents = new Set(sentRecords.flatMap(({ event }) => event ?? []));
  // An inline record may carry the same event id.
  const { topics, events } = scenario;
  const constantRecords = sentRecords.filter(({ value }) => constantPayload(value) !== undefined);
  const producedIds = new Set(
    constantRecords.flatMap((record) => findEventId(withPlaceholders(record, null), topics) || []),
  );
  for (const record of topics.flatMap(({ records }) => records ?? [])) {
    const id = findEventId(record, topics);
    if (record.event !== null) producedEvents.add(record.event);
    if (id !== null) producedIds.add(id);
  }
  // Other scenarios may use an included entry.
  const withoutIncluded = <T>(entries: readonly Entry<T>[] = []) =>
    entries.filter(({ name }) => !reader.fileAt(name.span.start));
  for (const { name } of withoutIncluded(read.events)) {
    const event = findByName(events, name.value);
    const id = event ? findEventId(event, topics) : null;
    if (!producedEvents.has(name.value) && (id === null || !producedIds.has(id)))
      reader.report('never-produced', name.span, { event: name.value });
  }
  const usedParticipants = new Set(allSteps.flatMap(({ step }) => participantsOf(step)));
  for (const { name } of withoutIncluded(read.actors)) {
    if (!usedParticipants.has(name.value))
      reader.report('unused-actor', name.span, { name: name.value, process: false });
  }
  // With `drained`, every process runs at the end, even if no step names it.
  if (scenario.branches.some(({ invariants }) => invariants.includes('drained'))) return;
  for (const { name } of withoutIncluded(read.processes)) {
    if (!usedParticipants.has(name.value))
      reader.report('unused-actor', name.span, { name: name.value, process: true });
  }
}

function participantsOf(step: Step): readonly string[] {
  if (step.action === 'rebalance') return step.without;
  return 'actor' in step ? [step.actor] : [];
}

function warnOfLabels(allSteps: readonly StepPair[], reader: Reader): void {
  const awaitedLabels = new Set(
    allSteps.flatMap(({ step }) =>
      step.faults.flatMap(({ fault }) => {
        const noticedAt = 'noticed' in fault ? fault.noticed : undefined;
        const arrival = 'until' in fault ? fault.until : noticedAt;
        return arrival?.at === 'step' ? [arrival.label] : [];
      }),
    ),
  );
  for (const { read } of allSteps) {
    const label = read.modifiers.label?.read;
    if (label && !awaitedLabels.has(label.value)) reader.report('unused-label', label.span, { label: label.value });
  }
}

interface NamedText {
  readonly what: string;
  readonly text: ReadText;
}

function collectTexts(read: ParsedScenario): NamedText[] {
  const branches = (read.branches ?? []).map(({ value }) => value);
  const texts: NamedText[] = [];
  for (const what of ['title', 'intro', 'teaches'] as const) {
    const text = read[what];
    if (text) texts.push({ what, text });
  }
  for (const item of [read, ...branches].flatMap(({ invariants }) => invariants ?? [])) {
    if ('message' in item) texts.push({ what: 'message', text: item.message });
  }
  const steps: ParsedStep[] = [...(read.steps ?? [])];
  for (const branch of branches) {
    if (branch.title) texts.push({ what: 'title', text: branch.title });
    steps.push(...(branch.steps ?? []));
  }
  for (const { modifiers } of steps) {
    for (const text of modifiers.ask?.read.texts ?? []) texts.push({ what: 'ask', text });
    if (modifiers.say) texts.push({ what: 'say', text: modifiers.say.read });
  }
  return texts;
}

const severalWordsPattern = /\p{L}.*\s.*\p{L}/su;

/** Warns about missing translations. Skips single words, such as ids, which may be the same in both languages. */
function warnOfTranslations(texts: readonly NamedText[], reader: Reader): void {
  if (texts.every(({ text }) => text.plain)) return;
  for (const { what, text } of texts) {
    if (text.plain && severalWordsPattern.test(text.en)) reader.report('missing-translation', text.span, { what });
  }
}

function verifiesEveryBranch({ branches }: Scenario): boolean {
  return branches.every(
    (branch) =>
      branch.invariants.length + branch.dataInvariants.length + branch.customInvariants.length > 0 ||
      expectsAnything(branch),
  );
}

function expectsAnything({ steps, end }: BranchSpec): boolean {
  return steps.some(({ action, expect }) => action === 'check' || expect !== null) || !isEmpty(end);
}

function isEmpty({ ledger, violates: _, ...lists }: BranchSpec['end']): boolean {
  return Object.values(lists).every((list) => list.length === 0) && ledger === null;
}
