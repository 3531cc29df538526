// Summarizes what each input did, so that a developer notices work that the baseline itself lacks.

import { sum } from '../../common/base/sum.ts';
import type { InputEffects } from '../model/input-effects.ts';
import { inputKindKey } from '../model/inputs.ts';
import { inputContent } from './phrases.ts';
import type { ReportedVerification } from './verdict.ts';
import type { ReportView } from './view.ts';

/** Similar inputs with the same effects. */
interface InputGroup {
  readonly indexes: readonly number[];
  readonly hasEvents: boolean;
  readonly text: string;
}

const displayLimits = { groups: 6, tables: 3, names: 3, ranges: 4 };

/** Returns an empty list if the baseline did not finish. */
export function findInputEffects({ baselineSummary, stoppedBy }: ReportedVerification): readonly InputEffects[] {
  const error = stoppedBy === 'interrupt' ? null : stoppedBy?.setupError;
  return error?.kind === 'unmet-expectations' ? error.effects : (baselineSummary?.effects ?? []);
}

export function inputSummaryLines(effects: readonly InputEffects[], view: ReportView): string[] {
  if (effects.length === 0) return [];
  const words = view.words.effects;
  const groups = groupInputs(effects, view);
  // A missing event is what the reader should notice, so those inputs are the last to be cut.
  const eventlessFirst = groups.toSorted((one, other) => Number(one.hasEvents) - Number(other.hasEvents));
  const hiddenGroups = view.subject.isVerbose ? [] : eventlessFirst.slice(displayLimits.groups);
  const shownGroups = groups.filter((group) => !hiddenGroups.includes(group));
  const hiddenInputs = hiddenGroups.flatMap(({ indexes }) => indexes);
  const lines = ['', ...view.prose(words.heading, 0), ...shownGroups.flatMap(({ text }) => view.item(text))];
  if (hiddenGroups.length > 0) lines.push(...view.prose(words.moreInputs(hiddenInputs.length)));
  return lines;
}

export function groupInputs(effects: readonly InputEffects[], view: ReportView): InputGroup[] {
  const inputs = effects.map((inputEffects, index) => ({
    index,
    hasEvents: inputEffects.events.length > 0,
    summary: effectsText(inputEffects, view),
  }));
  const groups = Map.groupBy(inputs, ({ index, summary }) => `${inputKindKey(view.service.input[index])} ${summary}`);
  return [...groups.values()].flatMap(([first, ...others]) => {
    if (!first) return [];
    const indexes = [first, ...others].map(({ index }) => index);
    const distinctNames = new Set(indexes.map((index) => inputContent(index, view, { withKey: false })));
    const [name = '', otherName] = distinctNames;
    const nameList = otherName ? `${name}, …` : name;
    const label = others.length > 0 ? view.words.effects.each(nameList) : name;
    return { indexes, hasEvents: first.hasEvents, text: `${rangesText(indexes, view)}. ${label}: ${first.summary}` };
  });
}

/** Formats ascending indexes as input numbers, such as `1, 3–50`. */
function rangesText(indexes: readonly number[], view: ReportView): string {
  const ranges: { first: number; last: number }[] = [];
  for (const number of indexes.map((index) => index + 1)) {
    const range = ranges.at(-1);
    if (range?.last === number - 1) range.last = number;
    else ranges.push({ first: number, last: number });
  }
  const text = ranges
    .slice(0, displayLimits.ranges)
    .map(({ first, last }) => (first === last ? String(first) : `${first}–${last}`))
    .join(', ');
  const hiddenRangeSizes = ranges.slice(displayLimits.ranges).map(({ first, last }) => last - first + 1);
  const hiddenCount = sum(hiddenRangeSizes);
  return hiddenCount > 0 ? `${text} ${view.words.more(hiddenCount)}` : text;
}

function effectsText({ rows, events, calls }: InputEffects, view: ReportView): string {
  const words = view.words.effects;
  const { isVerbose } = view.subject;
  const sumCounts = (items: readonly { count: number }[]) => items.reduce((sum, { count }) => sum + count, 0);
  const truncate = (texts: string[]) => (isVerbose ? texts : view.truncateList(texts, displayLimits.names));
  const shownRows = isVerbose ? rows : rows.slice(0, displayLimits.tables);
  const parts = shownRows.map(({ count, change, table }) => words.rows(count, change, table));
  if (rows.length > shownRows.length) parts.push(words.otherRows(sumCounts(rows) - sumCounts(shownRows)));
  if (rows.length === 0 && view.service.postgres.connects !== 'never') parts.push(words.noRows);
  parts.push(...truncate(calls.map(({ count, stub }) => words.calls(count, stub))));
  if (events.length === 0) parts.push(words.noEvent);
  else parts.push(...truncate(events.map(({ count, topic }) => words.events(count, topic))));
  return parts.join(', ');
}
