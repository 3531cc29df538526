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
  const all = branches.flat();
  warnOfUnused(all, scenario, read, reader);
  warnOfLabels(all, reader);
  warnOfKeylessOutbox(scenario, read, reader);
  warnOfTopicsWithoutIds(scenario, all, read, reader);
  warnOfPendingColumns(scenario, read, reader);
  warnOfTranslations(collectTexts(read), reader);
  if (all.length === 0) reader.report('no-steps', read.id.span, {});
  else if (!verifiesEveryBranch(scenario)) reader.report('nothing-judged', read.id.span, {});
}

/** The steps of each branch, shared ones first. Without errors every step was linked, so the indexes match. */
function branchSteps({ branches }: Scenario, read: ParsedScenario, variant?: string): StepPair[][] {
  const ownSteps = new Map(read.branches?.map(({ name, value }) => [name.value, value.steps]));
  return branches.map((branch) => {
    const own = (branch.name === null ? undefined : ownSteps.get(branch.name)) ?? [];
    const written = [...(read.steps ?? []), ...own];
    return branchInVariant(branch, variant).steps.flatMap((step, index): StepPair[] => {
      const readStep = written[index];
      return readStep ? [{ read: readStep, step }] : [];
    });
  });
}

function warnOfUnused(all: readonly StepPair[], scenario: Scenario, read: ParsedScenario, reader: Reader): void {
  const produced = new Set(all.flatMap(({ step }) => ('record' in step && step.record.event) || []));
  // An inline record may carry the same event id.
  const { topics, events } = scenario;
  const constant = all.flatMap(({ step }) =>
    'record' in step && constantPayload(step.record.value) !== undefined ? step.record : [],
  );
  const producedIds = new Set(constant.flatMap((record) => findEventId(withPlaceholders(record, null), topics) || []));
  for (const record of topics.flatMap(({ records }) => records ?? [])) {
    const id = findEventId(record, topics);
    if (record.event !== null) produced.add(record.event);
    if (id !== null) producedIds.add(id);
  }
  // Other scenarios may use an included entry.
  const own = <T>(entries: readonly Entry<T>[] = []) => entries.filter(({ name }) => !reader.fileAt(name.span.start));
  for (const { name } of own(read.events)) {
    const event = findByName(events, name.value);
    const id = event ? findEventId(event, topics) : null;
    if (!produced.has(name.value) && (id === null || !producedIds.has(id)))
      reader.report('never-produced', name.span, { event: name.value });
  }
  const named = new Set(all.flatMap(({ step }) => participantsOf(step)));
  for (const { name } of own(read.actors)) {
    if (!named.has(name.value)) reader.report('unused-actor', name.span, { name: name.value, process: false });
  }
  // With `drained`, every process runs at the end, even if no step names it.
  if (scenario.branches.some(({ invariants }) => invariants.includes('drained'))) return;
  for (const { name } of own(read.processes)) {
    if (!named.has(name.value)) reader.report('unused-actor', name.span, { name: name.value, process: true });
  }
}

function participantsOf(step: Step): readonly string[] {
  if (step.action === 'rebalance') return step.without;
  return 'actor' in step ? [step.actor] : [];
}

function warnOfLabels(all: readonly StepPair[], reader: Reader): void {
  const awaited = new Set(
    all.flatMap(({ step }) =>
      step.faults.flatMap(({ fault }) => {
        const noticedAt = 'noticed' in fault ? fault.noticed : undefined;
        const arrival = 'until' in fault ? fault.until : noticedAt;
        return arrival?.at === 'step' ? [arrival.label] : [];
      }),
    ),
  );
  for (const { read } of all) {
    const label = read.modifiers.label?.read;
    if (label && !awaited.has(label.value)) reader.report('unused-label', label.span, { label: label.value });
  }
}

interface NamedText {
  readonly what: string;
  readonly text: ReadText;
}

function collectTexts(read: ParsedScenario): NamedText[] {
  const branches = (read.branches ?? []).map(({ value }) => value);
  const texts: NamedText[] = [
    ...(read.title ? [{ what: 'title', text: read.title }] : []),
    ...(read.intro ? [{ what: 'intro', text: read.intro }] : []),
    ...(read.teaches ? [{ what: 'teaches', text: read.teaches } as const] : []),
  ];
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

/** Warns about missing translations. Skips single words, such as ids, which may be the same in both languages. */
function warnOfTranslations(texts: readonly NamedText[], reader: Reader): void {
  if (texts.every(({ text }) => text.plain)) return;
  for (const { what, text } of texts) {
    if (text.plain && /\p{L}.*\s.*\p{L}/su.test(text.en)) reader.report('missing-translation', text.span, { what });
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
