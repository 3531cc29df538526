// The start of the report: the baseline results and the plan.

import { groupBy } from '../../../verify/compare/groups.js';
import type { Hint } from '../../../verify/model/hint.js';
import type { BaselineSummary } from '../../../verify/model/result.js';
import { type Schedule, scheduleKinds } from '../../../verify/model/schedule.js';
import { splitSend, suggestionLines, yamlText } from './config-suggestion.js';
import { byBaselineOrder } from './fault-point-order.js';
import { inputSummaryLines } from './input-summary.js';
import { faultPointText, inputContent, inputText, scheduleText } from './phrases.js';
import type { ReportView } from './view.js';
import { formatBaselineWarning, warningLines } from './warnings.js';

const displayLimits = { numbers: 5, hints: 6 };

export function baselineLines(
  baselineSummary: BaselineSummary,
  schedules: readonly Schedule[],
  view: ReportView,
): string[] {
  const { words, subject } = view;
  const { shard, isVerbose } = subject;
  const planned = isVerbose
    ? words.planned(schedules.length)
    : words.plannedBriefly(baselineSummary.sites.length, schedules.length);
  const before = [...(isVerbose ? sideEffectLines(baselineSummary, view) : []), ...remarkLines(baselineSummary, view)];
  return [
    ...(before.length > 0 ? [...before, ''] : []),
    ...view.prose([...(shard ? [words.shard(shard.index, shard.count)] : []), planned].join(' '), 0),
  ];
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
    ...view.prose(words.listed(schedules.length), 0),
    ...scheduleLines(schedules, view),
  ];
}

export function scheduleLines(schedules: readonly Schedule[], view: ReportView): string[] {
  const width = Math.max(0, ...schedules.map(({ id }) => id.length));
  const byKind = groupBy(schedules, ({ kind }) => kind);
  return scheduleKinds.flatMap((kind) => {
    const rows = (byKind.get(kind) ?? []).flatMap((schedule) =>
      view
        .prose(scheduleText(schedule, view), width + 6)
        .map((row, at) => (at === 0 ? `    ${schedule.id.padEnd(width)}${row.slice(width + 4)}` : row)),
    );
    return rows.length > 0 ? [`  ${view.paint.heading(kind)}`, ...rows] : [];
  });
}

function remarkLines({ effects = [], warnings, hints }: BaselineSummary, view: ReportView): string[] {
  const { words, service } = view;
  return [
    ...inputSummaryLines(effects, view),
    ...(service.expect?.length
      ? view.item(`✓ ${words.expectations.met(service.expect.length)}`, 0).map(view.paint.good)
      : []),
    ...warnings.flatMap((warning) => ['', ...warningLines(formatBaselineWarning(warning, view), view)]),
    ...hints
      .slice(0, displayLimits.hints)
      .flatMap((hint) => ['', ...view.item(`${words.note} ${hintText(hint, view)}`, 0), ...hintFixLines(hint, view)]),
    ...(hints.length > displayLimits.hints ? view.prose(`… ${words.more(hints.length - displayLimits.hints)}`) : []),
  ];
}

/** Lists the side effects in time order, each with the number that its schedule ids start with. */
function sideEffectLines(baselineSummary: BaselineSummary, view: ReportView): string[] {
  const { sites, numbered } = baselineSummary;
  const { words, service } = view;
  const width = String(numbered.length).length;
  const compare = byBaselineOrder(baselineSummary);
  const ordered = numbered
    .flatMap((site, at) => (site ? [[at, site] as const] : []))
    .sort(([, one], [, other]) => compare(one, other));
  const byInput = groupBy(ordered, ([, { input }]) => input);
  const heading = (inputs: readonly number[]) => {
    const numbers = view.truncateList(
      inputs.map((index) => String(index + 1)),
      displayLimits.numbers,
    );
    return words.narration.input(numbers.join(', '), inputs.length, inputContent(inputs[0] ?? 0, view, false));
  };
  const changes = new Set(sites.map(({ input }) => input));
  const others = groupBy(
    [...service.input.keys()].filter((index) => !byInput.has(index)),
    (index) => `${changes.has(index)} ${inputContent(index, view, false)}`,
  );
  return [
    '',
    ...view.prose(words.baseline, 0),
    ...[...byInput].flatMap(([index, own]) => [
      ...view.item(heading([index])),
      ...own.flatMap(([at, site]) => view.data(`${String(at + 1).padStart(width)}  ${faultPointText(site, view)}`, 4)),
    ]),
    ...[...others.values()].flatMap((inputs) =>
      view.item(`${heading(inputs)}: ${changes.has(inputs[0] ?? 0) ? words.sameChanges : words.noChange}`),
    ),
  ];
}

export function hintText(hint: Hint, view: ReportView): string {
  const { advice } = view.words;
  switch (hint.kind) {
    case 'topic-without-input':
      return advice.topicWithoutInput(hint.topic);
    case 'input-changed-nothing':
      return advice.changedNothing(inputText(hint.input, view), hint.status);
    case 'no-second-record':
      return advice.noSecondRecord(hint.topic);
    case 'topic-created':
      return advice.topicCreated(hint.topic);
    case 'opaque-records':
      return advice.opaqueRecords(hint.topic, hint.varies);
    case 'no-acks':
      return advice.noAcks(hint.topic);
    case 'one-copy':
      return advice.oneCopy;
    case 'no-free-pair':
      return advice.noFreePair(hint.table);
    case 'commit-without-fault':
      return advice.commitWithoutFault(hint.table);
  }
}

function hintFixLines(hint: Hint, view: ReportView): string[] {
  const { words, service, subject } = view;
  if (!('topic' in hint) || (hint.kind !== 'topic-without-input' && hint.kind !== 'no-second-record')) return [];
  const { topic } = hint;
  const record = (key: string | null, id: string) => [
    'input:',
    '  # ...',
    `  - send: { topic: ${yamlText(topic)}, ${key === null ? '' : `key: ${yamlText(key)}, `}value: { id: ${id} } }`,
  ];
  if (hint.kind === 'topic-without-input') {
    const send = [...subject.invocation.send, `${topic}=records.jsonl`];
    return suggestionLines({ lines: record(null, 'e1'), inCommand: (given) => ({ ...given, send }) }, view);
  }
  const file = subject.invocation.send.map(splitSend).find((send) => send.topic === topic);
  if (file) return view.prose(words.advice.addLine(file.path));
  const first = service.input.find((input) => input.kind === 'send' && input.topic === topic);
  if (first?.kind !== 'send') return view.prose(words.advice.addCause);
  return [...view.prose(words.advice.addRecord), ...suggestionLines({ lines: record(first.key, 'e2') }, view)];
}
