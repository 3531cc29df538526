import type { Entry, ReadText } from '../../../common/yaml/collections.ts';
import type { Reader } from '../../../common/yaml/reader.ts';
import type { ExpandedScenario } from '../expand/scenario.ts';
import type { ParsedScenario } from '../grammar/scenario.ts';
import type { ParsedStep } from '../grammar/step.ts';
import { constantPayload } from '../grammar/values.ts';
import { findByName } from '../link/symbol-table.ts';
import { type BranchSpec, type Scenario, type Step, withBranchCode } from '../scenario.ts';
import { branchInVariant } from '../variants.ts';
import { warnOfIneffectiveKeys } from './ineffective-keys.ts';
import { warnOfIdleCleaner, warnOfTransactionOrder } from './kafka-warnings.ts';
import { warnOfKeylessOutbox } from './keyless-outbox.ts';
import { warnOfPendingColumns } from './pending-columns.ts';
import { collectSends, initialSends, warnOfRepeatedIds, warnOfSharedIds } from './repeated-ids.ts';
import { warnOfSqlDifferences } from './sql-differences.ts';
import { addStepWarnings, type StepPair } from './step-warnings.ts';
import { warnOfTopicsWithoutIds } from './topics-without-ids.ts';
import { warnOfUnspreadRaces } from './unspread-races.ts';
import { findEventId, withPlaceholders } from './written-ids.ts';

/** Warns about things that are legal but probably mistakes. The scenario must have no errors. */
export function addWarnings(
  scenario: Scenario,
  { parsed, variants }: ExpandedScenario,
  reader: Reader,
  isOnUsersServer: boolean,
): void {
  const branches = [
    ...branchSteps(scenario, parsed),
    ...variants.flatMap((variant) => branchSteps(scenario, variant.parsed, variant.name.value)),
  ];
  // `branches` repeats the scenario's branches for each variant.
  const setupOf = (index: number) => withBranchCode(scenario, scenario.branches[index % scenario.branches.length]);
  for (const [index, steps] of branches.entries()) addStepWarnings(steps, setupOf(index).processes, reader);
  for (const [index, steps] of branches.entries()) warnOfTransactionOrder(steps, setupOf(index), reader);
  warnOfIdleCleaner(scenario, parsed, reader);
  const branchUses = branches.map((steps, index) => ({
    name: scenario.branches[index % scenario.branches.length]?.name ?? null,
    setup: setupOf(index),
    steps: steps.map(({ step }) => step),
  }));
  warnOfIneffectiveKeys(branchUses, parsed, reader);
  const initial = initialSends(scenario.topics, parsed, reader);
  for (const steps of branches) {
    const sends = [...initial, ...collectSends(steps, scenario.topics)];
    warnOfRepeatedIds(sends, reader);
    warnOfSharedIds(sends, reader);
  }
  const allSteps = branches.flat();
  warnOfUnused(allSteps, scenario, parsed, reader);
  warnOfLabels(allSteps, reader);
  warnOfKeylessOutbox(scenario, parsed, reader);
  warnOfTopicsWithoutIds(scenario, allSteps, parsed, reader);
  warnOfPendingColumns(scenario, parsed, reader);
  warnOfUnspreadRaces(scenario, parsed, reader);
  warnOfSqlDifferences(scenario, parsed, reader, isOnUsersServer);
  warnOfTranslations(collectTexts(parsed), reader);
  if (allSteps.length === 0) reader.report('no-steps', parsed.id.span, {});
  // `nothing-judged` is the stored code for a branch that checks nothing.
  else if (!verifiesEveryBranch(scenario)) reader.report('nothing-judged', parsed.id.span, {});
}

/** The steps of each branch, shared ones first. Without errors every step was linked, so the indexes match. */
function branchSteps({ branches }: Scenario, parsed: ParsedScenario, variant?: string): StepPair[][] {
  const ownSteps = new Map(parsed.branches?.map(({ name, value }) => [name.value, value.steps]));
  return branches.map((branch) => {
    const branchOwnSteps = (branch.name === null ? undefined : ownSteps.get(branch.name)) ?? [];
    const parsedSteps = [...(parsed.steps ?? []), ...branchOwnSteps];
    return branchInVariant(branch, variant).steps.flatMap((step, index): StepPair[] => {
      const parsedStep = parsedSteps[index];
      return parsedStep ? [{ parsed: parsedStep, step }] : [];
    });
  });
}

function warnOfUnused(allSteps: readonly StepPair[], scenario: Scenario, parsed: ParsedScenario, reader: Reader): void {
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
  for (const { name } of withoutIncluded(parsed.events)) {
    const event = findByName(events, name.value);
    const id = event ? findEventId(event, topics) : null;
    const isProduced = producedEvents.has(name.value) || (id !== null && producedIds.has(id));
    if (!isProduced) reader.report('never-produced', name.span, { event: name.value });
  }
  const usedParticipants = new Set(allSteps.flatMap(({ step }) => participantsOf(step)));
  for (const { name } of withoutIncluded(parsed.actors)) {
    if (!usedParticipants.has(name.value))
      reader.report('unused-actor', name.span, { name: name.value, process: false });
  }
  // With `drained`, every process runs at the end, even if no step names it.
  if (scenario.branches.some(({ invariants }) => invariants.includes('drained'))) return;
  if (allSteps.some(({ step }) => step.action === 'run-all')) return;
  for (const { name } of withoutIncluded(parsed.processes)) {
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
  for (const { parsed } of allSteps) {
    const label = parsed.modifiers.label?.parsed;
    if (label && !awaitedLabels.has(label.value)) reader.report('unused-label', label.span, { label: label.value });
  }
}

interface NamedText {
  readonly yamlKey: string;
  readonly text: ReadText;
}

function collectTexts(parsed: ParsedScenario): NamedText[] {
  const branches = (parsed.branches ?? []).map(({ value }) => value);
  const texts: NamedText[] = [];
  for (const yamlKey of ['title', 'intro', 'teaches'] as const) {
    const text = parsed[yamlKey];
    if (text) texts.push({ yamlKey, text });
  }
  for (const item of [parsed, ...branches].flatMap(({ invariants }) => invariants ?? [])) {
    if ('message' in item) texts.push({ yamlKey: 'message', text: item.message });
  }
  const steps: ParsedStep[] = [...(parsed.steps ?? [])];
  for (const branch of branches) {
    if (branch.title) texts.push({ yamlKey: 'title', text: branch.title });
    steps.push(...(branch.steps ?? []));
  }
  for (const { modifiers } of steps) {
    for (const text of modifiers.ask?.parsed.texts ?? []) texts.push({ yamlKey: 'ask', text });
    if (modifiers.say) texts.push({ yamlKey: 'say', text: modifiers.say.parsed });
  }
  return texts;
}

const severalWordsPattern = /\p{L}.*\s.*\p{L}/su;

/** Warns about missing translations. Skips single words, such as ids, which may be the same in both languages. */
function warnOfTranslations(texts: readonly NamedText[], reader: Reader): void {
  if (texts.every(({ text }) => text.plain)) return;
  for (const { yamlKey, text } of texts) {
    if (text.plain && severalWordsPattern.test(text.en))
      reader.report('missing-translation', text.span, { what: yamlKey });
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
