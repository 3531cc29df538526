// The start of the report: the baseline results and the plan.

import { isolationMessages } from '../../common/messages/isolation-messages.ts';
import { yamlText } from '../../common/yaml/yaml-text.ts';
import { safetyWordings } from '../messages/safety-wordings.ts';
import type { Hint } from '../model/hint.ts';
import type { BaselineSummary } from '../model/result.ts';
import { type Schedule, scheduleKinds } from '../model/schedule.ts';
import { splitSend, suggestionLines, suggestTopics } from './config-suggestion.ts';
import { byBaselineOrder } from './fault-point-order.ts';
import { inputSummaryLines } from './input-summary.ts';
import { faultPointText, inputContent, inputText, scheduleText } from './phrases.ts';
import type { ReportView } from './view.ts';
import { formatBaselineWarning, warningLines } from './warnings.ts';

const displayLimits = { numbers: 5, hints: 6 };
const columnGap = 2;

export function baselineLines(
  baselineSummary: BaselineSummary,
  schedules: readonly Schedule[],
  view: ReportView,
): string[] {
  const { words, subject } = view;
  const { shard, isVerbose } = subject;
  const planText = isVerbose
    ? words.planned(schedules.length)
    : words.plannedBriefly(baselineSummary.faultPoints.length, schedules.length);
  const lines = isVerbose ? sideEffectLines(baselineSummary, view) : [];
  lines.push(...remarkLines(baselineSummary, view));
  if (lines.length > 0) lines.push('');
  const planSentence = shard ? `${words.shard(shard.index, shard.count)} ${planText}` : planText;
  return [...lines, ...view.prose(planSentence, 0)];
}

/** What `--list` prints. */
export function listLines(
  baselineSummary: BaselineSummary,
  schedules: readonly Schedule[],
  view: ReportView,
): string[] {
  const { words } = view;
  return [
    ...sideEffectLines(baselineSummary, view),
    ...remarkLines(baselineSummary, view),
    '',
    ...view.prose(words.listHeading(schedules.length), 0),
    ...scheduleLines(schedules, view),
  ];
}

export function scheduleLines(schedules: readonly Schedule[], view: ReportView): string[] {
  const width = Math.max(0, ...schedules.map(({ id }) => id.length));
  const scheduleRows = (schedule: Schedule) => {
    const idColumn = `    ${schedule.id.padEnd(width)}`;
    const rows = view.prose(scheduleText(schedule, view), idColumn.length + columnGap);
    // The id replaces the indentation of the first row.
    return rows.map((row, index) => (index === 0 ? idColumn + row.slice(idColumn.length) : row));
  };
  const byKind = Map.groupBy(schedules, ({ kind }) => kind);
  return scheduleKinds.flatMap((kind) => {
    const rows = (byKind.get(kind) ?? []).flatMap(scheduleRows);
    return rows.length > 0 ? [`  ${view.paint.heading(kind)}`, ...rows] : [];
  });
}

function remarkLines({ effects = [], warnings, hints }: BaselineSummary, view: ReportView): string[] {
  const { words, service } = view;
  const lines = inputSummaryLines(effects, view);
  const expectationCount = service.expect?.length;
  if (expectationCount)
    lines.push(...view.item(`✓ ${words.expectations.allMet(expectationCount)}`, 0).map(view.paint.good));
  for (const warning of warnings) lines.push('', ...warningLines(formatBaselineWarning(warning, view), view));
  lines.push(...createdTopicLines(hints, view));
  const otherHints = hints.filter(({ kind }) => kind !== 'topic-created');
  for (const hint of otherHints.slice(0, displayLimits.hints)) lines.push(...hintLines(hint, view));
  const hiddenHintCount = otherHints.length - displayLimits.hints;
  if (hiddenHintCount > 0) lines.push(...view.prose(`… ${words.more(hiddenHintCount)}`));
  return lines;
}

/** Lists the side effects in time order, each with the number that its schedule ids start with. */
function sideEffectLines(baselineSummary: BaselineSummary, view: ReportView): string[] {
  const { faultPoints, numbered: numberedPoints } = baselineSummary;
  const { words, service } = view;
  const width = String(numberedPoints.length).length;
  const compare = byBaselineOrder(baselineSummary);
  const listedPoints = numberedPoints
    .map((faultPoint, index) => ({ number: index + 1, faultPoint }))
    .sort((one, other) => compare(one.faultPoint, other.faultPoint));
  const faultPointsByInput = Map.groupBy(listedPoints, ({ faultPoint }) => faultPoint.input);
  const keylessContent = (index: number) => inputContent(index, view, { withKey: false });
  const heading = (inputs: readonly number[]) => {
    const numbers = view.truncateList(
      inputs.map((index) => String(index + 1)),
      displayLimits.numbers,
    );
    return words.narration.input(numbers.join(', '), inputs.length, keylessContent(inputs[0] ?? 0));
  };
  const lines = ['', ...view.prose(words.baseline, 0)];
  for (const [input, inputFaultPoints] of faultPointsByInput) {
    lines.push(...view.item(heading([input])));
    for (const { number, faultPoint } of inputFaultPoints)
      lines.push(...view.data(`${String(number).padStart(width)}  ${faultPointText(faultPoint, view)}`, 4));
  }
  const inputsWithSideEffects = new Set(faultPoints.map(({ input }) => input));
  const unlistedInputs = [...service.input.keys()].filter((index) => !faultPointsByInput.has(index));
  const similarInputs = Map.groupBy(
    unlistedInputs,
    (index) => `${inputsWithSideEffects.has(index)} ${keylessContent(index)}`,
  );
  for (const inputs of similarInputs.values()) {
    const remark = inputsWithSideEffects.has(inputs[0] ?? 0) ? words.sameSideEffects : words.noSideEffects;
    lines.push(...view.item(`${heading(inputs)}: ${remark}`));
  }
  return lines;
}

export function hintLines(hint: Hint, view: ReportView): string[] {
  return ['', ...view.item(`${view.words.note} ${hintText(hint, view)}`, 0), ...hintFixLines(hint, view)];
}

export function hintText(hint: Hint, view: ReportView): string {
  const { advice } = view.words;
  switch (hint.kind) {
    case 'files-changed':
      return safetyWordings[view.lang].isolation.discarded(hint.files);
    case 'overlay-error':
      return isolationMessages[view.lang].survivedOverlayError(hint.line);
    case 'topic-without-input':
      return advice.topicWithoutInput(hint.topic);
    case 'input-changed-nothing':
      return advice.changedNothing(inputText(hint.input, view), hint.status);
    case 'no-second-record':
      return advice.noSecondRecord(hint.topic);
    case 'topic-created':
      return advice.topicsCreated([hint.topic]);
    case 'opaque-records':
      return advice.opaqueRecords(hint.topic, hint.varies);
    case 'no-acks':
      return advice.noAcks(hint.topic);
    case 'one-copy':
      return advice.singleSlotReader;
    case 'no-free-pair':
      return advice.noIndependentInputs(hint.table);
    case 'commit-without-fault':
      return advice.commitWithoutFault(hint.table);
  }
}

/** Returns one note for all topics that verify created, with the lines that declare them. */
function createdTopicLines(hints: readonly Hint[], view: ReportView): string[] {
  const { note, advice } = view.words;
  const topics = hints.flatMap((hint) =>
    hint.kind === 'topic-created' ? { name: hint.topic, partitions: hint.partitions ?? 1 } : [],
  );
  if (topics.length === 0) return [];
  const text = advice.topicsCreated(topics.map(({ name }) => name));
  const noteLines = ['', ...view.item(`${note} ${text}`, 0)];
  // Declaring the topics is optional, and not worth a service file.
  if (view.subject.service.file === null) return noteLines;
  return [
    ...noteLines,
    ...view.prose(advice.declareCreatedTopics),
    ...suggestionLines(suggestTopics(topics, view), view),
  ];
}

function hintFixLines(hint: Hint, view: ReportView): string[] {
  const { words, service, subject } = view;
  if (hint.kind !== 'topic-without-input' && hint.kind !== 'no-second-record') return [];
  const { topic } = hint;
  const firstRecord = service.input.find((input) => input.kind === 'send' && input.topic === topic);
  const sendLines = ({ key, id }: { key: string | null; id: string }) => {
    const keyField = key === null ? '' : `key: ${yamlText(key)}, `;
    return ['input:', '  # ...', `  - send: { topic: ${yamlText(topic)}, ${keyField}value: { id: ${id} } }`];
  };
  if (hint.kind === 'topic-without-input') {
    const send = [...subject.invocation.send, `${topic}=records.jsonl`];
    return suggestionLines(
      { lines: sendLines({ key: null, id: 'e1' }), applyToCommand: (invocation) => ({ ...invocation, send }) },
      view,
    );
  }
  const file = subject.invocation.send.map(splitSend).find((send) => send.topic === topic);
  if (file) return view.prose(words.advice.addLine(file.path));
  if (firstRecord?.kind !== 'send') return view.prose(words.advice.addProducingInput);
  const lines = sendLines({ key: firstRecord.key, id: 'e2' });
  return [...view.prose(words.advice.addRecord), ...suggestionLines({ lines }, view)];
}
